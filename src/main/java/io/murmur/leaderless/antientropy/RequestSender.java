package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends one request at a time, and retries it until a reply arrives or all attempts are used. The timeout doubles
/// with each attempt, up to eight times its initial length, because a large reply can take long on a slow network.
///
/// No timeout fits a link between clusters, where a reply can wait in a queue for any time. A link keeps the order of
/// its messages, so a timeout there only sends a *probe*, which is a request with an empty reply. If that reply
/// arrives first, the request or its reply is lost, and the request is retried.
public final class RequestSender {

    private static final int BACKOFF_FACTOR_MAX = 8;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// How long a retry is postponed after a part of the reply has arrived. This includes the time to decode the
    /// reply.
    private static final long ARRIVING_MILLIS = 5_000;

    private final RetryPolicy retryPolicy;
    private final Correlations correlations;
    private Poll poll;
    private @Nullable SyncRequest pending;
    private @Nullable String failure;
    private boolean isReplyArriving;
    private @Nullable LargeObject omitted;
    private final @Nullable NodeId linkedPeer;
    /// The probe for the latest attempt, or null if a timeout causes a retry.
    private @Nullable SyncRequest probe;

    private boolean isProbeAnswered;
    private long sentNanos;
    private long nextProbeNanos;

    /// Creates a sender without a pending request.
    ///
    /// @param retryMillis the timeout of the first attempt
    /// @param attemptsMax the number of attempts
    public RequestSender(long retryMillis, int attemptsMax, Correlations correlations) {
        this(retryMillis, attemptsMax, correlations, null);
    }

    /// @param linkedPeer a node of a linked cluster. Requests to it never time out while it does not answer probes,
    ///     so the caller must give up when it becomes unreachable
    public RequestSender(long retryMillis, int attemptsMax, Correlations correlations, @Nullable NodeId linkedPeer) {
        this.linkedPeer = linkedPeer;
        this.retryPolicy = new RetryPolicy(retryMillis, BACKOFF_FACTOR_MAX * retryMillis, attemptsMax);
        this.correlations = correlations;
        // A placeholder without recipients, so that the field is never null.
        this.poll = new Poll(List.of(), 1, retryPolicy);
    }

    /// Returns a new correlation id.
    public long nextCorrelation() {
        return correlations.next();
    }

    public void send(NodeId node, SyncRequest request, Now now, Outputs<?> out) {
        poll = new Poll(List.of(node), 1, retryPolicy);
        pending = request;
        omitted = null;
        isReplyArriving = false;
        attempt(request, now, out);
    }

    private void attempt(SyncRequest request, Now now, Outputs<?> out) {
        poll.sendWithTimeout(request, now, out);
        boolean isLinked = linkedPeer != null && poll.includes(linkedPeer);
        probe = isLinked ? new SyncRequest.ShowClocks(correlations.next(), List.of()) : null;
        isProbeAnswered = false;
        sentNanos = now.nanos();
        nextProbeNanos = now.nanosAfterMillis(retryPolicy.initialMillis());
    }

    /// Returns how long to wait for a probe, or after its reply. The longer a reply has taken, the larger it may be.
    private long probeMillis(Now now) {
        long waitedMillis = (now.nanos() - sentNanos) / NANOS_PER_MILLI;
        return Math.clamp(waitedMillis / 2, retryPolicy.initialMillis(), retryPolicy.millisMax());
    }

    /// Returns whether `reply` belongs to the pending request. If so, the request is no longer pending.
    public boolean acceptReply(NodeId from, SyncReply reply) {
        boolean matches = pending != null && poll.includes(from) && pending.correlation() == reply.correlation();
        isProbeAnswered |= probe != null && probe.correlation() == reply.correlation();
        // A shortened reply is delivered again when it is complete.
        if (reply instanceof SyncReply.InPieces first && first.rest() != null) {
            isReplyArriving |= matches;
            omitted = matches ? first.object() : omitted;
            return false;
        }
        if (reply instanceof SyncReply.Arriving) {
            isReplyArriving |= matches;
            return false;
        }
        if (matches) {
            pending = null;
        }
        return matches;
    }

    /// Returns the object that the peer has left out of its reply to the latest request, or null.
    @Nullable
    LargeObject omitted() {
        return omitted;
    }

    public void tick(Now now, Outputs<?> out) {
        if (pending != null && isRetryDue(now)) {
            attempt(pending, now, out);
        } else if (pending != null && probe != null && linkedPeer != null && now.hasReached(nextProbeNanos)) {
            nextProbeNanos = now.nanosAfterMillis(probeMillis(now));
            out.send(linkedPeer, probe);
        }
    }

    private boolean isRetryDue(Now now) {
        if (isReplyArriving) {
            isReplyArriving = false;
            poll.postponeRetry(now, ARRIVING_MILLIS);
        }
        if (probe != null && isProbeAnswered) {
            // Between the node that relays it and this one, a large reply can fall behind the probe's.
            probe = null;
            poll.postponeRetry(now, probeMillis(now));
        }
        return probe == null && poll.tick(now);
    }

    /// Gives up the pending request. Its reply is ignored.
    void cancel() {
        pending = null;
    }

    /// Marks the exchange as failed.
    ///
    /// @param message the reason, for the log
    void fail(String message) {
        failure = message;
    }

    /// Marks the exchange as failed because of an unexpected reply.
    void failOnUnexpectedReply(SyncReply reply) {
        fail(
                reply instanceof SyncReply.Declined(_, var reason)
                        ? "no answer: " + reason
                        : "a reply does not match its request");
    }

    /// Returns whether a reply to the pending request may still arrive in time.
    public boolean isWaiting(Now now) {
        isRetryDue(now);
        return pending != null && !poll.isOver();
    }

    /// Returns why the exchange cannot continue, or null if it can. Either the pending request has used all its
    /// attempts, or [#fail] was called.
    public @Nullable String failure(Now now) {
        return failure == null && pending != null && !isWaiting(now) ? "no reply arrived" : failure;
    }
}
