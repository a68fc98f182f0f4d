/// Who of a formed cluster is there: heartbeats between its members, and what is made of them.
///
/// Every member sends a heartbeat to every other at a steady pace (all to all: clusters are small), checks each
/// heartbeat it hears ([io.murmur.cluster.bootstrap.heartbeat.HeartbeatCheck]), and publishes a [MembershipView]
/// whenever what it believes has changed. Four uses: routing and hints ask who is reachable; frames are addressed to
/// the incarnation and boot learned here; no events are created while this node's clock is off; values end by the clock
/// that most members have ([TimeOfDay]).
///
/// Invariants: a peer is known only by an accepted heartbeat; a process is never replaced by another on the same data
/// directory while the first is still speaking. Reachability and clocks are hints and never part of a safety
/// argument: nothing becomes wrong when a view is, only slower, or refused. Safety does depend on
/// [StartConfirmation], which keeps the copy of a running node from acknowledging writes. Entry class:
/// [MembershipMachine]. What is not here: how a cluster comes about (`cluster.bootstrap`), which nodes hold which
/// replicas (`cluster.ring`).
@NullMarked
package io.murmur.cluster.membership;

import org.jspecify.annotations.NullMarked;
