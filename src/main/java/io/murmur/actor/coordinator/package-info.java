/// The coordinators of a node: actors that execute client operations at the replicas of their keys.
///
/// Each actor wraps one [io.murmur.leaderless.operation.CoordinatorMachine]. The servers submit operations only through
/// [io.murmur.actor.coordinator.ClientOperations]. Elsewhere: the protocol between nodes (`leaderless.operation`), the
/// protocols of clients (`server`).
@NullMarked
package io.murmur.actor.coordinator;

import org.jspecify.annotations.NullMarked;
