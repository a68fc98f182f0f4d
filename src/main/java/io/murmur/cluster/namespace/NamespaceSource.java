package io.murmur.cluster.namespace;

import io.murmur.machine.Key;

/// Tells the namespaces that are in force now. They change with the partition map, and are never older than a map that
/// was read before. Thread-safe.
@FunctionalInterface
public interface NamespaceSource {

    Namespaces current();

    /// The namespace of a key.
    default Namespace of(Key key) {
        return current().of(key);
    }
}
