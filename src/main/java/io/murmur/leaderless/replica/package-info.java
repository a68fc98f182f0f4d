/// The decider of the replicas one node keeps: create, merge, lease, void.
///
/// A *lane* is the unit of persistence: some partitions of one node that share one journal. [LaneDecider] takes
/// what waits for a lane, together with the objects it concerns as they are on disk, and decides one batch:
/// events for the journal, rows for the table, messages that may leave now and messages that must wait until
/// the batch is durable. The state per partition is small ([ReplicaState]); objects never stay in memory.
///
/// Invariants: a dot is created once; no message says "durable" before it is; a replica's clock covers the dots
/// of everything it holds; no merge is refused because of concurrent values, or looks at operation ids. What is
/// not here: who coordinates a request (`leaderless.operation`), bytes of journal records and rows ([JournalRecord],
/// [IndexRow] and `leaderless.value` know them).
@NullMarked
package io.murmur.leaderless.replica;

import org.jspecify.annotations.NullMarked;
