package io.murmur.leaderless.rows;

import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// A change of a row that a replica derives from a large collection. Such rows are never sent or compared.
///
/// @param value null if the row is deleted
public record LocalRow(Value key, @Nullable Value value) {}
