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

/// Forwards an operation to a replica of its key. Needed if this node is no replica, cannot execute the operation, or
/// is not the replica that orders the writes of the key.
///
/// Each replica is asked once. The next one is asked if a replica did surely not execute the operation, for a reason
/// specific to that node. If a replica becomes unreachable, a read goes to the next one, but a write fails at once as
/// unknown. The silent node may still execute the write at any later time, and a second attempt beside it could restore
/// deleted data or count twice (`src/docs/design-replication.md`, "Forwarding"). Slow replicas are waited for: more
/// requests would increase an overload (`QuorumsAreServed` tests that).
final class ForwardMachine implements RequestMachine {

    /// The nodes to ask.
    ///
    /// @param replicas reachable nodes, preferred first; at least one
    /// @param thenHere whether this node executes the operation if none of them does
    record Way(List<NodeId> replicas, boolean thenHere) {}

    private final Way way;
    private final Ticket ticket;
    private final PeerMessage.Forward forward;
    private final ToLongFunction<NodeId> startOf;
    private int asked;
    /// The start of the process that was asked last.
    private long start;
    private boolean leftToUs;

    /// Whether all nodes have said that they are no replicas, so that the operation is to be submitted again.
    private boolean isMisdirected;

    /// Creates the request; nothing is sent yet.
    ///
    /// @param startOf see [ClusterState#startOf]; asked again each time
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
        // Replicas reply to the coordinator that asked them. This one asks coordinators, see forwarded().
    }

    /// @param isMoving whether the other nodes may know another epoch of the partition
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

    /// Who was handed the operation goes on with it, whatever its epoch.
    @Override
    public boolean mayGoOnAnew() {
        return isMisdirected;
    }

    private NodeId current() {
        return way.replicas().get(asked - 1);
    }

    /// A late result of a read is as good as that of the next replica.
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

    /// Whether the process that was asked is silent or has been restarted.
    private boolean isSilent() {
        return start == ClusterState.SILENT || startOf.applyAsLong(current()) != start;
    }

    @Override
    public void end(Now now, Outputs<Outcome> out) {
        ticket.fail(forward.operation().isWrite() && !isMisdirected ? Failure.UNKNOWN : Failure.TRY_AGAIN, out);
    }

    /// Whether no other node executed the operation, and this one should. Then this machine is done without having
    /// answered.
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
