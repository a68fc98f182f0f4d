package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;

/// An input of the [CoordinatorMachine].
public sealed interface CoordinatorInput {

    /// A client that is connected to this node has submitted an operation.
    ///
    /// @param ticket the number by which the outcome is matched with the waiting client
    /// @param timeoutMillis how long the client waits for the outcome
    /// @param trace records how long each step of the operation takes
    record Submitted(long ticket, ClientOperation operation, long timeoutMillis, OperationTrace trace)
            implements CoordinatorInput {}

    /// A replica has replied to a request. The replica may be on this node or on another node.
    record Replied(NodeId from, ReplicaReply reply, ServiceTime serviceTime) implements CoordinatorInput {}

    /// The coordinator of another node has forwarded an operation, or has sent the result of an operation that this
    /// node forwarded.
    ///
    /// @param serviceTime when the message arrived and, for a result, how long the other node needed
    record PeerMessageReceived(NodeId from, PeerMessage message, ServiceTime serviceTime) implements CoordinatorInput {}

    /// The local replica has skipped event counters, for instance after a crash. The other replicas must be notified.
    record VoidFound(ReplicaEvent.GapVoided gap) implements CoordinatorInput {}

    /// The inputs since [CoordinatorMachine#beginBatch] are complete.
    record BatchEnded() implements CoordinatorInput {}

    /// The timer has ticked. Ticks arrive about every [ReplicationLimits#tickMillis] milliseconds.
    record Ticked() implements CoordinatorInput {}
}
