package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.shard.CorruptRows;
import io.murmur.storage.OfflineCopy;
import io.murmur.storage.rows.RowFiles;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests `bin/murmur backup` with keys of a `raft` namespace.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class RaftBackupIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MILLIS = 5_000;

    @Test
    void restoredNodeCatchesUpAndCorruptRowsAreNotCopied(@TempDir Path folder) throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(
                Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED, "murmur.namespaces.raft { protocol = raft }\n")) {
            for (int node = 0; node < fleet.size(); node++) {
                fleet.start(node);
            }
            awaitAnswer(fleet, "OK", "SET", "raft:early", "1");
            fleet.kill(0);
            Path data = fleet.dataDirectory(0);
            Path backup = folder.resolve("backup");
            Tools.output(Tools.MURMUR, "backup", "--data", data.toString(), "--to", backup.toString());
            Tools.output(Tools.MURMUR, "backup", "--verify", backup.toString());
            fleet.start(0);
            awaitAnswer(fleet, "OK", "SET", "raft:late", "2");
            fleet.kill(0);

            CorruptRows.changeEveryTable(data.resolve(RowFiles.PARTITIONS));
            String refusal = OfflineCopy.copy(data, folder.resolve("second")).toString();
            assertTrue(refusal.contains("the rows of raft namespaces cannot be read"), refusal);

            Files.move(data, folder.resolve("newer"));
            Files.move(backup, data);
            fleet.startWith(0, List.of("--accept-loss"));
            awaitAnswer(fleet, "2", "GET", "raft:late");
            await("all replicas agree", LIMIT, () -> agree(fleet));
            fleet.kill(1);
            awaitAnswer(fleet, "1", "GET", "raft:early");
            awaitAnswer(fleet, "2", "GET", "raft:late");
        }
    }

    private static boolean agree(MurmurFleet fleet) {
        return assertDoesNotThrow(() -> Tools.run(
                                LIMIT.toSeconds(), Tools.MURMUR, "verify", "--quick", "--address", fleet.httpServer(0)))
                        .exitCode()
                == 0;
    }

    private static void awaitAnswer(MurmurFleet fleet, String expected, String... command) {
        await(List.of(command) + " is answered with " + expected, LIMIT, () -> {
            try (RespClient client = new RespClient(fleet.address(0), MILLIS)) {
                return expected.equals(client.call(command));
            } catch (IOException notYet) {
                return false;
            }
        });
    }
}
