package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The keys of element rows, and the rules by which a head deletes their events.
public final class ElementRows {
    private static final int DIGEST_BYTES = 32;

    private ElementRows() {}

    /// Returns the key of an element's row. A long name is replaced by its SHA-256 digest.
    public static Key keyOf(Key owner, Value name) {
        try {
            return owner.elementRow(
                    name.length() < DIGEST_BYTES
                            ? name.bytes()
                            : MessageDigest.getInstance("SHA-256").digest(name.bytes()));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }

    /// Returns the name of a row's element, or null if the row holds only a removal.
    public static @Nullable Value nameIn(StoredObject row) {
        for (Sibling sibling : row.siblings()) {
            if (sibling.elementName() != null) {
                return sibling.elementName();
            }
        }
        return null;
    }

    /// Returns whether a row has a value of which `head` does not know yet.
    public static boolean isAheadOf(StoredObject head, StoredObject row) {
        return row.siblings().stream()
                .anyMatch(sibling ->
                        sibling.elementName() != null && !head.context().covers(sibling.dot()));
    }

    /// Returns whether a received row contains a client's removal that `head` does not cover yet. Without the newer
    /// head, the replica could not tell whether other rows of that write are missing.
    public static boolean bringsRemovalAheadOf(StoredObject head, StoredObject current, StoredObject row) {
        return head.hasRows()
                && row.siblings().stream()
                        .filter(event -> event.isRemoval() && !event.isCorrection())
                        .anyMatch(event -> !head.context().covers(event.dot())
                                && !current.context().covers(event.dot()));
    }

    /// Returns a row without the values that `head` has deleted. Each replica does this by itself, without an
    /// event.
    ///
    /// The row is dropped if the head has deleted its whole history. Otherwise it stays until it is purged like a
    /// key, because it supersedes events that the delete has not seen.
    ///
    /// The row also stays if it holds *deleted sums*. A deleted sum is the sum that a count (`RunningTotal`) had
    /// when it was deleted. It is kept because the writer may have continued that count concurrently.
    public static StoredObject withoutDeleted(StoredObject head, StoredObject row, Safeguards safeguards) {
        Predicate<Sibling> isKept = event ->
                event.dot().counter() > RowSpan.deletedUpTo(head, event.dot().actor());
        List<Sibling> kept = new ArrayList<>(row.siblings().size());
        Totals totals = row.superseded();
        for (Sibling sibling : row.siblings()) {
            Dot dot = sibling.dot();
            if (sibling.elementName() == null || isKept.test(sibling) || timesValueIn(row, sibling, isKept)) {
                kept.add(sibling);
            } else if (sibling.part() instanceof RunningTotal count && safeguards.has(Safeguard.KEEP_DELETED_SUMS)) {
                totals = totals.with(new Totals.Entry(dot, count.total(), count.fraction()));
            }
        }
        if (kept.size() == row.siblings().size()) {
            return row;
        }
        return kept.isEmpty() && totals.isEmpty() && deletedIn(head).dominates(row.context())
                ? StoredObject.ABSENT
                : StoredObject.of(row.context(), kept, totals);
    }

    /// Returns whether an event sets the expiry time of one of the selected values. Such an event must outlive the
    /// span of its own writer, because a renewal of the key may have kept only the span of the value's writer.
    static boolean timesValueIn(StoredObject row, Sibling event, Predicate<Sibling> selector) {
        return event.part() instanceof FieldLifetime lifetime
                && row.siblings().stream()
                        .anyMatch(value ->
                                value.isValue() && lifetime.appliesTo().covers(value.dot()) && selector.test(value));
    }

    /// Returns the events of rows that `head` has deleted.
    static VersionVector deletedIn(StoredObject head) {
        VersionVector deleted = VersionVector.EMPTY;
        for (int i = 0; i < head.context().size(); i++) {
            ActorId writer = head.context().actorAt(i);
            deleted = deleted.raisedTo(writer, RowSpan.deletedUpTo(head, writer));
        }
        return deleted;
    }

    /// Returns whether `merged` knows of deleted increments that a count in `received` still includes.
    public static boolean correctsCount(StoredObject merged, StoredObject received) {
        for (Totals.Entry deleted : merged.superseded().entries()) {
            if (!received.superseded().entries().contains(deleted)
                    && merged.siblings().stream()
                            .anyMatch(count -> count.includes(deleted.dot()) && received.holds(count.dot()))) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether an event is a *cut* count: one that began before a delete, and that its writer continued
    /// concurrently with that delete.
    static boolean isCut(StoredObject head, Sibling event) {
        if (!(event.part() instanceof RunningTotal count)) {
            return false;
        }
        long deleted = RowSpan.deletedUpTo(head, event.dot().actor());
        return count.since() <= deleted && deleted < event.dot().counter();
    }

    /// Returns whether a row has a [cut][#isCut] count, but lacks the sum that the count had at the delete.
    /// Fetching missing events may not bring that sum, because the replica that has it has stored it without an
    /// event.
    public static boolean lacksDeletedSum(StoredObject head, StoredObject row) {
        return row.siblings().stream().anyMatch(count -> lacksDeletedSum(head, row, count));
    }

    static boolean lacksDeletedSum(StoredObject head, StoredObject row, Sibling count) {
        return isCut(head, count)
                && row.superseded().entries().stream().noneMatch(sum -> count.includes(sum.dot()))
                && row.superseded().ofElements().entries().stream().noneMatch(sum -> count.includes(sum.event()));
    }
}
