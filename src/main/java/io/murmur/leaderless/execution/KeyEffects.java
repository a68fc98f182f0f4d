package io.murmur.leaderless.execution;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.ExpireFields;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The mutations that the commands of one program have made to one key, in order. Mutable.
///
/// Applying a mutation copies the key's object. So changes of elements that follow each other are combined.
final class KeyEffects {

    private final List<Mutation> mutations = new ArrayList<>(1);
    private final ListEffects list = new ListEffects(mutations::add);
    private KeyType type = KeyType.SET;
    private final SortedMap<Value, PutElements.Entry> puts = new TreeMap<>();
    private final SortedSet<Value> removals = new TreeSet<>();
    private SortedMap<Value, Long> fieldExpiries = new TreeMap<>();

    void add(Mutation mutation) {
        flush();
        mutations.add(mutation);
    }

    ListEffects list() {
        return list;
    }

    /// @param value null for the member of a set
    void put(KeyType collection, Value name, @Nullable Value value) {
        put(collection, new PutElements.Entry(name, value));
    }

    void put(KeyType collection, PutElements.Entry entry) {
        type = collection;
        removals.remove(entry.name());
        fieldExpiries.remove(entry.name());
        puts.put(entry.name(), entry);
    }

    void remove(KeyType collection, Value name) {
        type = collection;
        puts.remove(name);
        fieldExpiries.remove(name);
        removals.add(name);
    }

    void expireField(Value name, long expiresAt) {
        fieldExpiries.put(name, expiresAt);
    }

    /// Additions come before removals, so that the key and its expiry time do not end in between.
    private void flush() {
        list.flush();
        if (!puts.isEmpty()) {
            mutations.add(new PutElements(type, List.copyOf(puts.values())));
            puts.clear();
        }
        if (!removals.isEmpty()) {
            mutations.add(new RemoveElements(type, List.copyOf(removals)));
            removals.clear();
        }
        if (!fieldExpiries.isEmpty()) {
            mutations.add(new ExpireFields(fieldExpiries));
            fieldExpiries = new TreeMap<>();
        }
    }

    List<Mutation> toMutations() {
        flush();
        return mutations;
    }
}
