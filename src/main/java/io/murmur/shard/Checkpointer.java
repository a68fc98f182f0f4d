package io.murmur.shard;

import io.murmur.log.Log;
import io.murmur.machine.Safeguard;
import io.murmur.storage.Room;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Writes changed rows to RocksDB in the background, each group's together with the state of its protocol. When a flush
/// has brought them to the disk, it releases the log records before them. For the thread of the shard.
final class Checkpointer {

    /// Rows are flushed after this time, however few they are, since a start replays the log behind them.
    private static final int FLUSH_MILLIS = 60_000;

    /// A checkpoint begins after this much of the log for each group, within the limits below. Rows that stay in
    /// memory for longer are copied by every garbage collection, but each checkpoint also writes the state of its
    /// groups.
    private static final long LOGGED_BYTES_PER_GROUP = 4 << 10;

    private static final long LOGGED_BYTES_MIN = 128 << 10;
    private static final long LOGGED_BYTES_MAX = 1 << 20;

    /// What a flush that has begun will make unnecessary.
    ///
    /// @param needed the first record of the log that is still needed afterwards
    /// @param replayedBytes how much less a start will replay
    private record Flush(long needed, long replayedBytes) {}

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

    /// About how much has changed in memory only.
    private long dirtyBytes;

    private long loggedBytes;
    /// How much of the log a start would read into memory. A few rows that change all the time never fill a buffer.
    private long replayedBytes;
    private long flushNanos;

    /// The last record of the log at the previous flush.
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
        this.flushNanos = thread.now().nanosAfterMillis(FLUSH_MILLIS);
    }

    /// Rows of about this size are about to change.
    void noteChanged(long bytes) {
        dirtyBytes += bytes;
    }

    /// The same for a record of the log.
    void noteLogged(long bytes) {
        noteChanged(bytes);
        loggedBytes += bytes;
        replayedBytes += bytes;
    }

    /// Whether changes arrive faster than the disk takes them, so that the shard must wait.
    boolean isFull() {
        return isRunning && dirtyBytes > 2 * dirtyBytesMax;
    }

    void beginIfMuch() {
        long groups = owner.hosted().size();
        if (loggedBytes > Math.clamp(groups * LOGGED_BYTES_PER_GROUP, LOGGED_BYTES_MIN, LOGGED_BYTES_MAX)) {
            loggedBytes = 0;
            begin();
        } else if (dirtyBytes > dirtyBytesMax) {
            begin();
        }
    }

    /// Begins a checkpoint, if one is needed and possible.
    void begin() {
        // Changes that are not in the log yet wait for the next call, unless the log needs this one to get room.
        boolean isEarly = batch.hasRecord() && log.hasRoom();
        if (isRunning || isEarly || !files.uses(stored)) {
            return;
        }
        List<GroupHost> some =
                owner.hosted().stream().filter(GroupHost::needsCheckpoint).toList();
        boolean hasChanges = !some.isEmpty() || files.decisions().needsCheckpoint();
        if (!hasChanges && !isUnflushed) {
            return;
        }
        Room room = files.room();
        // When room is short, the log must reuse its files instead of growing.
        boolean isFlushDue = some.stream().anyMatch(one -> one.group().needsFlush())
                || thread.now().hasReached(flushNanos)
                || replayedBytes > 2 * dirtyBytesMax
                || room != Room.ENOUGH
                || log.shortage() != null;
        // A flush that runs out of room would stop the node.
        if (room != Room.NONE && (hasChanges || isFlushDue)) {
            write(some, isFlushDue);
        }
    }

    private void write(List<GroupHost> some, boolean isFlushDue) {
        isRunning = true;
        long bytes = dirtyBytes;
        long last = log.last();
        List<StoredRows.Changes> changes = new ArrayList<>();
        some.forEach(one -> changes.add(one.beginCheckpoint()));
        if (files.decisions().needsCheckpoint()) {
            changes.add(new StoredRows.Changes(
                    HostedCoordinator.DECISIONS, Map.of(), files.decisions().beginCheckpoint()::accept));
        }
        background.execute(() -> {
            try {
                stored.write(changes, last);
                boolean flushes = isFlushDue || stored.isFull();
                // A second full buffer waits for the first, which limits their memory.
                if (isFlushDue || (flushes && stored.isFlushing())) {
                    stored.flush();
                } else if (flushes) {
                    // Checkpoints continue meanwhile. Rows that waited for the flush would grow old in the heap.
                    stored.beginFlush();
                }
                boolean isFlushing = stored.isFlushing();
                end(() -> written(some, bytes, last, flushes, isFlushing));
            } catch (IOException failed) {
                end(() -> thread.interrupted(String.valueOf(failed.getMessage()), failed));
            }
        });
    }

    private void end(Runnable then) {
        thread.runLater(() -> {
            isRunning = false;
            if (files.uses(stored)) {
                then.run();
            }
        });
    }

    /// @param last the last record of the log when the checkpoint began
    /// @param flushes whether a flush has begun that includes this checkpoint
    /// @param isFlushing whether that flush, or an earlier one, has not ended
    private void written(List<GroupHost> some, long bytes, long last, boolean flushes, boolean isFlushing) {
        isUnflushed = !flushes || isFlushing;
        dirtyBytes -= bytes;
        some.forEach(GroupHost::endCheckpoint);
        if (flushes) {
            flush = new Flush(firstNeeded(last), replayedBytes - dirtyBytes);
        }
        boolean waits = isFlushing && files.settings().safeguards().has(Safeguard.RELEASE_AFTER_FLUSH);
        if (flush != null && !waits) {
            flushNanos = thread.now().nanosAfterMillis(FLUSH_MILLIS);
            replayedBytes -= flush.replayedBytes();
            log.release(flush.needed());
            flush = null;
        }
    }

    /// The first record that a group still needs when the checkpoint at `last` is on the disk.
    ///
    /// A group without a leader or a majority cannot commit its last entries. It would keep the log of all other
    /// groups for as long, so its entries are written again at the end of the log.
    private long firstNeeded(long last) {
        long needed = last + 1;
        long stale = Math.min(flushedRecord + 1, log.firstOfSegment());
        boolean rewrites = files.settings().safeguards().has(Safeguard.RELEASE_IDLE_LOG);
        for (GroupHost one : owner.hosted()) {
            long first = one.group().neededFrom(last);
            needed = Math.min(needed, first);
            if (first < stale && rewrites && files.mayWrite()) {
                one.touch().rewrite(log.recordBytesMax() / 2);
            }
        }
        flushedRecord = last;
        return needed;
    }
}
