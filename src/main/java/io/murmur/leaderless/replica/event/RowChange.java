package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The old and the new object of a key.
///
/// The dot index has a row for each sibling of each object. When a sibling is superseded, its row in the dot index is
/// deleted. A replica that later asks for that dot learns that it was superseded, and asks for the dot that superseded
/// it.
///
/// @param left further rows to delete from the dot index, because it did not match `before`
/// @param arrival how the change came here; null if not recorded
public record RowChange(
        int partition,
        Key key,
        StoredObject before,
        StoredObject after,
        List<Dot> left,
        @Nullable Provenance arrival) {

    public RowChange {
        left = List.copyOf(left);
    }

    /// For a key whose rows are consistent.
    public RowChange(int partition, Key key, StoredObject before, StoredObject after) {
        this(partition, key, before, after, List.of(), null);
    }

    /// The same change with its origin.
    public RowChange by(Provenance.Way way, Now now) {
        return new RowChange(partition, key, before, after, left, new Provenance(way, now.ownMillis()));
    }

    /// Dots to delete from the dot index.
    public List<Dot> dotsGone() {
        List<Dot> gone = missingFrom(before, after);
        for (Dot dot : left) {
            if (!after.holds(dot)) {
                gone.add(dot);
            }
        }
        return gone;
    }

    /// Dots to add to the dot index.
    public List<Dot> dotsNew() {
        return missingFrom(after, before);
    }

    /// Change of the number of keys with a visible value.
    public CountChange count() {
        return new CountChange(key.database(), (after.isAlive() ? 1 : 0) - (before.isAlive() ? 1 : 0));
    }

    private static List<Dot> missingFrom(StoredObject holder, StoredObject other) {
        List<Dot> dots = new ArrayList<>(holder.siblings().size());
        for (Sibling sibling : holder.siblings()) {
            if (!other.holds(sibling.dot())) {
                dots.add(sibling.dot());
            }
        }
        return dots;
    }
}
