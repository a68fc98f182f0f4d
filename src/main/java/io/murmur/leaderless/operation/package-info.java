/// The coordinator of the leaderless protocols, `active` and `passive`. A coordinator executes a client's operation
/// by sending requests to the replicas of the key and waiting for a quorum of replies. A key has N replicas. A write
/// waits for W of them, and a read asks R of them.
///
/// Start with [CoordinatorMachine]. It creates one small state machine for each request, and removes the machine when
/// the request is done:
///
/// - [WriteMachine] is the fast route of a plain write, such as `SET`.
/// - [ExecuteMachine] is the general route, for all other writes, for scripts and for large collections.
/// - [ReadMachine] executes a read, such as `GET`, and repairs the replicas that are out of date.
/// - [ScanMachine] lists or counts the keys of a partition.
/// - [WaitMachine] counts the replicas that have applied a client's writes, for `WAIT`.
/// - [ForwardMachine] forwards an operation to the coordinator of another node.
/// - [GapMachine] notifies the other replicas of event counters that were skipped after a crash.
///
/// A coordinator communicates with all replicas by messages, even with the replica on its own node. The design
/// follows DeCandia et al., "Dynamo" (2007), sections 4.5 and 4.7.
///
/// Invariants:
///
/// - An acknowledgement counts once per replica, and only for the phase in which it was requested.
/// - The client gets a successful reply to a write only after W replicas have made the write durable.
/// - A request that ends without an outcome names its [Successor]. A write passes to the general route at most once.
/// - A write without a causal context needs at most two rounds. The reason is that the W replicas that acknowledge
///   the first round have, together, seen every write that was acknowledged before.
///
/// `leaderless.replica` shows how a replica executes a request. Hinted handoff is in `leaderless.handoff`.
@NullMarked
package io.murmur.leaderless.operation;

import org.jspecify.annotations.NullMarked;
