package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.ForwardLog;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// The operations that a coordinator forwards to others, and those forwarded to it. Mutable, owned by the coordinator.
public final class ForwardedOperations {

    private final Safeguards safeguards;
    private final ForwardLog received = new ForwardLog();
    private final long stream;
    private long sent;

    /// Creates an empty log.
    ///
    /// @param stream random per start of the coordinator
    public ForwardedOperations(Safeguards safeguards, long stream) {
        this.safeguards = safeguards;
        this.stream = stream;
    }

    /// The nodes that should execute an operation although this node could. If the reply depends on earlier
    /// writes, all nodes send the writes of a key to the same replica. A replica that is about to leave passes on
    /// all writes, since it could not finish them afterwards. Otherwise empty.
    public List<NodeId> before(Target target, ClientOperation.OfKey operation, Targets targets) {
        boolean isInTurn = operation.isAnsweredInTurn() && safeguards.has(Safeguard.ANSWER_IN_TURN);
        return isInTurn || (operation.isWrite() && target.isLeaving()) ? targets.reachableBefore(target) : List.of();
    }

    /// The message that forwards the next operation.
    public PeerMessage.Forward next(long correlation, ClientOperation operation, boolean isDetailed) {
        return new PeerMessage.Forward(correlation, new PeerMessage.Serial(stream, sent++), operation, 0, isDetailed);
    }

    /// Records a received message.
    ///
    /// @return false if it is a duplicate
    public boolean receive(PeerMessage.Forward forward) {
        return received.add(forward.serial());
    }

    /// The operation to execute for a forwarded message. A forwarded write may arrive after the client has retried it
    /// elsewhere. So if retries are possible, it is treated like a retry: replicas are asked for earlier attempts
    /// first. This is not needed if this node learns of every retry.
    public ClientOperation operationOf(PeerMessage.Forward forward, Targets targets) {
        return forward.operation() instanceof ClientOperation.OfKey ofKey
                        && (!hearsOfTries(ofKey, targets.namespaces().of(ofKey.key()))
                                || targets.of(ofKey, 0).isLeaving())
                ? ofKey.delayed()
                : forward.operation();
    }

    /// Whether every other attempt of a write asks this node's replica before it is executed. Duplicates of this
    /// message are not other attempts; once the log may have forgotten some, this is not certain any more.
    private boolean hearsOfTries(ClientOperation.OfKey operation, Namespace namespace) {
        int writeQuorum = operation.writeQuorum() > 0 ? operation.writeQuorum() : namespace.writeQuorum();
        return namespace.asksAllOfTries() && namespace.asksAllOfTries(writeQuorum) && !received.hasForgotten();
    }
}
