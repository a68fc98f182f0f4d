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
    private record Step(List<LiveFileMetaData> inputs, int outputLevel) {

        long bytes() {
            return inputs.stream().mapToLong(LiveFileMetaData::size).sum();
        }
    }

    private Compactions() {}

    /// Runs one compaction, and prefers the files closest to the bottom level. Blocks.
    ///
    /// @param hasSpaceFor tests whether the disk has space for a given number of bytes
    /// @return false if there is no deletion to move, or not enough space to move one
    public static boolean step(RocksDB rocks, ColumnFamilyHandle family, LongPredicate hasSpaceFor)
            throws RocksDBException {
        byte[] name = family.getName();
        List<LiveFileMetaData> files = rocks.getLiveFilesMetaData().stream()
                .filter(file -> Arrays.equals(name, file.columnFamilyName()))
                .toList();
        int bottomLevel = rocks.numberLevels(family) - 1;
        Step step = files.stream()
                .filter(file -> file.numDeletions() > 0 && file.level() < bottomLevel)
                .sorted(Comparator.comparingInt(LiveFileMetaData::level).reversed())
                .map(file -> planStep(file, files, bottomLevel))
                .filter(candidate -> candidate.inputs().stream().noneMatch(LiveFileMetaData::beingCompacted))
                .filter(candidate -> hasSpaceFor.test(candidate.bytes()))
                .findFirst()
                .orElse(null);
        return step != null
                && compact(
                        rocks, family, step, step.outputLevel() == bottomLevel ? BOTTOM_FILE_BYTES : UPPER_FILE_BYTES);
    }

    /// Returns the compaction that moves `file` down. The files of level 0 overlap each other, so they move together.
    private static Step planStep(LiveFileMetaData file, List<LiveFileMetaData> allFiles, int bottomLevel) {
        List<LiveFileMetaData> upperFiles = file.level() == 0
                ? allFiles.stream().filter(candidate -> candidate.level() == 0).toList()
                : List.of(file);
        // The output level is the next lower level that has files.
        int outputLevel = allFiles.stream()
                .mapToInt(LiveFileMetaData::level)
                .filter(candidate -> candidate > file.level())
                .min()
                .orElse(bottomLevel);
        // Include the files of the output level that overlap the key range of the upper files as a whole.
        Stream<LiveFileMetaData> lowerFiles = allFiles.stream()
                .filter(candidate -> candidate.level() == outputLevel)
                .filter(candidate -> upperFiles.stream().anyMatch(upperFile -> !isBefore(candidate, upperFile))
                        && upperFiles.stream().anyMatch(upperFile -> !isBefore(upperFile, candidate)));
        return new Step(Stream.concat(upperFiles.stream(), lowerFiles).toList(), outputLevel);
    }

    /// Returns whether all keys of the first file sort before all keys of the second.
    private static boolean isBefore(LiveFileMetaData candidate, LiveFileMetaData other) {
        return Arrays.compareUnsigned(candidate.largestKey(), other.smallestKey()) < 0;
    }

    private static boolean compact(RocksDB rocks, ColumnFamilyHandle family, Step step, long fileBytes)
            throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            options.setCompression(CompressionType.LZ4_COMPRESSION).setOutputFileSizeLimit(fileBytes);
            List<String> names =
                    step.inputs().stream().map(LiveFileMetaData::fileName).toList();
            var _ = rocks.compactFiles(options, family, names, step.outputLevel(), 0, null);
            return true;
        } catch (RocksDBException failure) {
            Status.Code code =
                    failure.getStatus() == null ? null : failure.getStatus().getCode();
            if (code == Status.Code.Aborted || code == Status.Code.InvalidArgument) {
                // An automatic compaction has taken one of the files in the meantime.
                return false;
            }
            throw failure;
        }
    }
}
