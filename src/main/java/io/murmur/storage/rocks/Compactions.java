package io.murmur.storage.rocks;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Frees the space of deleted rows on a disk that is nearly full.
///
/// RocksDB frees this space only when a compaction moves a deletion down to the level of the old row, and only
/// further writes trigger compactions. A manual compaction of a whole range may need gigabytes at once. So this class
/// moves deletions down one level at a time, in steps that fit on the disk even if they free nothing.
public final class Compactions {

    private static final long BOTTOM_FILE_BYTES = 64L << 20;

    /// The size of output files above the bottom level. A small file overlaps few files of the next level, which
    /// keeps the next step small.
    private static final long UPPER_FILE_BYTES = 4L << 20;

    /// One compaction: its input files, and the level that receives its output.
    private record Step(List<LiveFileMetaData> inputs, int level) {

        long bytes() {
            return inputs.stream().mapToLong(LiveFileMetaData::size).sum();
        }
    }

    private Compactions() {}

    /// Runs one compaction, and prefers the files closest to the bottom level. Blocks.
    ///
    /// @param fits tests whether the disk has space for a given number of bytes
    /// @return false if there is no deletion to move, or not enough space to move one
    public static boolean step(RocksDB rocks, ColumnFamilyHandle family, LongPredicate fits) throws RocksDBException {
        byte[] name = family.getName();
        List<LiveFileMetaData> files = rocks.getLiveFilesMetaData().stream()
                .filter(file -> Arrays.equals(name, file.columnFamilyName()))
                .toList();
        int bottom = rocks.numberLevels(family) - 1;
        Step step = files.stream()
                .filter(file -> file.numDeletions() > 0 && file.level() < bottom)
                .sorted(Comparator.comparingInt(LiveFileMetaData::level).reversed())
                .map(file -> stepOf(file, files, bottom))
                .filter(one -> one.inputs().stream().noneMatch(LiveFileMetaData::beingCompacted))
                .filter(one -> fits.test(one.bytes()))
                .findFirst()
                .orElse(null);
        return step != null && run(rocks, family, step, step.level() == bottom ? BOTTOM_FILE_BYTES : UPPER_FILE_BYTES);
    }

    /// Returns the compaction that moves `file` down. The files of level 0 overlap each other, so they move together.
    private static Step stepOf(LiveFileMetaData file, List<LiveFileMetaData> all, int bottom) {
        List<LiveFileMetaData> upper =
                file.level() == 0 ? all.stream().filter(one -> one.level() == 0).toList() : List.of(file);
        // The output level is the next lower level that has files.
        int level = all.stream()
                .mapToInt(LiveFileMetaData::level)
                .filter(one -> one > file.level())
                .min()
                .orElse(bottom);
        // Include the files of the output level that overlap the key range of the upper files as a whole.
        Stream<LiveFileMetaData> lower = all.stream()
                .filter(one -> one.level() == level)
                .filter(one -> upper.stream().anyMatch(above -> !isBefore(one, above))
                        && upper.stream().anyMatch(above -> !isBefore(above, one)));
        return new Step(Stream.concat(upper.stream(), lower).toList(), level);
    }

    /// Returns whether all keys of the first file sort before all keys of the second.
    private static boolean isBefore(LiveFileMetaData one, LiveFileMetaData other) {
        return Arrays.compareUnsigned(one.largestKey(), other.smallestKey()) < 0;
    }

    private static boolean run(RocksDB rocks, ColumnFamilyHandle family, Step step, long fileBytes)
            throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            options.setCompression(CompressionType.LZ4_COMPRESSION).setOutputFileSizeLimit(fileBytes);
            List<String> names =
                    step.inputs().stream().map(LiveFileMetaData::fileName).toList();
            var _ = rocks.compactFiles(options, family, names, step.level(), 0, null);
            return true;
        } catch (RocksDBException failed) {
            Status.Code code =
                    failed.getStatus() == null ? null : failed.getStatus().getCode();
            if (code == Status.Code.Aborted || code == Status.Code.InvalidArgument) {
                // An automatic compaction has taken one of the files in the meantime.
                return false;
            }
            throw failed;
        }
    }
}
