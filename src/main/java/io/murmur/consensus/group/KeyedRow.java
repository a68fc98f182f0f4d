package io.murmur.consensus.group;

import io.murmur.machine.Key;

/// A row with its key.
public record KeyedRow(Key key, Row row) {}
