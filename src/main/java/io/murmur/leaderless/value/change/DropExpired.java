package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Removes the expired values of a key that lives on, and the deadlines that have ended them. A key without live
/// values is purged instead.
///
/// The replica must have merged every renewal that was acknowledged until some time after `upToMillis`.
///
/// @param upToMillis the time up to which values must have expired
/// @param linkedContext the events of the key that the linked regions had by then. The write is refused without them
public record DropExpired(long upToMillis, VersionVector linkedContext) implements Mutation.Recorded {

    /// Up to this many expired sums are left in place, because they take little space and removing them takes work.
    /// Each window of a rate limiter leaves one.
    private static final int SUMS_MAX = 3;

    /// Creates a write that needs no events of other regions.
    public DropExpired(long upToMillis) {
        this(upToMillis, VersionVector.EMPTY);
    }

    /// Returns whether an object has expired values that should be removed.
    public static boolean isDue(StoredObject object, long wallMillis) {
        if (!object.holdsExpiredAt(wallMillis) || !object.isAliveAt(wallMillis)) {
            return false;
        }
        int sums = 0;
        for (Sibling sibling : object.siblings()) {
            if (hasExpired(sibling, object, wallMillis) && (sibling.keyTotal() == null || ++sums > SUMS_MAX)) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether a sibling is an expired value. A span counts only if it has expired with the key. If only
    /// its fields have expired, it ends with its collection, and ending that needs all rows.
    private static boolean hasExpired(Sibling value, StoredObject object, long wallMillis) {
        return value.isValue()
                && (value.part() instanceof RowSpan ? object.keyExpiryTimeOf(value) : object.expiryTimeOf(value))
                        <= wallMillis;
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return current.holdsExpiredAt(upToMillis)
                        && current.isAliveAt(terms.wallMillis())
                        && current.context().dominates(linkedContext)
                ? null
                : Refusal.NO_SUCH_KEY;
    }

    @Override
    public boolean isRemoval() {
        return true;
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        Predicate<Sibling> hasExpired = value -> hasExpired(value, current, upToMillis);
        SortedSet<Value> keptFields = new TreeSet<>();
        boolean keepsRows = false;
        for (Sibling sibling : current.siblings()) {
            Value name = sibling.elementName();
            if (sibling.isValue() && !hasExpired.test(sibling)) {
                keepsRows |= sibling.part() instanceof RowSpan;
                if (name != null) {
                    keptFields.add(name);
                }
            }
        }
        Predicate<Sibling> values = hasExpired
                .or(current.lostToLastWriter(terms.conflict()))
                .or(sibling -> sibling.isRemoval()
                        || (sibling.part() instanceof FieldLifetime lifetime
                                && !keptFields.contains(lifetime.field())));
        List<Sibling> marker = List.of(events.asMarker(terms));
        StoredObject after = Addition.supersede(
                current, values.or(event -> event.isExpiry() && event.storedExpiryTime() <= upToMillis), marker, terms);
        // A deadline that has passed may still be needed. It may have kept a value alive until a concurrent
        // deadline was issued. It may also hide the rows of a writer that has added more rows without knowing of
        // the deadline.
        if (keepsRows || changesTimes(current, after)) {
            after = Addition.supersede(current, values, marker, terms);
        }
        // The time of a plain value is a deadline too, even if that value has expired or lost.
        return changesTimes(current, after)
                ? Addition.supersede(current, values.and(value -> !value.isPlainValue()), marker, terms)
                : after;
    }

    private static boolean changesTimes(StoredObject before, StoredObject after) {
        return after.siblings().stream()
                .anyMatch(value -> value.isValue() && after.keyExpiryTimeOf(value) != before.keyExpiryTimeOf(value));
    }
}
