/// The replica side of the leaderless protocols. A replica creates the events of writes, merges the objects that
/// other replicas send, and purges deleted keys.
///
/// The unit of persistence is the *lane*: a group of partitions on one node that share a journal. Start with
/// [LaneDecider]. It takes the requests that are waiting for a lane, together with the stored objects of their keys,
/// and decides them as one batch. The decision consists of:
///
/// - events for the journal,
/// - rows for the table,
/// - messages that may be sent at once, and
/// - messages that must wait until the batch is durable.
///
/// The state that a lane keeps for each partition is small ([ReplicaState]). It contains no objects.
///
/// Invariants:
///
/// - Each dot (the id of an event) is created only once.
/// - No message reports data as durable before that data is durable.
/// - A replica's partition clock covers the dots of all events that the replica holds.
/// - A merge is never refused because of concurrent values, and is never deduplicated by operation id.
///
/// The coordinator that sends the requests is in `leaderless.operation`. The binary formats of journal records and
/// rows are in [JournalRecord], [IndexRow] and `leaderless.value`.
@NullMarked
package io.murmur.leaderless.replica;

import org.jspecify.annotations.NullMarked;
