package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that `murmur.node.memory` in a configuration file reaches the JVM of a node.
@Full
final class MemoryIT {

    /// The debugger's agent stands for every option that binds a port, or that may be given only once.
    @Test
    void nodeRestartsItsJvmInTheSameProcess(@TempDir Path folder) throws Exception {
        Path gcLog = folder.resolve("gc.log");
        Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);
        environment.put(
                "JAVA_TOOL_OPTIONS",
                "-XX:ActiveProcessorCount=4 -Xlog:gc+init:file=" + gcLog
                        + " -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:"
                        + Ports.free(1).getFirst());
        try (NodeRuns nodes = new NodeRuns(folder, environment)) {
            SingleNode node = SingleNode.on(folder.resolve("data"));
            nodes.configure("memory", "murmur.node.memory = 1Gi\r\n");
            Path file = nodes.configure("a node", node.configuration() + "include \"memory.conf\"");
            Process process = nodes.startServing("node", file, node);
            String jvm = Files.readString(gcLog);
            assertTrue(jvm.contains("Heap Max Capacity: 384M"), jvm);
            String log = nodes.log("node");
            assertTrue(log.contains("1 GiB in total; heap 384 MiB"), log);
            assertTrue(log.contains("socket threads 2, readers 4, coordinators 2, lanes 2"), log);
            assertEquals(0, process.children().count());
            nodes.assertStopsCleanly(process, "node");
        }
    }
}
