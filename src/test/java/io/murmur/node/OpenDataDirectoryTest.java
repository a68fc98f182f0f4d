package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.Directories;
import io.murmur.storage.DurableFile;
import io.murmur.storage.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which settings a data directory determines, and what the operator can override for one start.
final class OpenDataDirectoryTest {

    @TempDir
    private Path folder;

    private OpenDataDirectory open(int lanes) throws Exception {
        NodeSettings settings = NodeSettings.read(ConfigFactory.parseString("""
            murmur.node { name = n1, data = "%s" }
            murmur.cluster { nodes = ["n1=127.0.0.1:7355"], replicas = 1 }
            murmur.storage { lanes = %d, reserve = 1 MiB }
            """.formatted(folder, lanes)));
        return OpenDataDirectory.open(settings, false, failure -> {
            throw new AssertionError(failure);
        });
    }

    private boolean isRebuildingAfterStart() throws Exception {
        try (var dataDirectory = open(1).dataDirectory()) {
            return dataDirectory.isRebuilding();
        }
    }

    /// Makes a closed directory look as if a released version had written it, in a cluster with the feature level
    /// `common`.
    private static void makeReleased(Path directory, int common) throws IOException {
        DataDirectories.setLevel(directory, Identity.LEVEL_OF_FORMAT_1);
        new DurableFile(directory.resolve(FeatureTracker.FILE))
                .write(FeatureTracker.FORM.encode().apply(new FeatureTracker.StoredState(common, false)));
    }

    @ParameterizedTest
    @CsvSource({"0, false, 2", "3, false, 2", "9, false, 1", "9, true, 2"})
    void blocksDowngradeUnlessPreviousReleaseCanReadAllData(int common, boolean isLost, int format) throws Exception {
        open(1).dataDirectory().close();
        assertEquals(2, DataDirectories.identityFormat(folder), "of a new directory");
        makeReleased(folder, common);
        if (isLost) {
            Directories.delete(folder.resolve("db"));
            Files.createFile(folder.resolve("accept-loss"));
        }
        try (var _ = open(1).dataDirectory()) {
            assertEquals(format, DataDirectories.identityFormat(folder));
        }
        assertEquals(format, DataDirectories.identityFormat(folder));
    }

    @Test
    void refusesAStoredFeatureLevelAboveItsOwn() throws Exception {
        open(1).dataDirectory().close();
        makeReleased(folder, 999);
        String refusal =
                String.valueOf(assertThrows(StartRefused.class, () -> open(1)).getMessage());
        assertTrue(refusal.contains("uses feature level 999"), refusal);
    }

    /// The configured number of lanes can change, for example when a profile is included later.
    @Test
    void keepsOriginalNumberOfLanes() throws Exception {
        open(1).dataDirectory().close();
        OpenDataDirectory again = open(2);
        again.dataDirectory().close();
        assertEquals(1, again.lanes());
    }

    @Test
    void acceptLossFileAppliesToOneStart() throws Exception {
        assertFalse(isRebuildingAfterStart());
        Directories.delete(folder.resolve("db"));
        String refusal =
                String.valueOf(assertThrows(StartRefused.class, () -> open(1)).getMessage());
        Path file = folder.resolve("accept-loss");
        assertTrue(refusal.contains("create the file " + file), refusal);

        Files.createFile(file);
        assertTrue(isRebuildingAfterStart());
        assertTrue(Files.notExists(file));
        Directories.delete(folder.resolve("db"));
        assertThrows(StartRefused.class, () -> open(1));
    }
}
