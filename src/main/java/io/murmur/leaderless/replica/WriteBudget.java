package io.murmur.leaderless.replica;

import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.replica.message.ExtendedTime;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Measures what one command does to the rows of large collections, while its [WriteDraft] is still private. Mutable.
///
/// - Beyond [#ROWS_MAX] or [#BYTES_MAX], the command is refused. Its rows are in memory together.
/// - Beyond [#QUICK_ROWS_MAX] or [#QUICK_BYTES_MAX], it may outlast its timeout. So it is stopped before that work,
///   and runs again with an [ExtendedTime].
final class WriteBudget {
    static final int ROWS_MAX = CommandRunner.ELEMENTS_MAX;

    /// The limit on the rows that are read, and also on those that are written. One row may have any size.
    private static final long BYTES_MAX = CommandRunner.BYTES_MAX;

    private static final int QUICK_ROWS_MAX = ExtendedTime.QUICK_ROWS_MAX;
    private static final long QUICK_BYTES_MAX = ExtendedTime.QUICK_BYTES_MAX;

    /// The number of bytes of a row's key that do not count towards the byte limit, because [#ROWS_MAX] already
    /// accounts for them.
    private static final int FREE_KEY_BYTES = 160;

    /// The command is beyond the limits.
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLarge() {
            super("a command needs too many rows", null, false, false);
        }
    }

    /// The command must run again with more time.
    static final class NeedsTime extends RuntimeException {
        private static final long serialVersionUID = 1;

        NeedsTime() {
            super("a command needs more time", null, false, false);
        }
    }

    private final boolean hasTime;
    private boolean isStopped;
    private int rowsMax = ROWS_MAX;
    private long bytesMax = BYTES_MAX;
    private long namedElements;
    private long namedBytes;
    private long loadedBytes;
    private int changedRows;
    private long writtenBytes;

    /// @param hasTime false if the coordinator can still extend the timeout
    WriteBudget(boolean hasTime) {
        this.hasTime = hasTime;
    }

    /// Returns whether large work may begin. If not, the caller must stop.
    boolean claimTime() {
        isStopped = !hasTime;
        return hasTime;
    }

    /// Throws if [#claimTime] has stopped the command.
    void checkNotStopped() {
        if (isStopped) {
            throw new NeedsTime();
        }
    }

    /// Admits a change of rows, before any of them is read.
    void admit(@Nullable Mutation write) {
        if (write instanceof ElementRule change) {
            admitReads(change);
            namedElements += change.names().size();
            namedBytes += write.addedBytes();
        } else if (write instanceof WriteContent content
                && WriteContent.elementsOf(content.content()) instanceof Content.Elements(_, var entries)) {
            // A copy or a restore has its own limits, because it must be able to write any key that exists.
            long bytes = write.addedBytes();
            rowsMax = Math.max(rowsMax, entries.size());
            bytesMax = Math.max(bytesMax, bytes);
            namedElements += entries.size();
            namedBytes += bytes;
        }
        stopIf(namedElements > QUICK_ROWS_MAX || namedBytes > QUICK_BYTES_MAX);
    }

    /// Admits reading the rows of a change.
    void admitReads(ElementRule change) {
        int elements = change.names().size();
        refuseIf(elements > ROWS_MAX);
        stopIf(elements > QUICK_ROWS_MAX);
    }

    /// Counts a row that was read from the table. The last one may exceed the limit.
    void onLoaded(Key key, StoredObject row) {
        refuseIf(loadedBytes > bytesMax);
        loadedBytes += CommandRunner.countedBytes(row.valueBytes())
                + RowDelta.KEY_COPIES * Math.max(0, key.length() - FREE_KEY_BYTES);

        stopIf(loadedBytes > QUICK_BYTES_MAX);
    }

    /// Counts the change of a row.
    ///
    /// @param stored the row before the command
    /// @param earlier what this command has written to the row so far, or null
    void onChanged(StoredObject stored, @Nullable StoredObject earlier, StoredObject row) {
        changedRows += earlier == null ? 1 : 0;
        writtenBytes += bytesAddedTo(stored, row) - (earlier == null ? 0 : bytesAddedTo(stored, earlier));
        refuseIf(changedRows > rowsMax || (changedRows > 1 && writtenBytes > bytesMax));
    }

    private static long bytesAddedTo(StoredObject stored, StoredObject row) {
        long bytes = 0;
        for (Sibling event : row.siblings()) {
            bytes += stored.holds(event.dot()) ? 0 : CommandRunner.countedBytes(event.length());
        }
        return bytes;
    }

    private static void refuseIf(boolean isTooLarge) {
        if (isTooLarge) {
            throw new TooLarge();
        }
    }

    private void stopIf(boolean isLarge) {
        if (isLarge && !hasTime) {
            throw new NeedsTime();
        }
    }
}
