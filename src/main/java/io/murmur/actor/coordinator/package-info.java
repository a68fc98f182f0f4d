/// The coordinators of a node: actors that execute client operations by sending requests to the replicas of their
/// keys.
///
/// Each actor wraps one [io.murmur.leaderless.operation.CoordinatorMachine]. The servers submit operations only
/// through [io.murmur.actor.coordinator.ClientOperations]. The protocol between nodes is in `leaderless.operation`,
/// and the client protocols are in `server`.
@NullMarked
package io.murmur.actor.coordinator;

import org.jspecify.annotations.NullMarked;
