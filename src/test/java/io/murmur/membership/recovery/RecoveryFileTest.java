package io.murmur.membership.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryFileTest {

    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final Recovery RECOVERY =
            new Recovery(CLUSTER, 1, 7, new TreeMap<>(Map.of(new NodeId(1), 11L)), new TreeMap<>());

    @TempDir
    private Path folder;

    /// Follows the advice in the error message.
    @Test
    void damagedFileCanBeReplacedByCopyFromAnotherNode() throws IOException {
        DataDirectories dataDirectories = new DataDirectories();
        try (DataDirectory one = dataDirectories.opened(folder.resolve("one"));
                DataDirectory other = dataDirectories.opened(folder.resolve("other"))) {
            new RecoveryFile(0, RECOVERY).writeTo(one);
            new RecoveryFile(0, RECOVERY).writeTo(other);
            Path damaged = folder.resolve("one/recovery");
            Files.write(damaged, new byte[20]);
            IOException refused = assertThrows(IOException.class, () -> RecoveryFile.read(one, CLUSTER));
            assertTrue(
                    String.valueOf(refused.getMessage()).contains("Copy it from the data directory of another node"),
                    refused::getMessage);
            Files.delete(damaged);
            Files.copy(folder.resolve("other/recovery"), damaged);
            assertEquals(RECOVERY, RecoveryFile.read(one, CLUSTER).recovery());
        }
    }
}
