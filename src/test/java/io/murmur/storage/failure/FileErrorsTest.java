package io.murmur.storage.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileErrorsTest {

    @Test
    void namesUserWithoutPermission() {
        String said = FileErrors.describe(new AccessDeniedException("/srv/n1"));
        assertTrue(said.startsWith("/srv/n1: permission denied for user " + System.getProperty("user.name")), said);
        StorageFailure failure = new StorageFailure("the database cannot be opened", new AccessDeniedException("/a"));
        assertTrue(failure.isSystemError(), failure::getMessage);
    }

    @Test
    void explainsFileErrors(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        try {
            Files.createDirectories(file);
        } catch (IOException inTheWay) {
            assertEquals(file + " exists, but is not a directory", FileErrors.describe(inTheWay));
        }
        assertEquals(
                "/srv: No space left on device",
                FileErrors.describe(new FileSystemException("/srv", null, "No space left on device")));
        assertEquals("java.io.IOException", FileErrors.describe(new IOException()));
    }

    @Test
    void recognisesFullDisk() {
        IOException full = new FileSystemException("/srv/db/000017.sst", null, "No space left on device");
        assertTrue(FileErrors.isDiskFull(new StorageFailure("the database cannot be opened", full)));
        assertTrue(FileErrors.isDiskFull(new IOException("Disk quota exceeded")));
        assertFalse(FileErrors.isDiskFull(new AccessDeniedException("/srv")));
        assertFalse(FileErrors.isDiskFull(new IOException()));
    }
}
