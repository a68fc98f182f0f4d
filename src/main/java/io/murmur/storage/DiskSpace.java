package io.murmur.storage;

import io.murmur.storage.failure.ProblemLogLimiter;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the free disk space against two limits.
///
/// - Below the reserve, the node rejects new writes until there is enough space again. This limit is checked twice a
///   second.
/// - Below a quarter of the reserve, the committer also rejects writes that are already queued.
///   This limit is checked before each write.
///
/// If another process fills the disk suddenly, the second check rejects a write that would otherwise fail and stop
/// the node. The last quarter of the reserve is left for checkpoints and compactions.
final class DiskSpace implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);
    private static final long CHECK_PERIOD_MILLIS = 500;
    private static final long MIB = 1 << 20;

    private final Path directory;
    private final FileStore fileStore;
    private final long reserveBytes;
    private final ProblemLogLimiter shortageLogLimiter = new ProblemLogLimiter();
    private final ScheduledExecutorService scheduler;
    private volatile boolean isAboveReserve = true;

    DiskSpace(Path directory, long reserveBytes) throws IOException {
        this.directory = directory;
        this.fileStore = Files.getFileStore(directory);
        this.reserveBytes = reserveBytes;
        this.scheduler = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("murmur-disk-space").daemon(true).factory());
        checkFreeSpace();
        var _ = scheduler.scheduleWithFixedDelay(
                this::checkFreeSpace, CHECK_PERIOD_MILLIS, CHECK_PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void checkFreeSpace() {
        long usable = usableBytes();
        isAboveReserve = usable > reserveBytes;
        switch (shortageLogLimiter.update(!isAboveReserve, System.nanoTime())) {
            case NONE -> {}
            case BEGAN, LASTS ->
                LOG.warn(
                        "The disk of {} has {} left, no more than murmur.storage.reserve ({} MiB): writes are refused"
                                + " until there is more space. Reads continue",
                        directory,
                        usable < 0 ? "an unknown amount of space" : usable / MIB + " MiB",
                        reserveBytes / MIB);
            case ENDED ->
                LOG.info(
                        "The disk of {} has enough space again ({} MiB): writes are accepted", directory, usable / MIB);
        }
    }

    /// Returns the free bytes, or -1 if the file system cannot be queried. The disk then counts as full.
    long usableBytes() {
        try {
            return fileStore.getUsableSpace();
        } catch (IOException unreadable) {
            return -1;
        }
    }

    /// Queries the file system, and returns how the free space compares with the reserve.
    FreeSpace freeSpace() {
        long usable = usableBytes();
        if (usable > reserveBytes) {
            return FreeSpace.ENOUGH;
        } else if (usable > reserveBytes / 8 * 3) {
            return FreeSpace.RESERVE;
        }
        return usable > reserveBytes / 4 ? FreeSpace.RESERVE_LOW : FreeSpace.NONE;
    }

    /// Returns whether more than the reserve was free at the last periodic check.
    boolean hasSpace() {
        return isAboveReserve;
    }

    /// Returns whether `bytes` can be written without using the last quarter of the reserve.
    boolean hasSpaceFor(long bytes) {
        return usableBytes() - bytes > reserveBytes / 4;
    }

    /// Returns whether `bytes` can be written at all.
    boolean canFit(long bytes) {
        return usableBytes() > bytes;
    }

    /// Returns the test for the temporary files of reclaiming. They may use the reserve only to end a shortage,
    /// because they would otherwise cause one.
    LongPredicate spaceForReclaiming(boolean isShortOfSpace) {
        return isShortOfSpace ? this::hasSpaceFor : bytes -> usableBytes() - bytes > reserveBytes;
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
