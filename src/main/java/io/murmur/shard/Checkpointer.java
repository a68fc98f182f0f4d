package io.murmur.shard;

import io.murmur.log.Log;
import io.murmur.storage.Room;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Writes what has changed to RocksDB, in the background. When that has brought it to the disk, the log forgets it.
/// For the thread of the shard.
final class Checkpointer {

    /// After which changed rows are brought to the disk, however few they are: a start replays the log behind them.
    private static final int FLUSH_MILLIS = 60_000;

    private final Shard shard;
    private final StoredRows stored;
    private final Log log;
    private final Collection<HostedRaftGroup> partitions;
    private final long bytesMax;
    private final Executor background;
    private boolean isCheckpointing;
    private boolean isUnflushed;
    /// About how much has changed that is in no rows on disk, and so in memory.
    private long bytes;
    private long flushNanos;
    /// The last record of the log at the previous flush.
    private long flushedRecord;

    /// @param bytesMax with so much the changes are written at once; with twice as much nothing more is taken
    Checkpointer(
            Shard shard,
            StoredRows stored,
            Log log,
            Collection<HostedRaftGroup> partitions,
            long bytesMax,
            Executor background) {
        this.shard = shard;
        this.stored = stored;
        this.log = log;
        this.partitions = partitions;
        this.bytesMax = bytesMax;
        this.background = background;
        this.flushNanos = shard.now().nanosAfterMillis(FLUSH_MILLIS);
    }

    /// Rows of about this length are about to change.
    void add(long changed) {
        bytes += changed;
    }

    /// Whether changes arrive faster than the disk takes them, and the memory has an end.
    boolean isFull() {
        return isCheckpointing && bytes > 2 * bytesMax;
    }

    void settleIfMuch() {
        if (bytes > bytesMax) {
            settle();
        }
    }

    void settle() {
        List<HostedRaftGroup> some =
                partitions.stream().filter(HostedRaftGroup::needsCheckpoint).toList();
        // What is not in the log yet has its time with the next call, unless the log waits for this one to have room.
        boolean isEarly = !shard.isRecordEmpty() && log.hasRoom();
        if (isCheckpointing || isEarly || !shard.uses(stored) || (some.isEmpty() && !isUnflushed)) {
            return;
        }
        Room room = shard.room();
        // Where room is short, the log must use its files again instead of growing.
        boolean isFlushDue = some.stream().anyMatch(HostedRaftGroup::hasSnapshot)
                || shard.now().hasReached(flushNanos)
                || room != Room.ENOUGH
                || log.shortage() != null;
        // A flush that runs out of room would end the node.
        if (room == Room.NONE || (some.isEmpty() && !isFlushDue)) {
            return;
        }
        isCheckpointing = true;
        long writtenBytes = bytes;
        long last = log.last();

        List<StoredRows.Changes> changes = new ArrayList<>();
        some.forEach(one -> changes.add(one.beginCheckpoint()));
        background.execute(() -> {
            boolean isFlushed;
            IOException failure = null;
            try {
                stored.write(changes, last);
                isFlushed = isFlushDue || stored.isFull();
                if (isFlushed) {
                    stored.flush();
                }
            } catch (IOException failed) {
                isFlushed = false;
                failure = failed;
            }
            Settled done = new Settled(some, last, writtenBytes, isFlushed, failure);
            shard.runLater(() -> settled(done));
        });
    }

    /// @param last the last record of the log before
    /// @param bytes how much of the log they have replaced in memory
    private record Settled(
            List<HostedRaftGroup> partitions,
            long last,
            long bytes,
            boolean isFlushed,
            @Nullable IOException failure) {}

    private void settled(Settled done) {
        isCheckpointing = false;
        if (!shard.uses(stored)) {
            return;
        }
        if (done.failure() != null) {
            shard.interrupted(String.valueOf(done.failure().getMessage()), done.failure());
            return;
        }
        isUnflushed = !done.isFlushed();
        bytes -= done.bytes();
        done.partitions().forEach(one -> shard.touch(one).endCheckpoint());
        if (done.isFlushed()) {
            flushNanos = shard.now().nanosAfterMillis(FLUSH_MILLIS);
            release(done.last());
        }
    }

    /// Releases the records up to `last`, except those with entries that are in no checkpoint.
    ///
    /// A group that has no leader or no majority cannot settle its last entries. It would keep the log of all other
    /// groups for as long, so its entries are moved to the end of the log.
    private void release(long last) {
        long needed = last + 1;
        long stale = Math.min(flushedRecord + 1, log.firstOfSegment());
        for (HostedRaftGroup one : partitions) {
            long first = one.neededFrom(last);
            needed = Math.min(needed, first);
            if (first < stale && shard.mayRepeatEntries()) {
                shard.touch(one).repeatEntries(log.last() + 1, log.recordBytesMax() / 2);
            }
        }
        flushedRecord = last;
        log.release(needed);
    }
}
