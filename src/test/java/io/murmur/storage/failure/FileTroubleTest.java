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

final class FileTroubleTest {

    @Test
    void namesUserWithoutPermission() {
        String said = FileTrouble.sentence(new AccessDeniedException("/srv/n1"));
        assertTrue(said.startsWith("/srv/n1: permission denied for user " + System.getProperty("user.name")), said);
        StorageFailure failure = new StorageFailure("the database cannot be opened", new AccessDeniedException("/a"));
        assertTrue(failure.isOfSystem(), failure::getMessage);
    }

    @Test
    void explainsFileErrors(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        try {
            Files.createDirectories(file);
        } catch (IOException inTheWay) {
            assertEquals(file + " exists, but is not a directory", FileTrouble.sentence(inTheWay));
        }
        assertEquals(
                "/srv: No space left on device",
                FileTrouble.sentence(new FileSystemException("/srv", null, "No space left on device")));
        assertEquals("java.io.IOException", FileTrouble.sentence(new IOException()));
    }

    @Test
    void knowsAFullDisk() {
        IOException full = new FileSystemException("/srv/db/000017.sst", null, "No space left on device");
        assertTrue(FileTrouble.isLackOfRoom(new StorageFailure("the database cannot be opened", full)));
        assertTrue(FileTrouble.isLackOfRoom(new IOException("Disk quota exceeded")));
        assertFalse(FileTrouble.isLackOfRoom(new AccessDeniedException("/srv")));
        assertFalse(FileTrouble.isLackOfRoom(new IOException()));
    }
}
