package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which changes of a data directory make it count as a copy.
final class OriginFileTest {

    @TempDir
    private Path folder;

    private Path data;
    private Path file;

    @BeforeEach
    void runOnce() throws IOException {
        data = Files.createDirectory(folder.resolve("data"));
        file = data.resolve(OriginFile.NAME);
        assertFalse(startsAsCopy(data), "a directory of an earlier release");
    }

    private static boolean startsAsCopy(Path directory) {
        try (OriginFile origin = OriginFile.open(directory, false)) {
            return origin.isCopy();
        }
    }

    private Path copy() throws IOException {
        assumeTrue(!FileBirth.ofNew(Files.createTempFile(folder, "probe", "")).equals(FileBirth.NONE));
        Path copy = Files.createDirectory(folder.resolve("copy"));
        Files.copy(file, copy.resolve(OriginFile.NAME), StandardCopyOption.COPY_ATTRIBUTES);
        return copy;
    }

    @Test
    void renamedDirectoryWithNewPermissionsAndTimesIsTheOriginal() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(System.currentTimeMillis() + 60_000));
        assertFalse(startsAsCopy(Files.move(data, folder.resolve("renamed"))));
    }

    @Test
    void copyStaysACopyUntilItIsTrusted() throws IOException {
        Path copy = copy();
        assertTrue(startsAsCopy(copy));
        try (OriginFile origin = OriginFile.open(copy, false)) {
            origin.renewIfChanged(1);
            assertTrue(origin.isCopy());
        }
        try (OriginFile origin = OriginFile.open(copy, false)) {
            assertTrue(origin.isCopy());
            origin.trust();
        }
        assertFalse(startsAsCopy(copy));
    }

    @Test
    void acceptedLossLastsBeyondACrash() throws IOException {
        Path copy = copy();
        assertFalse(OriginFile.open(copy, true).isCopy());
        assertFalse(startsAsCopy(copy));
    }

    @Test
    void detectsCopyThatOverwritesTheFileInPlace() throws IOException {
        Path copy = copy();
        OriginFile.open(data, false);
        FileBirth before = FileBirth.reportedFor(file);
        Files.write(file, Files.readAllBytes(copy.resolve(OriginFile.NAME)));
        assertEquals(before, FileBirth.reportedFor(file));
        assertTrue(startsAsCopy(data));
    }

    @Test
    void comparesOnlyTheAttributesThatTheFileSystemKeeps() {
        FileBirth withoutBirthTime = new FileBirth(FileBirth.UNKNOWN, 7);
        assertTrue(withoutBirthTime.matches(new FileBirth(1, 7)));
        assertFalse(withoutBirthTime.matches(new FileBirth(1, 8)));
        FileBirth withUnstableInodes = new FileBirth(5, FileBirth.UNKNOWN);
        assertTrue(withUnstableInodes.matches(new FileBirth(5, 8)));
        assertFalse(withUnstableInodes.matches(new FileBirth(6, 8)));
        assertFalse(new FileBirth(5, 7).matches(new FileBirth(6, 7)), "a copy may get the inode of a deleted file");
        assertTrue(FileBirth.NONE.matches(new FileBirth(6, 8)));
    }

    @Test
    void damagedFileCountsAsCopy() throws IOException {
        Files.writeString(file, "damaged");
        assertTrue(startsAsCopy(data));
    }

    @Test
    void failedRenewalLeavesAnOriginal() throws IOException {
        Files.createDirectories(data.resolve(OriginFile.NAME + DurableFile.TEMPORARY_SUFFIX + "/obstacle"));
        assertFalse(startsAsCopy(data));
        assertFalse(startsAsCopy(data));
    }
}
