package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a scheduled backup whose target is missing or whose process is stopped.
@Full
final class BackupTargetIT {

    private final Path folder;
    private final Path target;
    private final SingleNode node;
    private final List<Process> started = new ArrayList<>();

    BackupTargetIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.target = folder.resolve("mount/backups");
        this.node = SingleNode.on(folder.resolve("data"));
    }

    @AfterEach
    void stop() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void reportsANewTargetAndLeavesNoLease() throws Exception {
        try (NodeRuns nodes = new NodeRuns(folder, MurmurFleet.SHORT_LIVED)) {
            String more = "murmur { cluster.partitions = 4, ports.single = %d }"
                    .formatted(Ports.free(1).getFirst());
            nodes.startServing("node", nodes.configure("node", node.configuration() + more), node);

            assertEquals(1, backup("--require-existing").waitFor());
            assertTrue(errors().contains("holds no online backups"), errors());
            assertFalse(Files.exists(folder.resolve("mount")));
            assertEquals(0, backup().waitFor());
            assertTrue(errors().startsWith("Started a new backup target"), errors());

            // The next backups wait for this prune while they hold their leases.
            Path prune = Files.createFile(target.resolve("running/prune-elsewhere"));
            Process stopped = backupWithLease();
            stopped.destroy();
            assertEquals(143, stopped.waitFor());
            assertEquals(0, leases());
            backupWithLease().destroyForcibly().waitFor();
            assertEquals(1, leases());
            Files.delete(prune);

            assertEquals(0, backup("--require-existing").waitFor());
            assertEquals("", errors());
            assertEquals(0, leases());
        }
    }

    private Process backup(String... options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Tools.MURMUR.toString(), "backup", "--to=" + target, "--address=127.0.0.1:" + node.httpPort())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(folder.resolve("errors").toFile());
        builder.command().addAll(List.of(options));
        started.add(builder.start());
        return started.getLast();
    }

    private Process backupWithLease() throws IOException {
        Process process = backup();
        await("the backup has a lease", () -> leases() == 1);
        return process;
    }

    private int leases() {
        return target.resolve("running").toFile().list((_, name) -> name.startsWith("backup-")).length;
    }

    private String errors() throws IOException {
        return Files.readString(folder.resolve("errors"));
    }
}
