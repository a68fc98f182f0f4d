package io.murmur.capacity;

import java.util.List;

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
}
