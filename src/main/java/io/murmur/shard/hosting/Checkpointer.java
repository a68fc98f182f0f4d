package io.murmur.shard.hosting;

import io.murmur.machine.Safeguard;
import io.murmur.shard.rows.RowCache;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.log.Log;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/// Writes checkpoints, so that the log can be released. Used only on the shard's thread.
///
/// A checkpoint writes the dirty rows of each group to RocksDB, together with the state of the group's protocol. The
/// write is atomic and runs in the background. It counts as durable only when RocksDB has flushed its write buffer.
/// After that flush, this class releases the log records that the checkpoint covers.
///
/// Under load checkpoints are rare, so that repeated changes of a row become one write. One begins when the
/// [RowCache] needs it, when the log has grown too long to replay, or after a few ticks of the timer.
final class Checkpointer {

    /// The longest time between two flushes. Even a few rows are flushed after this time, because a restart must
    /// replay the log from the last flush.
    private static final int FLUSH_INTERVAL_MILLIS = 60_000;

    /// The size of the log at which the rows are flushed, if the heap allows that much. It keeps a restart short.
    private static final long REPLAYED_BYTES_MAX = 48 << 20;

    /// The shard waits for a running checkpoint when the log to replay reaches this multiple of `dirtyBytesMax`. That
    /// log includes the part that is being flushed, and the rest must hold the writes during a whole flush.
    private static final int FULL_LOG_FACTOR = 4;

    /// A shard is quiet if it has logged less than its limit for replay, divided by this number, since the last tick.
    private static final int QUIET_DIVISOR = 64;

    /// A shard that logs more than this in one tick is never quiet.
    private static final long QUIET_BYTES_MAX = 384 << 10;

    /// A shard that is not quiet begins a checkpoint after this number of ticks.
    private static final int BUSY_TICKS_MAX = 10;

    /// The groups release their applied entries from memory when the log has grown by this number of bytes per group,
    /// within the two limits below. Every garbage collection copies the entries that are still in memory.
    private static final long LOGGED_BYTES_PER_GROUP = 4 << 10;

    private static final long LOGGED_BYTES_MIN = 128 << 10;
    private static final long LOGGED_BYTES_MAX = 1 << 20;

    private final ShardThread thread;
    private final ShardFiles files;
    private final ShardFiles.Owner owner;
    private final Executor background;
    private final StoredRows stored;
    private final Log log;
    private final RowCache cache;
    private final long dirtyBytesMax;
    private final long replayedBytesMax;
    private boolean isRunning;
    private boolean isUnflushed;

    /// The number of ticks since the last checkpoint began.
    private int tickCount;

    private long bytesSinceTick;
    private long bytesSinceRelease;
    /// The number of log bytes that a restart would read into memory. This needs a limit of its own, because a few
    /// rows that change constantly fill neither the cache nor RocksDB's write buffer.
    private long replayedBytes;
    private long nextFlushNanos;

    /// The last log record at the time of the previous flush.
    private long flushedRecord;

    Checkpointer(ShardThread thread, ShardFiles files, ShardFiles.Owner owner, Executor background) {
        this.thread = thread;
        this.files = files;
        this.owner = owner;
        this.background = background;
        this.stored = files.stored();
        this.log = files.log();
        this.dirtyBytesMax = files.settings().dirtyBytesMax();
        this.replayedBytesMax = Math.min(REPLAYED_BYTES_MAX, dirtyBytesMax);
        this.cache = files.cache();
        this.nextFlushNanos = thread.now().nanosAfterMillis(FLUSH_INTERVAL_MILLIS);
    }

    /// Records that a record of this size is being appended to the log.
    void addLoggedBytes(long bytes) {
        bytesSinceTick += bytes;
        bytesSinceRelease += bytes;
        replayedBytes += bytes;
    }

    /// Returns whether changes arrive faster than the disk can write them, so that the shard must wait.
    boolean isFull() {
        boolean isLogFull = replayedBytes > FULL_LOG_FACTOR * dirtyBytesMax;
        return isRunning && (isLogFull || cache.isFull() || cache.heapBytes() > 2 * dirtyBytesMax);
    }

    /// Begins a checkpoint if enough has been logged or changed since the last one.
    void beginIfLarge() {
        long groups = owner.hosted().size();
        long releaseBytes = Math.clamp(groups * LOGGED_BYTES_PER_GROUP, LOGGED_BYTES_MIN, LOGGED_BYTES_MAX);
        if (bytesSinceRelease > Math.min(releaseBytes, replayedBytesMax / 4)) {
            bytesSinceRelease = 0;
            owner.hosted().forEach(GroupHost::releaseEntries);
        }
        if (cache.needsCheckpoint() || replayedBytes > replayedBytesMax) {
            begin();
        }
    }

