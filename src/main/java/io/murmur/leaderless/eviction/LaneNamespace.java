package io.murmur.leaderless.eviction;

import io.murmur.capacity.NamespaceCapacity;

/// An `active` or `passive` namespace with its limits.
///
/// @param index the position in [io.murmur.cluster.namespace.Namespaces#all]
record LaneNamespace(int index, String name, NamespaceCapacity capacity) {}
