package io.murmur.client.data;

/// Decides what deleting a stream entry means for the consumer groups.
public enum ReferencePolicy {
    /// Deletes the entry. It stays pending in groups that have not acknowledged it.
    KEEPREF,

    /// Deletes the entry, and removes it from the pending entries of all groups.
    DELREF,

    /// Deletes the entry only if all groups have read and acknowledged it.
    ACKED
}
