package io.murmur.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompactionOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class CompactionsTest {

    private static final int ROWS = 1_000;
    private static final int ROW_BYTES = 4_096;
    private static final int SMALL_ROWS = 40_000;

    private final Compactions compactions = new Compactions();

    private static byte[] keyOf(int row) {
        return ByteBuffer.allocate(4).putInt(row).array();
    }

    private static long bytesOf(RocksDB rocks) {
        return rocks.getLiveFilesMetaData().stream()
                .mapToLong(LiveFileMetaData::size)
                .sum();
    }

    @Test
    void freesDeletedRowsOnlyInStepsThatFit(@TempDir Path folder) throws IOException, RocksDBException {
        NativeLibrary.load(folder);
        try (Options options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
                FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                RocksDB rocks = RocksDB.open(options, folder.resolve("db").toString())) {
            Random random = new Random(1);
            byte[] value = new byte[ROW_BYTES];
            for (int row = 0; row < ROWS; row++) {
                random.nextBytes(value);
                rocks.put(keyOf(row), value);
            }
            rocks.compactRange();
            assertFalse(compactions.step(rocks, rocks.getDefaultColumnFamily(), _ -> true), "nothing is deleted");
            for (int row = 0; row < ROWS; row++) {
                if (row % 10 != 0) {
                    rocks.delete(keyOf(row));
                }
            }
            rocks.flush(flush);
            long before = bytesOf(rocks);

            assertFalse(compactions.step(rocks, rocks.getDefaultColumnFamily(), bytes -> bytes < before / 2));
            int steps = 0;
            while (compactions.step(rocks, rocks.getDefaultColumnFamily(), bytes -> bytes <= before)) {
                assertTrue(++steps < rocks.numberLevels());
            }
            assertTrue(bytesOf(rocks) < before / 8, bytesOf(rocks) + " of " + before);
            for (int row = 0; row < ROWS; row++) {
                assertEquals(row % 10 == 0, rocks.get(keyOf(row)) != null);
            }
        }
    }

    /// Level 0 has seven files, which together do not fit. The deletions cover all files of the bottom level.
    @Test
    @Full
    void freesSpaceIfNeitherLevelZeroNorTheOverlappedFilesFit(@TempDir Path folder)
            throws IOException, RocksDBException {
        NativeLibrary.load(folder);
        int rows = 40_000;
        try (Options options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
                FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                CompactionOptions smallFiles = new CompactionOptions().setOutputFileSizeLimit(512 << 10);
                RocksDB rocks = RocksDB.open(options, folder.resolve("db").toString())) {
            Random random = new Random(1);
            byte[] value = new byte[200];
            for (int row = 0; row < rows; row++) {
                random.nextBytes(value);
                rocks.put(keyOf(row), value);
            }
            rocks.flush(flush);
            List<String> loaded =
                    List.of(rocks.getLiveFilesMetaData().getFirst().fileName());
            var _ = rocks.compactFiles(smallFiles, loaded, rocks.numberLevels() - 1, 0, null);
            for (int file = 0; file < 6; file++) {
                for (int row = file; row < rows; row += 20) {
                    random.nextBytes(value);
                    rocks.put(keyOf(row), value);
                }
                rocks.flush(flush);
            }
            for (int row = 0; row < rows; row++) {
                if (row % 10 != 0) {
                    rocks.delete(keyOf(row));
                }
            }
            rocks.flush(flush);
            long before = bytesOf(rocks);

            // The free space grows with what has been freed.
            LongPredicate fits = bytes -> bytesOf(rocks) + bytes <= before + (2 << 20);
            for (int steps = 0; compactions.step(rocks, rocks.getDefaultColumnFamily(), fits); steps++) {
                assertTrue(steps < 500);
            }
            assertTrue(bytesOf(rocks) < before / 8, bytesOf(rocks) + " of " + before);
            for (int row = 0; row < rows; row++) {
                assertEquals(row % 10 == 0, rocks.get(keyOf(row)) != null);
            }
        }
    }

    @Test
    void dividesALargeStepAlthoughItFits(@TempDir Path folder) throws IOException, RocksDBException {
        NativeLibrary.load(folder);
        try (Options options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
                FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                RocksDB rocks = RocksDB.open(options, folder.resolve("db").toString())) {
            fillBottomLevel(rocks, flush);
            for (int row = 0; row < SMALL_ROWS; row++) {
                rocks.delete(keyOf(row));
            }
            rocks.flush(flush);
            long stepBytesMax = 2 << 20;
            Compactions bounded = new Compactions(stepBytesMax);
            long before = bytesOf(rocks);
            for (int steps = 0; bounded.step(rocks, rocks.getDefaultColumnFamily(), _ -> true); steps++) {
                assertTrue(steps < 100);
                assertTrue(before - bytesOf(rocks) <= stepBytesMax);
                before = bytesOf(rocks);
            }
            assertEquals(0, bytesOf(rocks));
        }
    }

    @Test
    void rewritesAnIndivisibleFileOnlyOnce(@TempDir Path folder) throws IOException, RocksDBException {
        NativeLibrary.load(folder);
        try (Options options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
                FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                RocksDB rocks = RocksDB.open(options, folder.resolve("db").toString())) {
            fillBottomLevel(rocks, flush);
            byte[] value = new byte[64 << 10];
            new Random(1).nextBytes(value);
            rocks.delete(keyOf(0));
            rocks.put(keyOf(SMALL_ROWS), value);
            rocks.flush(flush);

            Set<String> names = new HashSet<>();
            int files = rocks.getLiveFilesMetaData().size();
            for (int round = 0; round < 5; round++) {
                var _ = compactions.step(rocks, rocks.getDefaultColumnFamily(), bytes -> bytes < 2 << 20);
                rocks.getLiveFilesMetaData().forEach(file -> names.add(file.fileName()));
            }
            assertEquals(files, names.size());
        }
    }

    private static void fillBottomLevel(RocksDB rocks, FlushOptions flush) throws RocksDBException {
        Random random = new Random(1);
        byte[] value = new byte[200];
        for (int row = 0; row < SMALL_ROWS; row++) {
            random.nextBytes(value);
            rocks.put(keyOf(row), value);
        }
        rocks.flush(flush);
        try (CompactionOptions smallFiles = new CompactionOptions().setOutputFileSizeLimit(256 << 10)) {
            List<String> loaded =
                    List.of(rocks.getLiveFilesMetaData().getFirst().fileName());
            var _ = rocks.compactFiles(smallFiles, loaded, rocks.numberLevels() - 1, 0, null);
        }
    }
}
