package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Notifies the other replicas that this node has skipped event counters, which are therefore *void*: no event will
/// ever use them. No client waits for this request.
///
/// The notice is resent until each replica has made it durable, or until the attempts are used up. A replica that
/// misses the notice finds the gap later, when the replicas compare their partition clocks.
final class GapMachine implements RequestMachine {

    private final ReplicaRequest notice;
    private final Poll poll;
    private final BooleanSupplier maySend;

    /// Creates the request. Nothing is sent until [#begin] is called.
    ///
    /// @param maySend tells whether this node is sure that its data directory was not restored from an old copy.
    ///     The notice waits until then, because counters that look skipped in an old copy may have been used for
    ///     writes (found by simulation)
    GapMachine(Target target, ReplicaEvent.GapVoided gap, ReplicationLimits limits, BooleanSupplier maySend) {
        this.maySend = maySend;
        this.notice = new ReplicaRequest.FillVoid(target.routing(0), gap.actor(), gap.from(), gap.to());
        List<NodeId> replicas = target.replicas();
        this.poll = new Poll(
                replicas,
                replicas.size(),
                RetryPolicy.fixedInterval(
                        limits.resendMillis() + target.allowanceMillis(), limits.gapNoticeAttemptsMax()));
        // The local replica has reported the gap, so it needs no notice.
        poll.agree(target.self());
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        send(now, out);
    }

    private void send(Now now, Outputs<Outcome> out) {
        if (maySend.getAsBoolean()) {
            poll.send(notice, now, out);
        } else {
            poll.postponeRetry(now);
        }
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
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
