package io.murmur.shard.hosting;

import io.murmur.log.Log;
import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Writes checkpoints, so that the log can be released. Used only on the shard's thread.
///
/// A checkpoint writes the changed rows of each group to RocksDB, together with the state of the group's protocol.
/// The write runs in the background. It becomes durable only when RocksDB flushes its write buffer. After that flush,
/// this class releases the log records that the checkpoint covers.
final class Checkpointer {

    /// The longest time between two flushes. Even a few rows are flushed after this time, because a restart must
    /// replay the log from the last flush.
    private static final int FLUSH_INTERVAL_MILLIS = 60_000;

    /// A checkpoint begins when the log has grown by this number of bytes per group, within the two limits below.
    /// Rare checkpoints keep rows in memory, where every garbage collection copies them. Frequent checkpoints write
    /// the state of the groups more often.
    private static final long LOGGED_BYTES_PER_GROUP = 4 << 10;

    private static final long LOGGED_BYTES_MIN = 128 << 10;
    private static final long LOGGED_BYTES_MAX = 1 << 20;

    /// A flush in progress, and the part of the log that can be released when it ends.
    ///
    /// @param firstNeededRecord the first log record that is still needed after the flush
    /// @param replayedBytes the number of bytes that a restart no longer has to replay after the flush
    private record Flush(long firstNeededRecord, long replayedBytes) {}

    private final ShardThread thread;
    private final ShardFiles files;
    private final Batch batch;
    private final ShardFiles.Owner owner;
    private final Executor background;
    private final StoredRows stored;
    private final Log log;
    private final long dirtyBytesMax;
    private boolean isRunning;
    private boolean isUnflushed;

    /// The approximate size of the changes that have not been written to RocksDB.
    private long dirtyBytes;

    private long loggedBytes;
    /// The number of log bytes that a restart would read into memory. This needs a limit of its own, because a few
    /// rows that change constantly never fill RocksDB's write buffer.
    private long replayedBytes;
    private long nextFlushNanos;

    /// The last log record at the time of the previous flush.
    private long flushedRecord;

    private @Nullable Flush flush;

    Checkpointer(ShardThread thread, ShardFiles files, Batch batch, ShardFiles.Owner owner, Executor background) {
        this.thread = thread;
        this.files = files;
        this.batch = batch;
        this.owner = owner;
        this.background = background;
        this.stored = files.stored();
        this.log = files.log();
        this.dirtyBytesMax = files.settings().dirtyBytesMax();
        this.nextFlushNanos = thread.now().nanosAfterMillis(FLUSH_INTERVAL_MILLIS);
    }

    /// Records that rows of about this size are going to change.
    void addChangedBytes(long bytes) {
        dirtyBytes += bytes;
    }

    /// Records that a record of this size is being appended to the log. Its bytes also count as changed rows.
    void addLoggedBytes(long bytes) {
        addChangedBytes(bytes);
        loggedBytes += bytes;
        replayedBytes += bytes;
    }

    /// Returns whether changes arrive faster than the disk can write them, so that the shard must wait.
    boolean isFull() {
        return isRunning && dirtyBytes > 2 * dirtyBytesMax;
    }

    /// Begins a checkpoint if enough has been logged or changed since the last one.
    void beginIfLarge() {
        long groups = owner.hosted().size();
        if (loggedBytes > Math.clamp(groups * LOGGED_BYTES_PER_GROUP, LOGGED_BYTES_MIN, LOGGED_BYTES_MAX)) {
            loggedBytes = 0;
            begin();
        } else if (dirtyBytes > dirtyBytesMax) {
            begin();
        }
    }

    /// Begins a checkpoint if one is needed and possible.
    void begin() {
        // Wait for the next call if some changes are not in the log yet, unless the log needs this checkpoint to free
        // space.
        boolean isEarly = batch.hasRecord() && log.hasSpace();
        if (isRunning || isEarly || !files.uses(stored)) {
            return;
        }
        List<GroupHost> included =
                owner.hosted().stream().filter(GroupHost::needsCheckpoint).toList();
        boolean hasChanges = !included.isEmpty() || files.decisions().needsCheckpoint();
        if (!hasChanges && !isUnflushed) {
            return;
        }
        FreeSpace freeSpace = files.currentFreeSpace();
        // When disk space is low, the log must reuse its files instead of growing.
        boolean isFlushDue = included.stream().anyMatch(host -> host.group().needsFlush())
                || thread.now().hasReached(nextFlushNanos)
                || replayedBytes > 2 * dirtyBytesMax
                || freeSpace != FreeSpace.ENOUGH
                || log.spaceError() != null;
        // A flush that runs out of disk space would stop the node.
        if (freeSpace != FreeSpace.NONE && (hasChanges || isFlushDue)) {
            write(included, isFlushDue);
        }
    }

    private void write(List<GroupHost> included, boolean isFlushDue) {
        isRunning = true;
        long bytes = dirtyBytes;
        long lastRecord = log.lastRecord();
        List<StoredRows.Changes> changes = new ArrayList<>();
        included.forEach(host -> changes.add(host.beginCheckpoint()));
        if (files.decisions().needsCheckpoint()) {
            changes.add(new StoredRows.Changes(
                    HostedCoordinator.DECISIONS, Map.of(), files.decisions().beginCheckpoint()::accept));
        }
        background.execute(() -> {
            try {
                stored.write(changes, lastRecord);
                boolean startsFlush = isFlushDue || stored.isFlushDue();
                // A second full write buffer waits for the flush of the first one. This limits the memory of the
                // buffers.
                if (isFlushDue || (startsFlush && stored.isFlushing())) {
                    stored.flush();
                } else if (startsFlush) {
                    // Flush without waiting, so that checkpoints continue. Rows that waited for the flush would move
                    // to the old generation of the heap.
                    stored.beginFlush();
                }
                boolean isFlushing = stored.isFlushing();
                finishOnShardThread(() -> onWritten(included, bytes, lastRecord, startsFlush, isFlushing));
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

    /// Completes a checkpoint whose rows have been written, and releases the log if a flush has ended.
    ///
    /// @param lastRecord the last log record at the time when the checkpoint began
    /// @param startsFlush whether a flush has begun that includes this checkpoint
    /// @param isFlushing whether that flush, or an earlier one, is still running
    private void onWritten(
            List<GroupHost> included, long bytes, long lastRecord, boolean startsFlush, boolean isFlushing) {
        isUnflushed = !startsFlush || isFlushing;
        Invariant.check(bytes <= dirtyBytes, "a checkpoint cannot write more than has changed");
        dirtyBytes -= bytes;
        included.forEach(GroupHost::endCheckpoint);
        if (startsFlush) {
            flush = new Flush(firstNeeded(lastRecord), replayedBytes - dirtyBytes);
        }
        boolean mustWaitForFlush = isFlushing && files.settings().safeguards().has(Safeguard.RELEASE_AFTER_FLUSH);
        if (flush != null && !mustWaitForFlush) {
            nextFlushNanos = thread.now().nanosAfterMillis(FLUSH_INTERVAL_MILLIS);
            replayedBytes -= flush.replayedBytes();
            log.release(flush.firstNeededRecord());
            flush = null;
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
