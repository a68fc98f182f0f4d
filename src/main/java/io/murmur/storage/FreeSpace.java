package io.murmur.storage;

/// The free space of a disk, compared with the configured reserve.
public enum FreeSpace {
    /// More than the reserve is free.
    ENOUGH,
    /// Part of the reserve is in use. Writes of clients are rejected, unless they remove data or drain a queue.
    RESERVE,

    /// At most three eighths of the reserve are free. Draining a queue must not add data any more, so that removals
    /// keep some space.
    RESERVE_LOW,
    /// At most a quarter of the reserve is free. This space is left for running flushes and compactions.
    NONE
}
