package io.murmur.leaderless.rows;

import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// A change of a row that a replica derives from a large collection. Such rows are never sent or compared.
///
/// @param value null if the row is deleted
public record LocalRow(Value key, @Nullable Value value) {
    /// A flag in the first byte of a key, which is set if the row is only read by scans. Such rows need neither a
    /// cache nor a filter.
    public static final int INDEXED = 0x10;
}
