package io.murmur.storage;

/// The free space of a disk, compared with the configured reserve.
public enum FreeSpace {
    /// More than the reserve is free.
    ENOUGH,
    /// Part of the reserve is in use. Writes of clients are rejected.
    RESERVE,
    /// At most a quarter of the reserve is free. This space is left for running flushes and compactions.
    NONE
}
