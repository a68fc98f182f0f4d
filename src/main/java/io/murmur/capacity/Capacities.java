package io.murmur.capacity;

import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The limits and sizes of all namespaces and databases, as one node sees them. Implementations are thread-safe.
@FunctionalInterface
public interface Capacities {

    Capacities UNLIMITED = _ -> NamespaceCapacity.UNLIMITED;

    /// Returns the capacity of the namespace with this name. The result follows later changes of the limits, so it may
    /// be kept until the namespace changes its protocol.
    NamespaceCapacity of(String namespace);

    /// Returns the figures of each namespace in each database in which it has keys, lookups or evictions.
    default List<SizeFigures> figures() {
        return List.of();
    }

    /// Returns the lag of the other replicas behind this node's `passive` writes.
    default PullLag pullLag() {
        return new PullLag();
    }

    /// Returns whether a limit may evict any keys, so that their uses are recorded.
    default boolean tracksUses() {
        return false;
    }

    /// Records that a client of this node has used a key, which need not exist. The key's replicas learn of it soon.
    default void recordRead(Key key) {}

    /// See [NamespaceCapacity#idleTime].
    default @Nullable IdleTime idleTime(Key key) {
        return null;
    }
}
