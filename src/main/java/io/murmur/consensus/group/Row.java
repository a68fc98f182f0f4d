package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Item;

/// What a key holds, and the log entry that has put it there.
public record Row(Item item, long index) {}
