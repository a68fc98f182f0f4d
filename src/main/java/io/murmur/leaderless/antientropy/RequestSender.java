package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends requests to nodes, one at a time: each is repeated until it is answered or given up. The timeout doubles with
/// each attempt, up to eight times its length, since a large answer over a slow line takes its time.
public final class RequestSender {

    private static final int LONGER_MAX = 8;

    private final Patience patience;
    private final Correlations correlations;
    private Poll poll;
    private @Nullable SyncRequest open;
    private @Nullable String failure;

    /// No request yet.
    ///
    /// @param askAgainMillis timeout of the first attempt
    /// @param asksMax number of attempts
    public RequestSender(long askAgainMillis, int asksMax, Correlations correlations) {
        this.patience = new Patience(askAgainMillis, LONGER_MAX * askAgainMillis, asksMax);
        this.correlations = correlations;
        this.poll = new Poll(List.of(), 1, patience);
    }

    /// A correlation that was not used yet.
    public long correlation() {
        return correlations.next();
    }

    public void ask(NodeId node, SyncRequest request, Now now, Outputs<?> out) {
        poll = new Poll(List.of(node), 1, patience);
        open = request;
        poll.askWithinPatience(request, now, out);
    }

    /// Whether `reply` answers the open request, which is then open no more.
    public boolean isAnsweredBy(NodeId from, SyncReply reply) {
        boolean fits = open != null && poll.includes(from) && open.correlation() == reply.correlation();
        if (fits) {
            open = null;
        }
        return fits;
    }

    public void tick(Now now, Outputs<?> out) {
        if (open != null && poll.tick(now)) {
            poll.askWithinPatience(open, now, out);
        }
    }

    /// The exchange cannot go on.
    ///
    /// @param why for the log
    void fail(String why) {
        failure = why;
    }

    /// The answer is not what was asked for, so the exchange cannot go on.
    void reject(SyncReply reply) {
        fail(
                reply instanceof SyncReply.Declined(_, var reason)
                        ? "no answer: " + reason
                        : "an answer does not fit");
    }

    /// Whether the open request may still be answered.
    public boolean isWaiting(Now now) {
        poll.tick(now);
        return open != null && !poll.isOver();
    }

    /// Why the exchange cannot go on: the open question was asked as often as it may be, or something else. Null if it
    /// can.
    public @Nullable String failure(Now now) {
        return failure == null && open != null && !isWaiting(now) ? "no answer came" : failure;
    }
}
