package io.murmur.consensus.partition;

import io.murmur.machine.Key;

/// A row with its key.
public record KeyedRow(Key key, Row row) {}
