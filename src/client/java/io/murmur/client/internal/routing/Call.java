package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The state of one request while the [Dispatcher] executes it. Only the dispatcher and its router change it.
///
/// The state transitions are:
///
/// - Waiting -> Sent: the backoff pause is over, and a node is up.
/// - Sent -> Waiting: the attempt got a temporary error, or it was lost and can be retried.
/// - Waiting or Sent -> Ended: the call has a final reply, cannot be retried, or has reached its deadline.
public final class Call {

    private Request request;
    final long deadlineNanos;
    Consumer<Outcome> completion;

    /// The pipeline in which this call waits for its turn, or null. The pipeline sends a call of its own for it.
    @Nullable
    Sequencer pipeline;

    /// The pipeline that has sent this call, or null.
    @Nullable
    Sequencer sender;

    /// Whether the request is a [Batch].
    boolean isBatch;

    /// Whether the request changes nothing, so that it needs no operation id and can always be retried.
    boolean isRead;

    /// The operation id of the call, or null before the first attempt.
    @Nullable
    Identity identity;

    /// Whether an attempt without a final reply may have been executed, or may still be.
    boolean mayHaveRun;

    /// The attempts that are in flight. Only a hedged read can have two.
    final List<Attempt> openAttempts = new ArrayList<>(1);

    /// The nodes that this call has tried since its last backoff pause.
    final List<Address> triedAddresses = new ArrayList<>(1);

    /// Whether this call retries an earlier call, and reuses its identity.
    boolean isRetryOfEarlierCall;

    /// Whether a replica can answer the latest attempt without asking its leader.
    boolean isLocalRead;

    /// Whether the reply is fresh enough even if the node refuses `KV.READS`. Users need the permission for that
    /// command only where it makes a difference.
    boolean isReadModeOptional;

    int attempts;
    /// The number of backoff pauses so far, which decides the length of the next one.
    int backoffCount;
    int unknownReplies;
    /// The time from the submission of this call to its deadline.
    long timeoutNanos;
    /// The earliest time of the next attempt.
    long nextAttemptNanos;
    boolean isEnded;

    @Nullable
    Link lastLink;

    Reply lastError = Reply.NULL;
    String lastFailure = "";

    /// Creates a call in the state Waiting.
    ///
    /// @param completion receives the outcome exactly once, and must not call the dispatcher
    public Call(Request request, long deadlineNanos, Consumer<Outcome> completion) {
        this.request = request;
        this.deadlineNanos = deadlineNanos;
        this.completion = completion;
        this.isRead = request.isRead();
    }

    /// Makes this call wait for the earlier calls on its keys in a pipeline, whose timeout replaces the deadline.
    public Call inPipeline(Sequencer sequencer) {
        pipeline = sequencer;
        return this;
    }

    Call asBatch() {
        isBatch = true;
        isRead = request.hasOnlyReads();
        return this;
    }

    /// Makes this call a retry of an earlier call whose outcome was unknown.
    public Call asRetryOf(Identity earlier) {
        identity = earlier;
        mayHaveRun = true;
        isRetryOfEarlierCall = true;
        Request batch = earlier.batch();
        if (batch != null) {
            Consumer<Outcome> ownCompletion = completion;
            request = batch;
            completion = outcome -> ownCompletion.accept(Batch.outcomeOf(batch, earlier.position(), outcome));
        }
        return this;
    }

    /// Ends a call that was never submitted.
    public void refuse(String reason) {
        Outcome.Kind kind = mayHaveRun ? Outcome.Kind.UNKNOWN : Outcome.Kind.NOT_EXECUTED;
        completion.accept(new Outcome(kind, Reply.NULL, reason, null, 0, null, null, identity));
    }

    Request request() {
        return request;
    }

    Identity identity() {
        return identity == null ? Identity.NONE : identity;
    }

    /// Returns whether a slow attempt can be retried on another node. This excludes commands without keys, which
    /// may be slow by nature.
    boolean canFailOver() {
        return isRead
                ? !request.keys().isEmpty() && !request.command().mayBlock()
                : identity().kind() != Identity.Kind.NONE;
    }

    /// Returns whether this call must be sent on the connection that watches its keys.
    boolean isPinned() {
        return request.watchLink() != null && !mayHaveRun;
    }

    /// Returns whether this call only asks for the outcome of a transaction whose watches are lost.
    boolean asksOnlyForOutcome() {
        return request.watchLink() != null && mayHaveRun;
    }
}
