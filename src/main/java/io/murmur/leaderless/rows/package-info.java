/// Large hashes, sets and sorted sets, which have a row for each element (`src/docs/internals/types.md`, "Large
/// collections").
///
/// A row is an ordinary object under a hidden key, so repair, handoff, scrub and purging treat it like any key. The
/// object of the collection's own key is the *head*. It decides which events of the rows are deleted or expired.
///
/// - `RowEdit` applies a write to the head and the rows.
/// - `ElementRows` and `RowFilter` say what a head does to its rows.
/// - `HeadConversion` moves the elements of an oversized head into rows.
/// - `RowVersion` and `RowDelta` are what replicas compare and send.
/// - `Spools` holds the pages that a link has brought, until a collection is whole.
/// - `LocalCollection` keeps what each replica derives for itself: an index of events, and a tree for the engine.
///
/// Invariant: a replica's head covers the values in its rows. The reverse does not hold, because a head can arrive
/// first.
@NullMarked
package io.murmur.leaderless.rows;

import org.jspecify.annotations.NullMarked;
