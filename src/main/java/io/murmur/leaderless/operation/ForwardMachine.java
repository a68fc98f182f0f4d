package io.murmur.leaderless.operation;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;
import java.util.function.ToLongFunction;

/// Forwards an operation to the coordinator on a replica of its key, and passes the result back. A node forwards an
/// operation if it is not a replica, if it cannot execute the operation, or if another replica orders the writes of
/// the key.
///
/// Each replica is asked at most once:
///
/// - If a replica reports "not executed" for a reason specific to its node, the next replica is asked.
/// - If the replica becomes unreachable during a read, the next replica is asked.
/// - If the replica becomes unreachable during a write, the write fails at once with an unknown outcome. The silent
///   node may still execute the write at any later time. A second attempt could then restore deleted data or count
///   twice (`src/docs/internals/replication.md`, "Forwarding").
/// - If the replica is only slow, this machine waits. More requests would make an overload worse (the test
///   `QuorumsAreServed` checks this).
final class ForwardMachine implements RequestMachine {

    /// The nodes to which the operation may be forwarded.
    ///
    /// @param replicas one or more reachable nodes, in order of preference
    /// @param fallsBackToLocal whether this node executes the operation if none of the other nodes does
    record Route(List<NodeId> replicas, boolean fallsBackToLocal) {}

    private final Route route;
    private final Ticket ticket;
    private final PeerMessage.Forward forward;
    private final ToLongFunction<NodeId> processIdOf;
    /// The number of replicas that have been asked.
    private int askedCount;
    /// Identifies the process of the replica that was asked last. The number changes if that node restarts.
    private long askedProcessId;
    private boolean mustExecuteLocally;

    /// Whether the operation must be submitted again. This is set if all nodes have been asked and the last one
    /// replied "try again", in two cases:
    ///
    /// - A replica is moving, so the nodes that were asked may no longer be replicas.
    /// - The attempt was slow ([RowSync#CATCH_UP_MILLIS_MAX]). Each node may have been fetching the rows of a large
    ///   collection from another node.
    private boolean needsResubmit;

    /// Creates the request. Nothing is sent until [#begin] is called.
    ///
    /// @param processIdOf returns a number that identifies the running process of a node, or [ClusterState#SILENT]
    ///     if the node is not responding
    ForwardMachine(Route route, Ticket ticket, PeerMessage.Forward forward, ToLongFunction<NodeId> processIdOf) {
        this.processIdOf = processIdOf;
        this.route = route;
        this.ticket = ticket;
        this.forward = forward;
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        forwardToNextReplica(now, out);
    }

    private void forwardToNextReplica(Now now, Outputs<Outcome> out) {
        int timeoutMillis = ticket.remainingMillis(now);
        NodeId replica = route.replicas().get(askedCount++);
        askedProcessId = processIdOf.applyAsLong(replica);
        out.send(replica, forward.withTimeout(timeoutMillis), timeoutMillis);
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (reply instanceof ReplicaReply.NeedsTime && from.equals(currentReplica())) {
            ticket.extend(now, out);
        }
    }

    /// Handles the result that another coordinator has sent.
    ///
    /// @param isMoving whether the other nodes may be in another epoch of the partition
    void onResult(NodeId from, Outcome outcome, boolean isMoving, Now now, Outputs<Outcome> out) {
        if (isDone() || needsResubmit || !(from.equals(currentReplica()) || isLateRead(outcome))) {
            return;
        }
        boolean mayTryOtherNode =
                ticket.hasTimeLeft(now) && outcome instanceof Outcome.Failed(var failure) && failure.isSpecificToNode();
        if (mayTryOtherNode && askedCount < route.replicas().size()) {
            forwardToNextReplica(now, out);
        } else if (mayTryOtherNode && route.fallsBackToLocal()) {
            mustExecuteLocally = true;
        } else if (mayTryOtherNode
                && outcome.equals(new Outcome.Failed(Failure.TRY_AGAIN))
                && (isMoving || ticket.attemptMillis(now) >= RowSync.CATCH_UP_MILLIS_MAX)) {
            needsResubmit = true;
        } else {
            ticket.answer(outcome, out);
        }
    }

    /// Returns true only if the operation must be submitted again. Otherwise the node that received the operation
    /// finishes it, even if the epoch changes.
    @Override
    public boolean maySwitchEpoch() {
        return needsResubmit;
    }

    private NodeId currentReplica() {
        return route.replicas().get(askedCount - 1);
    }

    /// Returns whether the outcome is the successful result of a read. Such a result is valid even if it arrives
    /// after the next replica was asked.
    private boolean isLateRead(Outcome outcome) {
        return !forward.operation().isWrite() && !(outcome instanceof Outcome.Failed);
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (needsResubmit || !isSilent() || ticket.waitsOutSilence(now)) {
            return;
        }
        if (forward.operation().isWrite()) {
            // The silent node may still execute the write, so it must not be sent to another node.
            end(now, out);
        } else if (askedCount < route.replicas().size() && ticket.hasTimeLeft(now)) {
            forwardToNextReplica(now, out);
        }
    }

    /// Returns whether the node that was asked last has become silent or has restarted.
    private boolean isSilent() {
        return askedProcessId == ClusterState.SILENT || processIdOf.applyAsLong(currentReplica()) != askedProcessId;
    }

    @Override
    public void end(Now now, Outputs<Outcome> out) {
        ticket.fail(forward.operation().isWrite() && !needsResubmit ? Failure.UNKNOWN : Failure.TRY_AGAIN, out);
    }

    /// Returns whether this node must execute the operation, because no other node did. In that case this machine is
    /// done, but the client has no reply yet.
    boolean shouldExecuteLocally() {
        return mustExecuteLocally;
    }

    ClientOperation operation() {
        return forward.operation();
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }

    @Override
    public boolean isDone() {
        return mustExecuteLocally || ticket.isOver();
    }
}
