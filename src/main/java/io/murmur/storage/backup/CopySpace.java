package io.murmur.storage.backup;

import io.murmur.storage.failure.FileErrors;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// The disk space that a copy of a data directory needs.
///
/// @param target the directory of the copy
/// @param disk the file system that holds `target`
/// @param neededBytes the required space, with each file rounded up to whole blocks
public record CopySpace(Path target, FileStore disk, long neededBytes) {

    private static final double BYTES_PER_MIB = 1 << 20;
    /// The number of extra blocks for the manifest and the directories.
    private static final int EXTRA_BLOCKS = 4;

    private static final int BYTES_PER_FILE_IN_MANIFEST = 64;

    /// Computes the space needed to copy `files` to `target`, which need not exist yet.
    public static CopySpace of(Path target, List<Path> files) throws IOException {
        // Only an existing path has a file store, so find the nearest ancestor that exists.
        Path existingAncestor = target;
        while (!Files.exists(existingAncestor)) {
            existingAncestor = Objects.requireNonNull(existingAncestor.getParent(), "a root exists");
        }
        FileStore disk = Files.getFileStore(existingAncestor);
        long block = blockBytes(disk);
        long needed = EXTRA_BLOCKS * block + (long) BYTES_PER_FILE_IN_MANIFEST * files.size();
        for (Path file : files) {
            needed += Math.ceilDiv(Files.size(file), block) * block;
        }
        return new CopySpace(target, disk, needed);
    }

    private static long blockBytes(FileStore disk) throws IOException {
        try {
            return Math.max(1, disk.getBlockSize());
        } catch (UnsupportedOperationException unknown) {
            return 1;
        }
    }

    /// Checks that the disk has enough free space.
    ///
    /// @throws IOException if it does not, with a message for the operator
    public void check() throws IOException {
        // Some network file systems report a total size of 0.
        if (disk.getTotalSpace() > 0 && disk.getUsableSpace() < neededBytes) {
            throw new IOException("the copy " + target + " was not started: " + describeShortage());
        }
    }

    /// Returns the exception to report for a copy that failed and was deleted. If the disk was full, the message also
    /// says how much space is needed.
    public IOException explainFailure(IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        return FileErrors.isDiskFull(failure)
                ? new IOException(
                        reason + ". The copy " + target + " was not finished, and the copied files were deleted: "
                                + describeShortage(),
                        failure)
                : failure;
    }

    private String describeShortage() {
        String freeMebibytes;
        try {
            freeMebibytes = formatMebibytes(disk.getUsableSpace());
        } catch (IOException unreadable) {
            freeMebibytes = "an unknown number of";
        }
        return "it needs " + formatMebibytes(neededBytes) + " MiB, and its disk (" + disk + ") has " + freeMebibytes
                + " MiB free. Free some space, or name a directory on another disk";
    }

    private static String formatMebibytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f", bytes / BYTES_PER_MIB);
    }
}
