package io.murmur.testkit;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the test kit's jar as users get it, with the server inside.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class TestKitJarIT {

    /// Restarts a single node, prints a value that it has kept, and waits to be killed.
    static void main(String[] arguments) throws IOException {
        MurmurCluster cluster = MurmurCluster.oneNode().start();
        cluster.client().set("k", "kept");
        cluster.restart(1);
        System.out.println(cluster.client().get("k"));
        System.in.readAllBytes();
    }

    @Test
    void leavesNothingBehindWhenTestIsKilled(@TempDir Path folder) throws IOException {
        File temporary = Files.createDirectory(folder.resolve("it's a folder")).toFile();
        Path errors = folder.resolve("errors.txt");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                "target/testkit/murmur-testkit.jar" + File.pathSeparator + System.getProperty("java.class.path"),
                TestKitJarIT.class.getName());
        builder.environment().put("MURMUR_PORTS_HTTP", "a variable of the application");
        Process test = builder.redirectError(errors.toFile()).start();
        List<ProcessHandle> started;
        try {
            boolean isKept = test.inputReader(StandardCharsets.UTF_8).lines().anyMatch("kept"::equals);
            assertTrue(isKept, Files.readString(errors));
            started = test.descendants().toList();
        } finally {
            test.destroyForcibly();
        }
        assertFalse(started.isEmpty());
        // An ended process that the system has not reaped yet counts as alive, but has no command.
        await(
                "all processes end",
                () -> started.stream()
                        .allMatch(process -> process.info().command().isEmpty()));
        assertEquals(List.of(), List.of(temporary.list()));
    }
}
