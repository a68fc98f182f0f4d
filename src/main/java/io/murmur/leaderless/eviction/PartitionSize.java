package io.murmur.leaderless.eviction;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Usage;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The size of this node's replica of one partition. Mutable, owned by one [ReplicaSizes].
///
/// A *count* reads the index page by page, while the lane continues to write. If the count has already passed a
/// key, a change of that key is applied to the count's sums. The count finds all other changes in the index. The
/// result of the previous count stays in use until the new count is complete.
final class PartitionSize {

    /// Work is measured in index rows. Reading an object costs `ROWS_PER_OBJECT` rows, and one more row for every
    /// `OBJECT_BYTES_PER_ROW` bytes.
    private static final int ROWS_PER_OBJECT = 16;

    private static final int OBJECT_BYTES_PER_ROW = 1024;

    private static final long UNREADABLE_RETRY_MILLIS = 60_000;

    private record Count(IndexCursor cursor, Tally tally) {}

    private final int partition;
    /// For each namespace, the bit mask of the databases that have changed since they were reported.
    private final int[] unreported;

    private @Nullable Tally counted;
    private @Nullable Count running;
    private boolean needsCount = true;
    private long nextCountNanos;
    private long countedNanos;
    private boolean isReporting;
    private int work;

    PartitionSize(int partition, int namespaces, Now now) {
        this.partition = partition;
        this.unreported = new int[namespaces];
        this.nextCountNanos = now.nanos();
    }

    int partition() {
        return partition;
    }

    /// Returns the current sums, or null before the first count is complete.
    @Nullable
    Tally counted() {
        return counted;
    }

    /// Returns whether a change affects any sum. Replacing a value with one of the same size does not.
    static boolean isChangedBy(RowChange row) {
        StoredObject before = row.before();
        StoredObject after = row.after();
        return before.isKnown() != after.isKnown()
                || IndexRow.expiryOf(before) != IndexRow.expiryOf(after)
                || before.bytesWithRows() != after.bytesWithRows();
    }

    void onChanged(int namespace, RowChange row) {
        if (counted != null) {
            apply(counted, namespace, row);
        }
        if (running != null && running.cursor().hasPassed(row.key())) {
            apply(running.tally(), namespace, row);
        }
        unreported[namespace] |= 1 << row.key().database();
    }

    private static void apply(Tally tally, int namespace, RowChange row) {
        StoredObject before = row.before();
        StoredObject after = row.after();
        if (before.isKnown()) {
            tally.count(namespace, row.key(), IndexRow.expiryOf(before), before.bytesWithRows(), -1);
        }
        if (after.isKnown()) {
            tally.count(namespace, row.key(), IndexRow.expiryOf(after), after.bytesWithRows(), 1);
        }
    }

    /// Starts a new count, because the sums may be wrong.
    void countAgain() {
        needsCount = true;
        running = null;
    }

    /// Starts a new count, unless one is running or has ended in the last `pauseMillis`.
    void countAgainAfter(long pauseMillis, Now now) {
        needsCount |= now.nanosAfterMillis(-pauseMillis) - countedNanos >= 0;
    }

    boolean isCountDue(Now now) {
        return needsCount && now.hasReached(nextCountNanos);
    }

    /// Counts the next page of at most about `rowsMax` rows, and returns the work done as a number of rows.
    int countPage(LaneRows rows, Namespaces namespaces, int rowsMax, Now now) {
        Count count = running != null
                ? running
                : new Count(new IndexCursor(partition), new Tally(unreported.length, now.wallMillis()));
        running = null;
        work = IndexCursor.ROWS_PER_SEEK;
        IndexCursor.PageEnd end = count.cursor().readPage(rows, (key, row) -> {
            // The head of a large collection states the size of its rows.
            if (!key.isElementRow()) {
                count.tally().count(namespaces.indexOf(key), key, row.expiresAt(), valueBytesOf(key, row, rows), 1);
            }
            return ++work < rowsMax;
        });
        switch (end) {
            case MORE_ROWS -> running = count;
            case END_OF_PARTITION -> adopt(count.tally(), now);
            case UNREADABLE -> nextCountNanos = now.nanosAfterMillis(UNREADABLE_RETRY_MILLIS);
        }
        return work;
    }

    /// Returns the size of a key's values. Index rows of earlier releases do not contain it.
    private long valueBytesOf(Key key, IndexRow row, LaneRows rows) {
        if (row.valueBytes() != IndexRow.UNMEASURED || row.expiresAt() == IndexRow.DELETED_AT) {
            return row.valueBytes();
        }
        work += ROWS_PER_OBJECT + row.size() / OBJECT_BYTES_PER_ROW;
        StoredObject object = rows.object(partition, key);
        // The repair of a corrupt object starts a new count.
        return object == null ? row.size() : object.bytesWithRows();
    }

    private void adopt(Tally tally, Now now) {
        for (int namespace = 0; namespace < unreported.length; namespace++) {
            unreported[namespace] |=
                    tally.databasesOf(namespace) | (counted == null ? 0 : counted.databasesOf(namespace));
        }
        counted = tally;
        needsCount = false;
        countedNanos = now.nanos();
    }

    boolean isReporting() {
        return isReporting;
    }

    /// Starts or ends the reports of this replica. They start only after the first count.
    void setReporting(boolean isComplete, List<LaneNamespace> namespaces) {
        Tally tally = counted;
        if (isComplete && !isReporting && tally != null) {
            isReporting = true;
            // Database 0 is always reported, because an empty replica must report too.
            namespaces.forEach(namespace -> unreported[namespace.index()] = tally.databasesOf(namespace.index()) | 1);
        } else if (!isComplete && isReporting) {
            isReporting = false;
            namespaces.forEach(namespace -> namespace.capacity().withdraw(partition));
        }
    }

    /// Reports those databases in a bit mask that have changed.
    void report(int namespace, int databases, NamespaceCapacity capacity) {
        int due = isReporting ? unreported[namespace] & databases : 0;
        unreported[namespace] &= ~due;
        for (; due != 0; due &= due - 1) {
            int database = Integer.numberOfTrailingZeros(due);
            capacity.report(partition, database, usage(namespace, database));
        }
    }

    Usage usage(int namespace, int database) {
        return counted == null ? Usage.NONE : counted.usage(namespace, database);
    }
}
