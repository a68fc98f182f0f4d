package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.ForwardLog;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// The forwarding rules of a coordinator. This class decides which operations to forward, numbers the outgoing
/// messages, and detects duplicates among the incoming messages. It is mutable and belongs to one coordinator.
public final class ForwardedOperations {

    private final Safeguards safeguards;
    private final ForwardLog received = new ForwardLog();
    private final long streamId;
    private long nextSerialNumber;

    /// Creates an instance that has not sent or received anything.
    ///
    /// @param streamId a random number that changes with each start of the coordinator
    public ForwardedOperations(Safeguards safeguards, long streamId) {
        this.safeguards = safeguards;
        this.streamId = streamId;
    }

    /// Returns the nodes that should execute an operation in preference to this node. The list is empty except in two
    /// cases:
    ///
    /// - The reply depends on the order of writes. All nodes then send the writes of a key to the same replica.
    /// - This node's replica is about to leave the partition. It forwards all writes, because it could not finish
    ///   them after it has left. It also forwards the reads that [hold sums][ClientOperation.OfKey#holdsSums],
    ///   because it may drop these sums before their delete arrives.
    public List<NodeId> preferredNodes(Target target, ClientOperation.OfKey operation, Targets targets) {
        boolean dependsOnOrder = operation.replyDependsOnOrder() && safeguards.has(Safeguard.ORDER_AT_FIRST_REPLICA);
        boolean needsStayingReplica = operation.isWrite()
                || (operation.holdsSums() && safeguards.has(Safeguard.HOLD_SUMS_AT_STAYING_REPLICA));
        return dependsOnOrder || (needsStayingReplica && target.isLeaving())
                ? targets.reachableBefore(target)
                : List.of();
    }

    /// Returns a message with the next serial number that forwards `operation`.
    public PeerMessage.Forward newMessage(long correlation, ClientOperation operation, boolean isDetailed) {
        // The timeout of 0 is a placeholder. It is set when the message is sent.
        return new PeerMessage.Forward(
                correlation, new PeerMessage.Serial(streamId, nextSerialNumber++), operation, 0, isDetailed);
    }

    /// Records a received message.
    ///
    /// @return false if the message is a duplicate
    public boolean receive(PeerMessage.Forward forward) {
        return received.add(forward.serial());
    }

    /// Returns the operation to execute for a forwarded message.
    ///
    /// A forwarded write may arrive after the client has retried it on another node. So if retries are possible,
    /// the write is treated like a retry, and the replicas are first asked for earlier attempts. This is
    /// unnecessary if this node's replica learns of every retry.
    public ClientOperation operationOf(PeerMessage.Forward forward, Targets targets) {
        return forward.operation() instanceof ClientOperation.OfKey keyOperation
                        && (!seesAllRetries(keyOperation, targets.namespaces().of(keyOperation.key()))
                                || targets.of(keyOperation, 0).isLeaving())
                ? keyOperation.afterForwarding()
                : forward.operation();
    }

    /// Returns whether every other attempt of a write is looked up at this node's replica before it is executed. A
    /// duplicate of the forwarded message is not looked up. So the result is false once the log may fail to detect
    /// duplicates.
    private boolean seesAllRetries(ClientOperation.OfKey operation, Namespace namespace) {
        int writeQuorum = operation.writeQuorum() > 0 ? operation.writeQuorum() : namespace.writeQuorum();
        return namespace.checksAllReplicasOnRetry()
                && namespace.checksAllReplicasOnRetry(writeQuorum)
                && !received.hasEvictedStream();
    }
}
