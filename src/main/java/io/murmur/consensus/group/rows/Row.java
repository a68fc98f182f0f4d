package io.murmur.consensus.group.rows;

import io.murmur.engine.keyspace.Item;

/// The stored value of a key, with its version.
///
/// @param item the value and its expiry time
/// @param index the index of the log entry that wrote the row
public record Row(Item item, long index) {}
