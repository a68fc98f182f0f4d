package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.Dot;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides whether a row has the right sum for a [cut][ElementRows#isCut] count, and not only some earlier one.
///
/// A sum names the increment that made it, and not the delete. It may stem from an earlier delete, from an `HSET`, or
/// from a replica that had missed increments. So a replica that knows the row as it was at the delete *confirms* the
/// sum. It records the superseded [RowSpan] in the row, as the head does.
public final class ConfirmedSums {
    private ConfirmedSums() {}

    /// Returns whether a row has a cut count whose deleted sum is missing, or may be outdated.
    public static boolean areLackingIn(StoredObject head, StoredObject row) {
        return row.siblings().stream().anyMatch(count -> isUnconfirmed(head, row, count));
    }

    /// Returns the ends of the deletes for which a replica can confirm a sum in `row`.
    ///
    /// @param isKnown selects the counts whose sum at the delete this replica has stored
    public static List<Dot> confirmable(StoredObject head, StoredObject row, Predicate<Sibling> isKnown) {
        return row.siblings().stream()
                .filter(count -> isUnconfirmed(head, row, count)
                        && !ElementRows.lacksDeletedSum(head, row, count)
                        && isKnown.test(count))
                .map(count -> endOfDelete(head, count))
                .toList();
    }

    /// Returns the last event of the count's writer that `head` has deleted.
    public static Dot endOfDelete(StoredObject head, Sibling count) {
        return new Dot(
                count.dot().actor(), RowSpan.deletedUpTo(head, count.dot().actor()));
    }

    /// Returns `marked`, which is `before` with the new event `by`, with the sums confirmed up to `ends`.
    public static StoredObject confirm(StoredObject before, StoredObject marked, List<Dot> ends, Dot by) {
        // A writer's event drops the records of its own spans, so those of running counts are added again.
        List<ElementTotals.Entry> records = Stream.concat(
                        before.superseded().ofElements().entries().stream()
                                .filter(entry -> entry.event().actor().equals(by.actor())
                                        && marked.siblings().stream().anyMatch(count -> count.includes(entry.event()))),
                        ends.stream().map(end -> RowSpan.supersededUpTo(end, by)))
                .toList();
        Totals totals = marked.superseded();
        return StoredObject.of(
                marked.context(),
                marked.siblings(),
                new Totals(totals.entries(), totals.ofElements().withLiveIncrements(records)));
    }

    private static boolean isUnconfirmed(StoredObject head, StoredObject row, Sibling count) {
        if (!ElementRows.isCut(head, count)) {
            return false;
        }
        long deleted = RowSpan.deletedUpTo(head, count.dot().actor());
        Totals totals = row.superseded();
        return Stream.concat(
                        totals.entries().stream().map(Totals.Entry::dot),
                        totals.ofElements().entries().stream().map(ElementTotals.Entry::event))
                .noneMatch(event -> count.includes(event) && event.counter() >= deleted);
    }
}
