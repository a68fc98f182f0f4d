package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.machine.Value;
import java.util.List;

/// Says which events a change of some elements supersedes, and which it adds. `CollectionStep` applies it.
public interface ElementRule {

    /// Returns the type that the key must have if it exists.
    KeyType type();

    /// Returns the names of the changed elements, without duplicates.
    List<Value> names();

    /// Returns whether the change supersedes `sibling`, which is an event of one of the changed elements.
    default boolean replaces(Sibling sibling, Terms terms) {
        return true;
    }

    /// Returns the siblings that the change adds.
    List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms);
}
