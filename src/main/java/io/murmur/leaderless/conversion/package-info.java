/// Drives the conversions of one coordinator. A conversion moves the elements of an oversized head into rows, for
/// example after an upgrade from 0.5 (`src/docs/internals/types.md`, "Large collections").
///
/// [Conversions] decides when a step runs, and whether it is confirmed. [io.murmur.leaderless.rows.HeadConversion]
/// executes it in the lane.
///
/// Invariant: a confirmed step has seen every write whose replica did not have the previous step. As for a purge, that
/// needs all replicas, no move of a replica, and no fallback node that holds the key.
@NullMarked
package io.murmur.leaderless.conversion;

import org.jspecify.annotations.NullMarked;
