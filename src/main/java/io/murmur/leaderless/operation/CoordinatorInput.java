package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;

/// The inputs of a coordinator.
public sealed interface CoordinatorInput {

    /// A client of this node submits an operation.
    ///
    /// @param ticket identifies the client in the answer
    /// @param timeoutMillis how long the client waits, a duration
    /// @param trace records where the time goes, until the answer
    record Submitted(long ticket, ClientOperation operation, long timeoutMillis, OperationTrace trace)
            implements CoordinatorInput {}

    /// A replica, of this node or another, replied.
    record Replied(NodeId from, ReplicaReply reply, ServiceTime serviceTime) implements CoordinatorInput {}

    /// Another coordinator forwards an operation, or sends the result of one that was forwarded to it.
    ///
    /// @param serviceTime when the message arrived; for a result also how long the other node needed
    record PeerSpoke(NodeId from, PeerMessage message, ServiceTime serviceTime) implements CoordinatorInput {}

    /// The local replica has skipped event counters, for instance after a crash.
    record VoidFound(ReplicaEvent.GapVoided gap) implements CoordinatorInput {}

    /// Time has passed. Comes about every [ReplicationLimits#tickMillis].
    record Ticked() implements CoordinatorInput {}
}
