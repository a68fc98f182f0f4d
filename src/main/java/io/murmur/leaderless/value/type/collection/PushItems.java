package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ListNames;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Pushes values to one end of a list, one after another (`LPUSH`, `RPUSH`).
///
/// The position of the values ([ListNames]) is the timestamp, negated for a push to the left. So concurrent pushes
/// merge in the order of time, and `LTRIM` keeps the newest entries of a feed. If necessary, the position is moved
/// beyond those of all elements that the replica holds. So a push that has seen another is ordered correctly even
/// if the clocks differ.
public record PushItems(boolean isLeft, List<Value> values) implements Mutation.Recorded {

    public PushItems {
        values = List.copyOf(values);
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        int room = terms.rules().elementsMax() - values.size();
        boolean fits = current.siblings().size() <= room
                || CollectionView.namesOf(current, terms.wallMillis()).size() <= room;
        return fits ? null : Refusal.TOO_MANY_ELEMENTS;
    }

    @Override
    public int events() {
        return values.size();
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        long position = isLeft ? -events.hybridTime() : events.hybridTime();
        if (terms.isEnabled(Safeguard.PUSH_BEYOND_KNOWN_ENDS)) {
            position = beyondEnd(current, position);
        }
        List<PutElements.Entry> entries = new ArrayList<>(values.size());
        for (Value value : values) {
            Dot dot = events.dots().get(entries.size());
            entries.add(new PutElements.Entry(ListNames.ofPush(position, dot, isLeft), value));
        }
        return new PutElements(KeyType.LIST, entries).applyTo(current, events, terms);
    }

    private long beyondEnd(StoredObject current, long wanted) {
        long position = wanted;
        for (Sibling sibling : current.siblings()) {
            if (sibling.part() instanceof Element(var type, var name) && type == KeyType.LIST && name != null) {
                long taken = ListNames.positionOf(name);
                position = isLeft ? Math.min(position, taken - 1) : Math.max(position, taken + 1);
            }
        }
        return position;
    }
}
