package io.murmur.encoding;

/// The data type of a key, as clients see it.
public enum KeyType {
    /// A single value, or a counter.
    STRING,
    /// An unordered set of members. If a member is added and removed concurrently, the addition wins.
    SET,
    /// Fields, each with its own value.
    HASH,
    /// Members ordered by their scores.
    SORTED_SET,
    /// Values in a sequence.
    LIST
}
