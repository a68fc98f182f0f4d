package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the sums of counts as `RENAME` or `MOVE` has read them, even after later increments have replaced them in
/// their rows. The command needs these sums when it deletes its source key. It cannot carry them itself, because a
/// collection may have a million elements. Mutable.
///
/// At most one sum is kept per count and command. The sums are freed with their count.
final class HeldSums {
    /// The maximum number of sums kept per count. Only failed commands leave several, and their sums are not needed
    /// again.
    private static final int SUMS_PER_COUNT_MAX = 4;

    private final LocalRows rows;

    /// The events that `RENAME` and `MOVE` commands have read.
    private VersionVector held = VersionVector.EMPTY;

    HeldSums(LocalRows rows) {
        this.rows = rows;
    }

    void hold(VersionVector read) {
        held = held.merge(read);
    }

    boolean holds(VersionVector read) {
        return held.dominates(read);
    }

    void onRowChanged(StoredObject before, StoredObject after) {
        for (Sibling old : before.siblings()) {
            if (!(old.part() instanceof RunningTotal count)
                    || count.since() > held.counterOf(old.dot().actor())
                    || after.holds(old.dot())) {
                continue;
            }
            if (after.siblings().stream().noneMatch(next -> next.includes(old.dot()))) {
                rows.delete(keyOf(old));
            } else if (held.covers(old.dot())) {
                List<Totals.Entry> sums = sumsOf(old);
                sums.addFirst(new Totals.Entry(old.dot(), count.total(), count.fraction()));
                BytesWriter out = new BytesWriter(64);
                sums.stream()
                        .limit(SUMS_PER_COUNT_MAX)
                        .forEach(sum -> Totals.EMPTY.with(sum).writeTo(out));
                rows.putChecked(keyOf(old), out);
            }
        }
    }

    /// Returns the last sum that a count had up to its writer's event `counter`, or null if none was kept.
    Totals.@Nullable Entry sumOf(Sibling count, long counter) {
        return sumsOf(count).stream()
                .filter(sum -> sum.dot().counter() <= counter)
                .findFirst()
                .orElse(null);
    }

    /// Returns `row` with a deleted sum added for each count that a delete in `head` has cut, if that sum was kept.
    StoredObject addDeleted(StoredObject head, StoredObject row) {
        Totals totals = row.superseded();
        for (Sibling count : row.siblings()) {
            Totals.Entry sum = !held.isEmpty() && ElementRows.isCut(head, count)
                    ? sumOf(count, RowSpan.deletedUpTo(head, count.dot().actor()))
                    : null;
            totals = sum == null ? totals : totals.with(sum);
        }
        return totals.equals(row.superseded()) ? row : StoredObject.of(row.context(), row.siblings(), totals);
    }

    /// Returns whether the kept sum of a cut count is the one that it had at the delete in `head`. Only the sum at the
    /// last read is known to have no unkept successor up to that read.
    boolean hasSumAtDelete(StoredObject head, Sibling count) {
        long read = held.counterOf(count.dot().actor());
        long deleted = RowSpan.deletedUpTo(head, count.dot().actor());
        Totals.Entry sum = deleted <= read && read < count.dot().counter() ? sumOf(count, read) : null;
        return sum != null && sum.dot().counter() <= deleted;
    }

    /// Returns the kept sums of a count, the latest first.
    private List<Totals.Entry> sumsOf(Sibling count) {
        List<Totals.Entry> sums = new ArrayList<>(1);
        try {
            BytesReader in = rows.getChecked(keyOf(count));
            while (in != null && !in.isAtEnd()) {
                sums.addAll(Totals.readFrom(in).entries());
            }
        } catch (RowStore.Damaged _) {
            // Treat a damaged sum as missing, as if only another replica had kept it.
        }
        return sums;
    }

    private byte[] keyOf(Sibling count) {
        BytesWriter key = rows.beginKey(LocalRows.HELD_SUMS);
        count.dot().actor().writeTo(key);
        return key.i64(((RunningTotal) Objects.requireNonNull(count.part())).since())
                .toByteArray();
    }

    boolean isUnused() {
        return held.isEmpty();
    }

    void writeTo(BytesWriter out) {
        held.writeTo(out);
    }

    void readFrom(BytesReader in) {
        held = VersionVector.readFrom(in);
    }
}
