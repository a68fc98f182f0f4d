package io.murmur.storage.rocks;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Runs the compactions that free the space of deleted and replaced rows, even on a disk that is nearly full.
///
/// RocksDB frees this space only when a compaction moves the newer entry down to the level of the old row. A manual
/// compaction of a whole range may need gigabytes at once. So this class moves files down one level at a time, in
/// steps that fit on the disk even if they free nothing. Not thread-safe.
public final class Compactions {

    private static final long FILE_BYTES = 64L << 20;

    /// The size of output files above the bottom level, if the disk has no space for a copy of the family. A small
    /// file overlaps few files of the next level, which keeps the next step small.
    private static final long SMALL_FILE_BYTES = 4L << 20;

    /// A smaller file has too few blocks to be split.
    private static final long SPLIT_BYTES_MIN = 16 << 10;

    /// The input above which a step is divided even if it fits on the disk. A long step holds up other compactions.
    private static final long STEP_BYTES_MAX = 1L << 30;

    /// The result of an attempt to move files down.
    public enum Progress {
        COMPACTED,
        /// The disk has too little space, RocksDB is compacting the files itself, or the database is closing.
        BLOCKED,
        /// All selected files are in the bottom level.
        FINISHED
    }

    /// One compaction.
    ///
    /// @param upperFiles the files that move
    /// @param lowerFiles the files of the output level that they overlap
    private record Step(List<LiveFileMetaData> upperFiles, List<LiveFileMetaData> lowerFiles, int outputLevel) {

        int level() {
            return upperFiles.getFirst().level();
        }

        List<LiveFileMetaData> inputs() {
            return Stream.concat(upperFiles.stream(), lowerFiles.stream()).toList();
        }
    }

    private final long stepBytesMax;
    private final TableCounts counts = new TableCounts();

    /// The names of the files that came out of a split in one piece. Another attempt would only rewrite them.
    private final Set<String> indivisibleFiles = new HashSet<>();

    Compactions() {
        this(STEP_BYTES_MAX);
    }

    Compactions(long stepBytesMax) {
        this.stepBytesMax = stepBytesMax;
    }

    /// Runs one compaction that moves deletions down. Blocks.
    ///
    /// @param hasSpaceFor tests whether the disk has space for a given number of bytes
    /// @return false if there is no deletion to move, or not enough space to move one
    boolean step(RocksDB rocks, ColumnFamilyHandle family, LongPredicate hasSpaceFor) throws RocksDBException {
        return moveDown(rocks, family, file -> counts.of(rocks, family, file).deletions() > 0, hasSpaceFor)
                == Progress.COMPACTED;
    }

    /// Runs one compaction that moves a selected file down. Blocks.
    ///
    /// With ample space it begins at the top, so that each level is rewritten only once. Otherwise it begins at the
    /// bottom, where a step frees space soonest.
    Progress moveDown(
            RocksDB rocks, ColumnFamilyHandle family, Predicate<LiveFileMetaData> isSelected, LongPredicate hasSpaceFor)
            throws RocksDBException {
        List<LiveFileMetaData> files = filesOf(rocks, family);
        int bottomLevel = rocks.numberLevels(family) - 1;
        List<LiveFileMetaData> selected = files.stream()
                .filter(isSelected)
                .filter(file -> file.level() < bottomLevel)
                .toList();
        if (selected.isEmpty()) {
            return Progress.FINISHED;
        }
        boolean hasAmpleSpace = hasSpaceFor.test(bytesOf(files));
        List<Step> steps = planSteps(selected, files, bottomLevel, hasSpaceFor);
        steps.sort(Comparator.comparingInt(step -> hasAmpleSpace ? step.level() : -step.level()));
        for (Step step : steps) {
            if (step.inputs().stream().anyMatch(LiveFileMetaData::beingCompacted)) {
                continue;
            }
            long bytes = bytesOf(step.inputs());
            boolean fits = hasSpaceFor.test(bytes);
            if ((!fits || bytes > stepBytesMax) && canSplit(step, hasSpaceFor)) {
                int overlapped = step.lowerFiles().size();
                long parts = fits ? Math.ceilDiv(bytes, stepBytesMax) : overlapped;
                if (split(rocks, family, step, parts)) {
                    return Progress.COMPACTED;
                }
            } else if (fits) {
                long fileBytes = hasAmpleSpace || step.outputLevel() == bottomLevel ? FILE_BYTES : SMALL_FILE_BYTES;
                return compact(rocks, family, step, fileBytes) == null ? Progress.BLOCKED : Progress.COMPACTED;
            }
        }
        return Progress.BLOCKED;
    }

    /// Returns the steps that move the selected files. If a step is too large, the files in its way must move too.
    private static List<Step> planSteps(
            List<LiveFileMetaData> selected, List<LiveFileMetaData> files, int bottomLevel, LongPredicate hasSpaceFor) {
        List<Step> steps = new ArrayList<>();
        Set<String> planned = new HashSet<>();
        Deque<LiveFileMetaData> unplanned = new ArrayDeque<>(selected);
        for (LiveFileMetaData file = unplanned.poll(); file != null; file = unplanned.poll()) {
            // All files of level 0 have the same steps.
            if (file.level() >= bottomLevel || !planned.add(file.level() == 0 ? "" : file.fileName())) {
                continue;
            }
            for (List<LiveFileMetaData> upperFiles : upperFilesFor(file, files)) {
                Step step = planStep(upperFiles, files, bottomLevel);
                steps.add(step);
                if (!hasSpaceFor.test(bytesOf(step.inputs()))) {
                    unplanned.addAll(step.lowerFiles());
                }
            }
        }
        return steps;
    }

