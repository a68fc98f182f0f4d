package io.murmur.storage.rocks;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/// Estimates which share of a family's table files is *dead*: rows that were deleted or replaced since they were
/// written. Not thread-safe.
///
/// RocksDB counts deletions, but not the bytes that they hide, and a small value that replaces a large one is no
/// deletion at all. So this class looks at the files. It chooses narrow key ranges, called *windows*, at equal
/// distances in bytes. Each byte is then equally likely to be examined, whether it belongs to a small or a huge row.
/// In each window it compares the rows of all files with the current rows.
final class SpaceSample {

    private static final int WINDOWS = 64;
    private static final long WINDOW_BYTES = 8 << 10;
    private static final int WINDOW_LOOKUPS = 32;

    /// The number of leading key bytes that can tell windows apart.
    private static final int KEY_BYTES_MAX = 48;

    /// The number of rows or deletions after which the reading of one file in one window ends.
    private static final int ENTRIES_MAX = 2_048;

    /// A key range, and the rows that the files have in it.
    private static final class Window {
        private final byte[] start;
        private final byte[] end;
        private final long fileBytes;
        /// The number of sample points in the range. A huge row may have several.
        private final int weight;
        /// For each key, the uncompressed size of all its versions.
        private final Map<byte[], Long> rows = new TreeMap<>(Arrays::compareUnsigned);
        /// The same for the last row of each file before the range.
        private final Map<byte[], Long> precedingRows = new TreeMap<>(Arrays::compareUnsigned);

        Window(byte[] start, byte[] end, long fileBytes, int weight) {
            this.start = start;
            this.end = end;
            this.fileBytes = fileBytes;
            this.weight = weight;
        }

