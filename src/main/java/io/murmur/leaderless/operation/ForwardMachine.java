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
///   twice (`src/docs/design-replication.md`, "Forwarding").
/// - If the replica is only slow, this machine waits. More requests would make an overload worse (the test
///   `QuorumsAreServed` checks this).
final class ForwardMachine implements RequestMachine {

    /// The nodes to which the operation may be forwarded.
    ///
    /// @param replicas one or more reachable nodes, in order of preference
    /// @param thenHere whether this node executes the operation if none of the other nodes does
    record Way(List<NodeId> replicas, boolean thenHere) {}

    private final Way way;
    private final Ticket ticket;
    private final PeerMessage.Forward forward;
    private final ToLongFunction<NodeId> startOf;
    /// The number of replicas that have been asked.
    private int asked;
    /// Identifies the process of the replica that was asked last. The number changes if that node restarts.
    private long start;
    private boolean leftToUs;

    /// Whether all nodes have been asked and the last one replied "try again" while a replica was moving. The nodes
    /// may not be replicas any more, so the operation must be submitted again.
    private boolean isMisdirected;

    /// Creates the request. Nothing is sent until [#begin] is called.
    ///
    /// @param startOf returns the current [ClusterState#startOf] of a node
    ForwardMachine(Way way, Ticket ticket, PeerMessage.Forward forward, ToLongFunction<NodeId> startOf) {
        this.startOf = startOf;
        this.way = way;
        this.ticket = ticket;
        this.forward = forward;
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        askNext(now, out);
    }

    private void askNext(Now now, Outputs<Outcome> out) {
        int waitsMillis = ticket.waitsMillis(now);
        NodeId next = way.replicas().get(asked++);
        start = startOf.applyAsLong(next);
        out.send(next, forward.within(waitsMillis), waitsMillis);
    }

    @Override
    public void on(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        // This machine sends no requests to replicas. It asks other coordinators, whose results have a separate
        // method below.
    }

    /// Handles the result that another coordinator has sent.
    ///
    /// @param isMoving whether the other nodes may be in another epoch of the partition
    void forwarded(NodeId from, Outcome outcome, boolean isMoving, Now now, Outputs<Outcome> out) {
        if (isDone() || isMisdirected || !(from.equals(current()) || isLateRead(outcome))) {
            return;
        }
        boolean isLeftToOthers =
                ticket.isWorthMore(now) && outcome instanceof Outcome.Failed(var failure) && failure.isOfOneNode();
        if (isLeftToOthers && asked < way.replicas().size()) {
            askNext(now, out);
        } else if (isLeftToOthers && way.thenHere()) {
            leftToUs = true;
        } else if (isLeftToOthers && isMoving && outcome.equals(new Outcome.Failed(Failure.TRY_AGAIN))) {
            isMisdirected = true;
        } else {
            ticket.answer(outcome, out);
        }
    }

    /// Returns true only if the operation must be submitted again. Otherwise the node that received the operation
    /// finishes it, even if the epoch changes.
    @Override
    public boolean mayGoOnAnew() {
        return isMisdirected;
    }

    private NodeId current() {
        return way.replicas().get(asked - 1);
    }

    /// Returns whether the outcome is the successful result of a read. Such a result is valid even if it arrives
    /// after the next replica was asked.
    private boolean isLateRead(Outcome outcome) {
        return !forward.operation().isWrite() && !(outcome instanceof Outcome.Failed);
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (isMisdirected || !isSilent()) {
            return;
        }
        if (forward.operation().isWrite()) {
            end(now, out);
        } else if (asked < way.replicas().size() && ticket.isWorthMore(now)) {
            askNext(now, out);
        }
    }

    /// Returns whether the node that was asked last has become silent or has restarted.
    private boolean isSilent() {
        return start == ClusterState.SILENT || startOf.applyAsLong(current()) != start;
    }

    @Override
    public void end(Now now, Outputs<Outcome> out) {
        ticket.fail(forward.operation().isWrite() && !isMisdirected ? Failure.UNKNOWN : Failure.TRY_AGAIN, out);
    }

    /// Returns whether this node must execute the operation, because no other node did. In that case this machine is
    /// done, but the client has no reply yet.
    boolean isLeftToUs() {
        return leftToUs;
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
        return leftToUs || ticket.isOver();
    }
}