    static List<LiveFileMetaData> filesOf(RocksDB rocks, ColumnFamilyHandle family) throws RocksDBException {
        byte[] name = family.getName();
        return rocks.getLiveFilesMetaData().stream()
                .filter(file -> Arrays.equals(name, file.columnFamilyName()))
                .toList();
    }

    private static long bytesOf(List<LiveFileMetaData> files) {
        return files.stream().mapToLong(LiveFileMetaData::size).sum();
    }

    /// Returns the sets of files whose move brings `file` closer to the bottom, best first. The files of level 0
    /// overlap each other, so none may pass an older one. They move together, or else the oldest moves alone.
    private static List<List<LiveFileMetaData>> upperFilesFor(LiveFileMetaData file, List<LiveFileMetaData> allFiles) {
        if (file.level() > 0) {
            return List.of(List.of(file));
        }
        List<LiveFileMetaData> oldestFirst = allFiles.stream()
                .filter(candidate -> candidate.level() == 0)
                .sorted(Comparator.comparingLong(LiveFileMetaData::largestSeqno))
                .toList();
        return List.of(oldestFirst, oldestFirst.subList(0, 1));
    }

    private static Step planStep(List<LiveFileMetaData> upperFiles, List<LiveFileMetaData> allFiles, int bottomLevel) {
        // The output level is the next lower level that has files.
        int outputLevel = allFiles.stream()
                .mapToInt(LiveFileMetaData::level)
                .filter(candidate -> candidate > upperFiles.getFirst().level())
                .min()
                .orElse(bottomLevel);
        // Include the files of the output level that overlap the key range of the upper files as a whole.
        List<LiveFileMetaData> lowerFiles = allFiles.stream()
                .filter(candidate -> candidate.level() == outputLevel)
                .filter(candidate -> upperFiles.stream().anyMatch(upperFile -> !isBefore(candidate, upperFile))
                        && upperFiles.stream().anyMatch(upperFile -> !isBefore(upperFile, candidate)))
                .toList();
        return new Step(upperFiles, lowerFiles, outputLevel);
    }

    private boolean canSplit(Step tooLarge, LongPredicate hasSpaceFor) {
        long bytes = bytesOf(tooLarge.upperFiles());
        List<LiveFileMetaData> lowerFiles = tooLarge.lowerFiles();
        long largest =
                lowerFiles.stream().mapToLong(LiveFileMetaData::size).max().orElse(0);
        // Even a small piece may overlap two files.
        return tooLarge.outputLevel() > 1
                && bytes >= SPLIT_BYTES_MIN
                && lowerFiles.size() > 2
                && !indivisibleFiles.contains(tooLarge.upperFiles().getFirst().fileName())
                && hasSpaceFor.test(bytes + 2 * largest);
    }

    /// Splits a file that overlaps too many files of the next level. Deletions are small, so one file of them may cover
    /// the whole database. The pieces go to the level just above the files that they overlap.
    ///
    /// @param parts the number of pieces that would suffice if the keys were spread evenly
    /// @return whether the files were rewritten
    private boolean split(RocksDB rocks, ColumnFamilyHandle family, Step tooLarge, long parts) throws RocksDBException {
        Step inPlace = new Step(tooLarge.upperFiles(), List.of(), tooLarge.outputLevel() - 1);
        List<String> paths = compact(rocks, family, inPlace, Math.max(1, bytesOf(inPlace.inputs()) / (2 * parts)));
        if (paths != null && paths.size() == 1) {
            List<String> names = rocks.getLiveFilesMetaData().stream()
                    .map(LiveFileMetaData::fileName)
                    .toList();
            indivisibleFiles.retainAll(names);
            names.stream().filter(paths.getFirst()::endsWith).forEach(indivisibleFiles::add);
        }
        return paths != null;
    }

    /// Writes a file again in its own level, which must not be level 0. Returns false if the compaction could not run.
    public static boolean rewrite(RocksDB rocks, ColumnFamilyHandle family, LiveFileMetaData file)
            throws RocksDBException {
        return compact(rocks, family, new Step(List.of(file), List.of(), file.level()), Long.MAX_VALUE) != null;
    }

    /// Returns whether all keys of the first file sort before all keys of the second.
    private static boolean isBefore(LiveFileMetaData candidate, LiveFileMetaData other) {
        return Arrays.compareUnsigned(candidate.largestKey(), other.smallestKey()) < 0;
    }

    /// Returns the paths of the output files, or null if the compaction could not run.
    private static @Nullable List<String> compact(RocksDB rocks, ColumnFamilyHandle family, Step step, long fileBytes)
            throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            options.setCompression(CompressionType.LZ4_COMPRESSION).setOutputFileSizeLimit(fileBytes);
            List<String> names =
                    step.inputs().stream().map(LiveFileMetaData::fileName).toList();
            return rocks.compactFiles(options, family, names, step.outputLevel(), 0, null);
        } catch (RocksDBException failure) {
            Status.Code code =
                    failure.getStatus() == null ? null : failure.getStatus().getCode();
            // An automatic compaction may have taken one of the files in the meantime.
            boolean isTaken = code == Status.Code.Aborted || code == Status.Code.InvalidArgument;
            if (isTaken || code == Status.Code.ShutdownInProgress) {
                return null;
            }
            throw failure;
        }
    }
}
