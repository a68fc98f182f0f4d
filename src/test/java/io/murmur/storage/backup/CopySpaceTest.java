package io.murmur.storage.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the error messages for a backup disk that is too small.
class CopySpaceTest {

    private static final long MEBI = 1 << 20;

    @TempDir
    private Path folder;

    /// A disk of which only the sizes are known.
    private static final class Disk extends FileStore {
        private final long total;
        private final long free;

        private Disk(long total, long free) {
            this.total = total;
            this.free = free;
        }

        @Override
        public String name() {
            return "disk";
        }

        @Override
        public String type() {
            return "ext4";
        }

        @Override
        public boolean isReadOnly() {
            return false;
        }

        @Override
        public long getTotalSpace() {
            return total;
        }

        @Override
        public long getUsableSpace() {
            return free;
        }

        @Override
        public long getUnallocatedSpace() {
            return free;
        }

        @Override
        public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
            return false;
        }

        @Override
        public boolean supportsFileAttributeView(String name) {
            return false;
        }

        @Override
        public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
            return null;
        }

        @Override
        public Object getAttribute(String attribute) {
            throw new UnsupportedOperationException(attribute);
        }

        @Override
        public String toString() {
            return "/backup (/dev/sdb1)";
        }
    }

    private CopySpace on(long total, long free) {
        return new CopySpace(folder, new Disk(total, free), 50 * MEBI);
    }

    @Test
    void countsWholeBlocksOfNearestExistingDirectory() throws Exception {
        Path small = Files.write(folder.resolve("small"), new byte[1]);
        Path large = Files.write(folder.resolve("large"), new byte[1 << 20]);
        CopySpace room = CopySpace.of(folder.resolve("not/there/yet"), List.of(small, large));
        assertEquals(Files.getFileStore(folder), room.disk());
        long block = room.disk().getBlockSize();
        assertTrue(room.neededBytes() >= MEBI + block, "needs " + room.neededBytes());
        assertTrue(room.neededBytes() < MEBI + 8 * block, "needs " + room.neededBytes());
    }

    @Test
    void reportsMissingSpaceAndDiskBeforeCopying() throws Exception {
        on(100 * MEBI, 50 * MEBI).check();
        on(0, 0).check();
        String sentence = String.valueOf(assertThrows(
                        IOException.class, () -> on(100 * MEBI, 49 * MEBI).check())
                .getMessage());
        assertEquals(
                "the copy " + folder
                        + " was not started: it needs 50.0 MiB, and its disk (/backup (/dev/sdb1)) has 49.0"
                        + " MiB free. Free some space, or name a directory on another disk",
                sentence);
    }

    @Test
    void namesFileAndDiskWhenTheDiskFillsUpMeanwhile() {
        IOException full = new FileSystemException("/backup/n1/db/000008.sst", null, "No space left on device");
        String sentence =
                String.valueOf(on(100 * MEBI, 10 * MEBI).explainFailure(full).getMessage());
        assertTrue(sentence.startsWith("/backup/n1/db/000008.sst: No space left on device. The copy"), sentence);
        assertTrue(sentence.contains("the copied files were deleted: it needs 50.0 MiB"), sentence);
        IOException other = new FileSystemException("/backup/n1/db/000008.sst", null, "Input/output error");
        assertSame(other, on(100 * MEBI, 10 * MEBI).explainFailure(other));
    }
}
