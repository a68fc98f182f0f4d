package io.murmur.server.redis.command;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.Span;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One execution of a command, as its [CommandHandler] sees it. Through this interface the handler reads the request
/// and the session, submits operations, and sets the reply. Used only on the connection's event loop.
public interface Call {

    Request request();

    /// Returns the request to send to the Raft or Paxos group of the command's keys. It differs from [#request] if
    /// the command is wrapped in `KV.ONCE` or `KV.FENCE`, because the group needs the wrapper too.
    default Request requestForGroup() {
        return request();
    }

    /// Returns the requests of this call. A handler that [takes bursts][CommandHandler#takesBursts] may get several.
    default List<Request> requests() {
        return List.of(request());
    }

    Session session();

    /// Sets the reply. Must be called exactly once, during [CommandHandler#handle] or later. The connection sends
    /// replies in the order of their commands.
    void answer(Reply reply);

    /// Sets the replies to some of the [#requests], beginning with the one at `position`.
    default void answerAt(int position, List<Reply> replies) {
        answer(replies.getFirst());
    }

    /// Ends a command whose reply is delivered as pushes through the subscriber's mailbox, like `SUBSCRIBE`. If the
    /// command is wrapped in another command, its reply is `OK`.
    default void answerByPushes() {
        answer(Replies.OK);
    }

    /// Sets the reply, and closes the connection after it is sent.
    void answerAndClose(Reply reply);

    /// Closes the connection without a reply, after all earlier replies are sent. Used for a client that does not
    /// speak RESP.
    void closeWithoutReply();

    /// Sets the form in which a blocked command starts again, if a move of keys has interrupted it.
    default void restartAs(Request retryCommand) {}

    /// Sends all further commands of the connection to the hidden copy of a move.
    ///
    /// @throws CommandError if this call is a part of another command
    default void useTarget(HiddenTarget target) {
        throw new CommandError("ERR", "KV.MOVE TARGET must be a command of its own");
    }

    /// Submits a leaderless operation. It waits for earlier operations of this connection on the same key, unless all
    /// of them are reads.
    ///
    /// @param onDone receives the outcome on the event loop, never before this method returns
    void submit(ClientOperation operation, Consumer<Outcome> onDone);

    /// Like [#submit], for a step that a further step on the same key may follow. The operation runs alone on its key,
    /// even if it is a read. An operation on that key that `onDone` submits precedes those of later commands.
    void submitStep(ClientOperation.OfKey operation, Consumer<Outcome> onDone);

    /// Continues the command when work on another thread completes, without blocking. If the work fails, its
    /// exception becomes the error reply, just like an exception from the handler.
    ///
    /// @param onDone receives the result on the event loop
    <T extends @Nullable Object> void await(CompletionStage<T> work, Consumer<T> onDone);

    /// Continues the command with `step` on the event loop, like [#await]. May be called from any thread.
    default void resume(Runnable step) {
        await(CompletableFuture.completedFuture(step), Runnable::run);
    }

    /// Declares that the command only sends one request and relays the reply, which takes almost no time. Such
    /// commands of a pipeline form a *run*, and share their clock readings.
    ///
    /// @return the monotonic time at which the request is sent
    default long joinRun() {
        return System.nanoTime();
    }

    /// Returns whether anything will use the breakdown of the command's latency if the command ends now. That is the
    /// case if the command is slow, if the client has asked for it, or if commands are being sampled.
    default boolean needsLatency() {
        return true;
    }

    /// Records the latency of a request that did not go through [#submit], such as a request to a Raft group.
    ///
    /// @param readNanos the monotonic time at which the server had read the command
    /// @param dispatchedNanos the monotonic time at which the request left the server, after waiting for earlier
    ///     commands of its connection
    /// @param path the stages of the request after `dispatchedNanos`, in order
    void recordLatency(long readNanos, long dispatchedNanos, List<Span> path);

    /// Reports that the command still holds only `bytes` of the outcomes received so far. The rest stops counting
    /// towards the memory limits.
    void setRetainedBytes(long bytes);

    /// Restarts the timeout of a command that has many steps.
    ///
    /// @return false if the command should stop, because the client has disconnected or the server is stopping
    boolean renewTimeout();

    /// Turns on detailed latency recording for all operations that are submitted from now on.
    void enableLatencyRecording();

    /// Returns the latencies of the finished operations, in the order in which they finished. The list is empty
    /// unless [#enableLatencyRecording] was called.
    List<OperationDelays> delays();

    /// The latency of one operation, measured from the arrival of the command or from the end of the previous
    /// operation.
    ///
    /// @param operation null for a request to a Raft or Paxos group
    record OperationDelays(@Nullable ClientOperation operation, LatencyBreakdown latency) {}
}
