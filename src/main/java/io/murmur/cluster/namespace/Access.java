package io.murmur.cluster.namespace;

/// Which commands a namespace admits.
public enum Access {
    READ_WRITE,

    /// Clients cannot change keys. Keys still expire, and size limits still evict them.
    READ_ONLY,

    /// The hidden copy of a [KeyMove]. Its writes count for no size limit, and cause no events.
    HIDDEN
}
