package io.murmur.leaderless.value.type.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.machine.Value;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Sets the expiry times of hash fields (`HEXPIRE`, `HPERSIST`). It replaces their earlier lifetimes, but no value.
///
/// @param expiresAt the new expiry time of each field, or [Expiry#NEVER]
public record ExpireFields(SortedMap<Value, Long> expiresAt) implements Mutation.Recorded, ElementRule {

    @Override
    public KeyType type() {
        return KeyType.HASH;
    }

    @Override
    public List<Value> names() {
        return List.copyOf(expiresAt.keySet());
    }

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return null;
    }

    @Override
    public int events() {
        return expiresAt.size();
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        return new CollectionStep(this, current, terms).applyTo(events);
    }

    @Override
    public boolean replaces(Sibling sibling, Terms terms) {
        return sibling.part() instanceof FieldLifetime;
    }

    @Override
    public List<Sibling> createSiblings(StoredObject current, NewEvents events, Terms terms) {
        return events.asLifetimes(expiresAt, current, terms);
    }
}
