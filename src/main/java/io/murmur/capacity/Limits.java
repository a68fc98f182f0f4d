package io.murmur.capacity;

import io.murmur.machine.Key;
import java.util.List;
import java.util.function.ToIntFunction;

/// The size limits of one epoch, and where its keys belong.
///
/// @param databases the limit of each numbered database, in the order of their numbers
/// @param indexOf returns the index of a key's namespace in `namespaces`
/// @param partitionOf returns the partition under which the replicas of a key report
public record Limits(
        List<OfNamespace> namespaces,
        List<SizeLimit> databases,
        ToIntFunction<Key> indexOf,
        ToIntFunction<Key> partitionOf) {

    /// The limit of one namespace.
    ///
    /// @param generation a number that changes when the namespace gets other replicas because its protocol changes.
    ///     The reports of the earlier replicas are then forgotten
    public record OfNamespace(String name, int generation, SizeLimit limit) {

        /// The generation of all leaderless namespaces. The same lanes store them, whatever their protocol.
        public static final int LEADERLESS = -1;
    }

    public Limits {
        namespaces = List.copyOf(namespaces);
        databases = List.copyOf(databases);
    }
}
