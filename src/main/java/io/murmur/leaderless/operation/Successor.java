package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;

/// How an operation continues after its request has ended without an outcome.

sealed interface Successor {

    /// An [ExecuteMachine] takes over.
    ///
    /// @param isLarge whether the key has turned out to be a large collection
    record GeneralRoute(LaneWork work, boolean isLarge) implements Successor {}

    /// Another replica is asked, because the local one has refused for a reason of its own, such as a full disk.
    record OtherReplica(ClientOperation.OfKey operation, Failure refusal) implements Successor {}
}