        long rowBytes() {
            return rows.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final RocksDB rocks;
    private final ColumnFamilyHandle family;
    private final List<Window> windows = new ArrayList<>();
    /// Reading into an empty buffer gives the length of a value without copying it.
    private final ByteBuffer noBytes = ByteBuffer.allocate(0);

    private final int keyBytes;
    private final long pointDistance;

    private SpaceSample(RocksDB rocks, ColumnFamilyHandle family, List<LiveFileMetaData> files) {
        this.rocks = rocks;
        this.family = family;
        int longestKey = files.stream()
                .mapToInt(file -> Math.max(file.smallestKey().length, file.largestKey().length))
                .max()
                .orElse(0);
        this.keyBytes = Math.clamp(longestKey, 2 * Long.BYTES, KEY_BYTES_MAX);
        BigInteger last = BigInteger.ONE.shiftLeft(Byte.SIZE * keyBytes).subtract(BigInteger.ONE);
        long totalBytes = bytesBetween(BigInteger.ZERO, last);
        this.pointDistance = Math.max(1, totalBytes / WINDOWS);
        findWindows(BigInteger.ZERO, last, 0, totalBytes);
    }

    /// Returns the dead share of the files, from 0 to 1. Blocks.
    ///
    /// @param files the files of the family. A compaction may delete some meanwhile, which lowers the result
    static double deadShare(RocksDB rocks, ColumnFamilyHandle family, List<LiveFileMetaData> files)
            throws RocksDBException {
        SpaceSample sample = new SpaceSample(rocks, family, files);
        // The sample must not evict the blocks that clients use.
        try (Options options = new Options();
                ReadOptions read = new ReadOptions().setFillCache(false);
                ReadOptions scan = new ReadOptions().setFillCache(false).setMaxSkippableInternalKeys(ENTRIES_MAX)) {
            for (LiveFileMetaData file : files) {
                sample.readFile(file, options, scan);
            }
            return sample.evaluate(read);
        }
    }

    /// Halves a range of keys, which are treated as numbers, until the parts with a sample point are small.
    ///
    /// @param offset the bytes that all files have before the range
    /// @param bytes the bytes that all files have in the range
    private void findWindows(BigInteger start, BigInteger end, long offset, long bytes) {
        int points = (int) (pointsBefore(offset + bytes) - pointsBefore(offset));
        if (points == 0) {
            return;
        }
        BigInteger middle = start.add(end).shiftRight(1);
        if (bytes <= WINDOW_BYTES || middle.equals(start)) {
            windows.add(new Window(keyOf(start), keyOf(end), bytes, points));
            return;
        }
        long firstHalf = Math.min(bytes, bytesBetween(start, middle));
        findWindows(start, middle, offset, firstHalf);
        findWindows(middle, end, offset + firstHalf, bytes - firstHalf);
    }

    private long pointsBefore(long offset) {
        return (offset + pointDistance / 2) / pointDistance;
    }

    private long bytesBetween(BigInteger start, BigInteger end) {
        try (Slice from = new Slice(keyOf(start));
                Slice to = new Slice(keyOf(end))) {
            return rocks.getApproximateSizes(family, List.of(new Range(from, to)), SizeApproximationFlag.INCLUDE_FILES)[
                    0];
        }
    }

    private byte[] keyOf(BigInteger number) {
        // The digits may have a leading zero for the sign.
        byte[] digits = number.toByteArray();
        int length = Math.min(digits.length, keyBytes);
        byte[] key = new byte[keyBytes];
        System.arraycopy(digits, digits.length - length, key, keyBytes - length, length);
        return key;
    }

    private void readFile(LiveFileMetaData file, Options options, ReadOptions scan) throws RocksDBException {
        // A window may begin just after the last key of a file, and still have the bytes of its last block.
        byte[] lastKey = Arrays.copyOf(file.largestKey(), keyBytes + 1);
        Arrays.fill(lastKey, Math.min(file.largestKey().length, keyBytes), lastKey.length, (byte) -1);
        List<Window> overlapping = windows.stream()
                .filter(window -> Arrays.compareUnsigned(window.end, file.smallestKey()) > 0
                        && Arrays.compareUnsigned(window.start, lastKey) <= 0)
                .toList();
        if (overlapping.isEmpty()) {
            return;
        }
        Path path = Path.of(file.path(), file.fileName());
        try (SstFileReader reader = new SstFileReader(options)) {
            reader.open(path.toString());
            try (SstFileReaderIterator rows = reader.newIterator(scan)) {
                overlapping.forEach(window -> readWindow(rows, window));
            }
        } catch (RocksDBException failure) {
            if (Files.exists(path)) {
                throw failure;
            }
        }
    }

    /// Adds the rows of one file to a window. Damage only ends the reading, because it is the scrub that reports it.
    private void readWindow(SstFileReaderIterator rows, Window window) {
        rows.seek(window.start);
        for (int count = 0; rows.isValid() && count < ENTRIES_MAX; count++, rows.next()) {
            byte[] key = rows.key();
            if (Arrays.compareUnsigned(key, window.end) >= 0) {
                break;
            }
            window.rows.merge(key, (long) key.length + rows.value(noBytes), Long::sum);
        }
        if (window.fileBytes > WINDOW_BYTES) {
            rows.seekForPrev(window.start);
            if (rows.isValid()) {
                window.precedingRows.merge(rows.key(), (long) rows.key().length + rows.value(noBytes), Long::sum);
            }
        }
    }

    private double evaluate(ReadOptions read) throws RocksDBException {
        double dead = 0;
        int weights = 0;
        for (Window window : windows) {
            // RocksDB locates a block at a key that may follow its last row. So the huge row that makes a window
            // large may lie just before that window.
            if (window.rowBytes() < window.fileBytes / 2) {
                window.precedingRows.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .ifPresent(largest -> window.rows.putIfAbsent(largest.getKey(), largest.getValue()));
            }
            if (!window.rows.isEmpty()) {
                dead += window.weight * deadShareOf(window, read);
                weights += window.weight;
            }
        }
        return weights == 0 ? 0 : dead / weights;
    }

    /// Looks up the rows at equal distances in bytes. A window may have thousands, and each lookup reads whole blocks.
    private double deadShareOf(Window window, ReadOptions read) throws RocksDBException {
        double lookupsPerByte = (double) WINDOW_LOOKUPS / window.rowBytes();
        byte[] noValue = {};
        double dead = 0;
        long offset = 0;
        for (Map.Entry<byte[], Long> row : window.rows.entrySet()) {
            long bytes = row.getValue();
            long points = Math.round((offset + bytes) * lookupsPerByte) - Math.round(offset * lookupsPerByte);
            offset += bytes;
            if (points > 0) {
                int length = rocks.get(family, read, row.getKey(), noValue);
                long liveBytes = length == RocksDB.NOT_FOUND ? 0 : Math.min(bytes, row.getKey().length + length);
                dead += points * (1 - (double) liveBytes / bytes);
            }
        }
        return dead / WINDOW_LOOKUPS;
    }
}
