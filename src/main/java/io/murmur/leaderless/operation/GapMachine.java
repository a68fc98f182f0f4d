package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Tells the other replicas that event counters were skipped (a void), until each has made that durable or has not
/// answered for too long. A replica that misses it finds the gap later, when clocks are compared. No client waits for
/// this.
final class GapMachine implements RequestMachine {

    private final ReplicaRequest offer;
    private final Poll poll;
    private final BooleanSupplier mayClaim;

    /// Creates the request; nothing is sent yet.
    ///
    /// @param mayClaim whether this node knows that its data directory was not restored from an old copy. Counters
    ///     that look skipped in an old copy may have been used for writes (found by simulation)
    GapMachine(Target target, ReplicaEvent.GapVoided gap, ReplicationLimits limits, BooleanSupplier mayClaim) {
        this.mayClaim = mayClaim;
        this.offer = new ReplicaRequest.FillVoid(target.routing(0), gap.actor(), gap.from(), gap.to());
        List<NodeId> replicas = target.replicas();
        this.poll =
                new Poll(replicas, replicas.size(), Patience.steady(limits.resendMillis(), limits.voidAttemptsMax()));
        poll.agree(target.self());
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        send(now, out);
    }

    private void send(Now now, Outputs<Outcome> out) {
        if (mayClaim.getAsBoolean()) {
            poll.ask(offer, now, out);
        } else {
            poll.pass(now);
        }
    }

    @Override
    public void on(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (reply instanceof ReplicaReply.Stored) {
            poll.agree(from);
        }
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (poll.tick(now)) {
            send(now, out);
        }
    }

    @Override
    public @Nullable Ticket ticket() {
        return null;
    }

    @Override
    public boolean isDone() {
        return poll.status() != Poll.Status.OPEN;
    }
}