    /// Counts a tick of the timer, and returns whether a checkpoint is due. A busy shard waits for more changes.
    boolean tick() {
        boolean isQuiet = bytesSinceTick < Math.min(QUIET_BYTES_MAX, replayedBytesMax / QUIET_DIVISOR);
        bytesSinceTick = 0;
        tickCount++;
        return isQuiet || tickCount >= BUSY_TICKS_MAX || isShortOfSpace();
    }

    private boolean isShortOfSpace() {
        return files.currentFreeSpace() != FreeSpace.ENOUGH || log.spaceError() != null;
    }

    /// Begins a checkpoint if one is needed and possible. All changes must have been appended to the log, unless the
    /// log has no space for them. See [ShardFiles#checkpoint].
    void begin() {
        if (isRunning || !files.uses(stored)) {
            return;
        }
        tickCount = 0;
        List<GroupHost> included =
                owner.hosted().stream().filter(GroupHost::needsCheckpoint).toList();
        boolean hasChanges = !included.isEmpty() || files.decisions().needsCheckpoint();
        if (!hasChanges && !isUnflushed) {
            return;
        }
        // When disk space is low, the log must reuse its files instead of growing.
        boolean isFlushDue = included.stream().anyMatch(host -> host.group().needsFlush())
                || thread.now().hasReached(nextFlushNanos)
                || replayedBytes > replayedBytesMax
                || isShortOfSpace();
        // A flush that runs out of disk space would stop the node.
        if (files.currentFreeSpace() != FreeSpace.NONE && (hasChanges || isFlushDue)) {
            write(included, isFlushDue);
        }
    }

    private void write(List<GroupHost> included, boolean isFlushDue) {
        isRunning = true;
        long coveredBytes = replayedBytes;
        long lastRecord = log.lastRecord();
        List<StoredRows.Changes> changes = new ArrayList<>();
        cache.beginCheckpoint();
        included.forEach(host -> changes.add(host.beginCheckpoint()));
        if (files.decisions().needsCheckpoint()) {
            changes.add(new StoredRows.Changes(
                    HostedCoordinator.DECISIONS, Map.of(), files.decisions().beginCheckpoint()::accept));
        }
        background.execute(() -> {
            try {
                stored.write(changes, lastRecord);
                boolean flushes = isFlushDue || stored.isFlushDue();
                if (flushes) {
                    // Waiting keeps RocksDB from filling a second write buffer. Changes collect in the cache meanwhile.
                    stored.flush();
                }
                finishOnShardThread(() -> onWritten(included, coveredBytes, lastRecord, flushes));
            } catch (IOException failure) {
                finishOnShardThread(() -> thread.interrupted(String.valueOf(failure.getMessage()), failure));
            }
        });
    }

    private void finishOnShardThread(Runnable action) {
        thread.runLater(() -> {
            isRunning = false;
            if (files.uses(stored)) {
                action.run();
            }
        });
    }

    /// Completes a checkpoint whose rows have been written, and releases the log if they were also flushed.
    ///
    /// @param coveredBytes the number of log bytes that a restart no longer has to replay after a flush
    /// @param lastRecord the last log record at the time when the checkpoint began
    private void onWritten(List<GroupHost> included, long coveredBytes, long lastRecord, boolean isFlushed) {
        isUnflushed = !isFlushed;
        cache.endCheckpoint();
        included.forEach(GroupHost::endCheckpoint);
        if (isFlushed || !files.settings().safeguards().has(Safeguard.RELEASE_AFTER_FLUSH)) {
            nextFlushNanos = thread.now().nanosAfterMillis(FLUSH_INTERVAL_MILLIS);
            replayedBytes -= coveredBytes;
            log.release(firstNeeded(lastRecord));
        }
    }

    /// Returns the first log record that any group still needs once the checkpoint at record `lastRecord` is on disk.
    ///
    /// A group without a leader or a majority cannot commit its last entries. Those entries would keep the shared
    /// log from being released for all groups, so this method has them written again at the end of the log.
    private long firstNeeded(long lastRecord) {
        long firstNeededRecord = lastRecord + 1;
        // A record is stale if it precedes both the previous flush and the current log segment.
        long staleBeforeRecord = Math.min(flushedRecord + 1, log.firstRecordOfSegment());
        boolean mayRewrite = files.settings().safeguards().has(Safeguard.RELEASE_IDLE_LOG);
        for (GroupHost host : owner.hosted()) {
            long firstOfGroup = host.group().firstNeededRecord(lastRecord);
            firstNeededRecord = Math.min(firstNeededRecord, firstOfGroup);
            if (firstOfGroup < staleBeforeRecord && mayRewrite && files.mayWrite()) {
                host.touch().rewrite(log.recordBytesMax() / 2);
            }
        }
        flushedRecord = lastRecord;
        return firstNeededRecord;
    }
}
