package io.murmur.capacity;

/// Which commands may add data to one namespace in one database. Reads and removals are always allowed.
public enum Room {
    /// All commands.
    FREE,

    /// All commands, but eviction is behind. Commands that add data wait until it has caught up.
    EVICTION_BEHIND,

    /// Only commands that drain a queue. A limit is reached, and nothing can be evicted.
    HEADROOM,

    /// None, because the headroom is used up too.
    NONE
}
