package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A request on its way through the [Dispatcher], which alone changes it.
///
/// - Waiting -> Sent: its pause is over, and a node is up.
/// - Sent -> Waiting: the attempt was refused for now, or it was lost and may be repeated.
/// - Waiting, Sent -> Ended: it has a final reply, may not be repeated, or has reached its deadline.
public final class Call {

    private final Request request;
    final long deadlineNanos;
    final Consumer<Outcome> completion;

    /// Null until it is first sent.
    @Nullable
    Identity identity;

    /// Whether an attempt without a final reply may have been executed, or may still be.
    boolean mayHaveRun;

    /// The attempts without an end. Only a read can have two.
    final List<Attempt> open = new ArrayList<>(1);

    /// The nodes that it has tried since its last pause.
    final List<Address> tried = new ArrayList<>(1);

    /// Whether it has taken over the identity of an earlier call.
    boolean isContinued;

    int attempts;
    int pauses;
    int unknownReplies;
    long timeoutNanos;
    long dueNanos;
    boolean isEnded;

    @Nullable
    Link lastLink;

    Reply lastError = Reply.NULL;
    String lastTrouble = "";

    /// Creates a call that waits.
    ///
    /// @param completion is called exactly once, and must not call the dispatcher
    public Call(Request request, long deadlineNanos, Consumer<Outcome> completion) {
        this.request = request;
        this.deadlineNanos = deadlineNanos;
        this.completion = completion;
    }

    /// Makes this call the continuation of one whose outcome was unknown.
    public Call continuing(Identity earlier) {
        identity = earlier;
        mayHaveRun = true;
        isContinued = true;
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

    /// Whether another node could take over an attempt that is slow. Commands without keys may be slow by nature.
    boolean canFailOver() {
        return request.isRead()
                ? !request.keys().isEmpty() && !request.command().mayBlock()
                : identity().kind() != Identity.Kind.NONE;
    }

    /// Whether it must be sent on the connection that has its watches.
    boolean isPinned() {
        return request.watchedAt() != null && !mayHaveRun;
    }

    /// Whether it only asks what has become of a transaction whose watches are gone.
    boolean isSettling() {
        return request.watchedAt() != null && mayHaveRun;
    }
}
