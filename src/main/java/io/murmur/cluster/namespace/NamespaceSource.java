package io.murmur.cluster.namespace;

import io.murmur.machine.Key;

/// Supplies the current namespaces. They change together with the partition map, and are never older than a map that
/// the caller has read before. Thread-safe.
@FunctionalInterface
public interface NamespaceSource {

    Namespaces current();

    /// Returns the namespace of a key.
    default Namespace of(Key key) {
        return current().of(key);
    }
}
