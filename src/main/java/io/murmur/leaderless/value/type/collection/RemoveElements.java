package io.murmur.leaderless.value.type.collection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.machine.Value;
import java.util.ArrayList;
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

    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        // One event without a name stands for the removal of all the elements.
        Element removal = new Element(type, null);
        return List.of(new Sibling(events.first(), events.hybridTime(), terms.operation(), null, null, removal));
    }

    /// Returns the number of removed elements.
    @Override
    public long replyNumber(StoredObject before, Terms terms) {
        return existingIn(before, terms.wallMillis()).size();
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
