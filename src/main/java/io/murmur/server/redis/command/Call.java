package io.murmur.server.redis.command;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.Span;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One command of one connection, as its handler sees it. Used on the connection's event loop only.
public interface Call {

    Request request();

    /// What the leader of its keys gets, if they have one.
    default Request sent() {
        return request();
    }

    Session session();

    /// Sets the reply. Must be called exactly once, during [CommandHandler#handle] or later. The connection sends
    /// replies in the order of their commands.
    void answer(Reply reply);

    /// Ends a command whose answer is in the mailbox of the subscriber. As a part of another command it answers `OK`.
    default void answerByPushes() {
        answer(Replies.OK);
    }

    /// Sets the reply, and closes the connection after it is sent.
    void answerAndClose(Reply reply);

    /// Closes the connection without a reply, after all earlier replies are sent: the client does not speak RESP.
    void hangUp();

    /// Submits an operation. It starts after earlier operations of this connection on the same key that must
    /// not run beside it.
    ///
    /// @param then receives the outcome on the event loop, never before this method returns
    void submit(ClientOperation operation, Consumer<Outcome> then);

    /// Waits for work on another thread. An exception of it becomes the reply, as one that the handler throws.
    ///
    /// @param then receives the result on the event loop
    <T extends @Nullable Object> void await(CompletionStage<T> work, Consumer<T> then);

    /// Tells where time went that was not spent on operations.
    ///
    /// @param readNanos when the server had read the command, in monotonic time
    /// @param leftNanos when it left the server, after earlier ones of its connection
    /// @param path in order, from then on
    void spent(long readNanos, long leftNanos, List<Span> path);

    /// Tells that the command holds only `bytes` of the outcomes received so far.
    void keepOnly(long bytes);

    /// Restarts the timeout, for a command of many steps.
    ///
    /// @return false if the command should stop, because the client has disconnected or the server stops
    boolean renew();

    /// Records latencies in detail for all operations that are submitted from now on.
    void wantDelays();

    /// Latencies of finished operations, in the order in which they finished. Empty unless [#wantDelays] was
    /// called.
    List<OperationDelays> delays();

    /// The latency of one operation, or of the way to a leader, measured from the arrival of the command or from
    /// the end of the previous operation.
    record OperationDelays(@Nullable ClientOperation operation, LatencyBreakdown latency) {}
}
