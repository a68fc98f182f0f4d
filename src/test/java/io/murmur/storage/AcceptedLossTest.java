package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A data directory that lost data counts as incomplete from then on, even after `--accept-loss` and restarts.
class AcceptedLossTest {

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    private long incarnation;

    @BeforeEach
    void write() throws IOException {
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            DataDirectories.append(dataDirectory, "a", 1).join();
            assertFalse(dataDirectory.isRebuilding());
            incarnation = dataDirectory.identity().incarnation();
        }
    }

    @Test
    void acceptLossChangesNothingWithoutLoss() throws Exception {
        try (DataDirectory dataDirectory = accepted()) {
            assertFalse(dataDirectory.isRebuilding());
            assertEquals(incarnation, dataDirectory.identity().incarnation());
        }
    }

    @Test
    void keepsRebuildingUnderNewIncarnation() throws Exception {
        Directories.delete(folder.resolve("db"));
        long reborn;
        try (DataDirectory dataDirectory = accepted()) {
            assertTrue(dataDirectory.isRebuilding());
            reborn = dataDirectory.identity().incarnation();
            assertNotEquals(incarnation, reborn);
        }
        for (int start = 0; start < 3; start++) {
            try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
                assertTrue(dataDirectory.isRebuilding(), "start " + start);
                assertEquals(reborn, dataDirectory.identity().incarnation());
            }
        }
    }

    @Test
    void refusesOldCopyUntilLossIsAccepted() throws Exception {
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            dataDirectory.markOldCopy("node bee remembers write 77");
        }
        for (int start = 0; start < 2; start++) {
            Opening.Refused refused = dataDirectories.refused(folder);
            assertEquals(Opening.Reason.ROLLED_BACK, refused.reason());
            assertTrue(
                    refused.message().startsWith("node bee remembers write 77. Start the node with --accept-loss"),
                    refused.message());
        }
        try (DataDirectory dataDirectory = accepted()) {
            assertTrue(dataDirectory.isRebuilding());
            assertNotEquals(incarnation, dataDirectory.identity().incarnation());
        }
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            assertTrue(dataDirectory.isRebuilding());
        }
    }

    /// The first start was interrupted before it saved the new incarnation. The next one must notice the loss
    /// again, and the directory must still count as incomplete.
    @Test
    void noticesLossAgainAfterInterruptedStart() throws Exception {
        byte[] identity = Files.readAllBytes(folder.resolve("identity"));
        Directories.delete(folder.resolve("db"));
        accepted().close();
        Directories.delete(folder.resolve("db"));
        Files.write(folder.resolve("identity"), identity);
        assertEquals(Opening.Reason.ROLLED_BACK, dataDirectories.refused(folder).reason());
        try (DataDirectory dataDirectory = accepted()) {
            assertTrue(dataDirectory.isRebuilding());
            assertNotEquals(incarnation, dataDirectory.identity().incarnation());
        }
    }

    private DataDirectory accepted() throws IOException {
        return assertInstanceOf(Opening.Opened.class, dataDirectories.open(folder, true))
                .dataDirectory();
    }
}
