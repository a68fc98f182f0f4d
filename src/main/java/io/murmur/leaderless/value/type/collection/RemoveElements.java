package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes elements from a collection (`SREM`, `HDEL`, `ZREM`).
///
/// @param names one or more names, without duplicates
public record RemoveElements(KeyType type, List<Value> names) implements ElementChange {

    static final int FLAG_REMOVAL = 4;

    public RemoveElements {
        names = List.copyOf(names);
    }

    @Override
    public boolean isRemoval() {
        return true;
    }

    @Override
    public long end() {
        return Lifetime.PLAIN;
    }

    @Override
    public @Nullable Refusal refusalOfElements(StoredObject current, Terms terms) {
        return null;
    }

    /// A second round spares the events that are newer than its causal history.
    @Override
    public boolean replaces(Sibling sibling, Terms terms) {
        return terms.attempt().isFirst() || terms.past().context().covers(sibling.dot());
    }

    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        // One event without a name stands for the removal of all the elements.
        Element removal = new Element(type, null);
        return List.of(new Sibling(events.first(), events.hybridTime(), terms.operation(), null, null, removal));
    }

    @Override
    public boolean isIncomplete(Effect effect) {
        return new CollectionEffect(this, effect).hasLeftoverEvents();
    }

    /// Returns the number of removed elements.
    @Override
    public long replyNumber(Effect effect, ConflictRule rule, Collection<Value> existingElements) {
        return new CollectionEffect(this, effect)
                .previouslyExisting(existingElements, _ -> true)
                .size();
    }

    /// Returns the number of elements that the coordinator's replica has found in both rounds. In the second round it
    /// also finds the elements that only other replicas held, unless another removal came first.
    @Override
    public long replyNumberAfterSecondRound(
            long firstRoundNumber, Effect effect, ConflictRule rule, Collection<Value> existingElements) {
        return existingElements.size();
    }

    @Override
    public void writeTo(BytesWriter out) {
        out.u8(Element.codeOf(type) | FLAG_REMOVAL).varint(names.size());
        for (Value name : names) {
            out.bytes(name.bytes());
        }
    }

    static RemoveElements read(KeyType type, BytesReader in) {
        int count = in.count(in.remaining());
        List<Value> names = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            names.add(Value.ofOwned(in.bytes()));
        }
        return new RemoveElements(type, names);
    }
}
