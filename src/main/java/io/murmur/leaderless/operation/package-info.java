/// Active (synchronous) replication: chooses the coordinator of a client's operation, and executes the operation at the
/// replicas of its key.
///
/// [CoordinatorMachine] is the entry. It holds a table of the requests in flight. Each request is a small state machine
/// that is removed when it has answered: [WriteMachine], [ReadMachine], [ScanMachine], [WaitMachine], [GapMachine] or
/// [ForwardMachine]. A coordinator talks to all replicas by messages, including that of its own node. Source: DeCandia
/// et al., "Dynamo" (2007), sections 4.5 and 4.7.
///
/// Invariants:
/// - An acknowledgement counts once per replica, and only for the phase in which it was requested.
/// - A write is answered only after W replicas have made it durable.
/// - A write without context needs at most two rounds: the W replicas that acknowledge the first one have, together,
///   seen every write that was acknowledged before.
///
/// Elsewhere: how a replica executes a request (`leaderless.replica`), hinted handoff (`leaderless.handoff`).
@NullMarked
package io.murmur.leaderless.operation;

import org.jspecify.annotations.NullMarked;
