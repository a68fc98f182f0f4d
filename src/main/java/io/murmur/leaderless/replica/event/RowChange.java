package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A change of a key's rows, described by the old and the new object.
///
/// The change also updates the *dot index*, which has a row for each sibling of each object. When a sibling is
/// superseded, its row in the dot index is deleted. A replica that later asks for that dot learns that it was
/// superseded, and asks for the dot that superseded it.
///
/// @param staleDots further dots to delete from the dot index, because the index did not match `before`
/// @param provenance how the change reached this replica, or null if that is not recorded
public record RowChange(
        int partition,
        Key key,
        StoredObject before,
        StoredObject after,
        List<Dot> staleDots,
        @Nullable Provenance provenance) {

    public RowChange {
        staleDots = List.copyOf(staleDots);
    }

    /// Creates the change of a key whose rows are consistent.
    public RowChange(int partition, Key key, StoredObject before, StoredObject after) {
        this(partition, key, before, after, List.of(), null);
    }

    /// Returns a copy of this change that records how and when it arrived.
    public RowChange withProvenance(Provenance.Source source, Now now) {
        return new RowChange(partition, key, before, after, staleDots, new Provenance(source, now.ownMillis()));
    }

    /// Returns one change with the effect of this change and of `next`, which starts from its result. Only the first
    /// change of a batch can have stale dots, because it makes the rows consistent.
    public RowChange followedBy(RowChange next) {
        return new RowChange(partition, key, before, next.after, staleDots, next.provenance);
    }

    /// Returns the dots to delete from the dot index.
    public List<Dot> removedDots() {
        List<Dot> removed = missingFrom(before, after);
        for (int i = 0; i < staleDots.size(); i++) {
            if (!after.holds(staleDots.get(i))) {
                removed.add(staleDots.get(i));
            }
        }
        return removed;
    }

    /// Returns the dots to add to the dot index, which has none of them yet.
    public List<Dot> addedDots() {
        List<Dot> added = missingFrom(after, before);
        if (!staleDots.isEmpty()) {
            added.removeAll(staleDots);
        }
        return added;
    }

    /// Returns the change of the number of keys with a visible value.
    public CountChange count() {
        return CountChange.of(key, before.isAlive(), after.isAlive());
    }

    /// Returns the dots of the siblings that `object` has and `other` does not have.
    @SuppressWarnings("ReferenceEquality")
    public static List<Dot> missingFrom(StoredObject object, StoredObject other) {
        List<Dot> dots = new ArrayList<>(1);
        List<Sibling> others = other.siblings();
        int index = 0;
        // Both lists are sorted by dot.
        for (int i = 0; i < object.siblings().size(); i++) {
            Sibling sibling = object.siblings().get(i);
            // A change shares most siblings with the object before it.
            int order = index < others.size() && others.get(index) == sibling ? 0 : -1;
            index += order == 0 ? 1 : 0;
            while (order < 0 && index < others.size()) {
                order = others.get(index).dot().compareTo(sibling.dot());
                index += order <= 0 ? 1 : 0;
            }
            if (order != 0) {
                dots.add(sibling.dot());
            }
        }
        return dots;
    }
}
