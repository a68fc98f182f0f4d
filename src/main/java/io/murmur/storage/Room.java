package io.murmur.storage;

/// How much room a disk has.
public enum Room {
    /// More than the reserve.
    ENOUGH,
    /// The reserve is being used: writes of clients are refused.
    RESERVE,
    /// Only the last quarter of the reserve, which is left for running flushes and compactions.
    NONE
}
