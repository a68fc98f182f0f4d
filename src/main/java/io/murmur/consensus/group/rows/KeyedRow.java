package io.murmur.consensus.group.rows;

import io.murmur.machine.Key;

/// A [Row] together with its key, as returned when rows are read page by page.
public record KeyedRow(Key key, Row row) {}
