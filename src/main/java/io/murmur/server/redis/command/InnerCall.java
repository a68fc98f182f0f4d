package io.murmur.server.redis.command;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A command that is executed as part of another command, such as `KV.DELAYS`, `KV.ONCE` or `KV.FENCE`. The outer
/// command's reply is built from the reply or error of this command.
///
/// @param requestForGroup the request to send to the Raft or Paxos group of the command's keys, if they have one
/// @param toOuterReply builds the outer reply from the inner reply
public record InnerCall(
        Call outer, Request request, Request requestForGroup, BiFunction<Reply, Call, Reply> toOuterReply)
        implements Call {

    @Override
    public Session session() {
        return outer.session();
    }

    @Override
    public void answer(Reply reply) {
        outer.answer(toOuterReply.apply(reply, outer));
    }

    @Override
    public void answerAndClose(Reply reply) {
        outer.answerAndClose(toOuterReply.apply(reply, outer));
    }

    @Override
    public void closeWithoutReply() {
        outer.closeWithoutReply();
    }

    @Override
    public void submit(ClientOperation operation, Consumer<Outcome> onDone) {
        outer.submit(operation, onDone);
    }

    @Override
    public void submitStep(ClientOperation.OfKey operation, Consumer<Outcome> onDone) {
        outer.submitStep(operation, onDone);
    }

    @Override
    public <T extends @Nullable Object> void await(CompletionStage<T> work, Consumer<T> onDone) {
        outer.await(work, onDone);
    }

    @Override
    public void recordLatency(long readNanos, long dispatchedNanos, List<Span> path) {
        outer.recordLatency(readNanos, dispatchedNanos, path);
    }

    @Override
    public void setRetainedBytes(long bytes) {
        outer.setRetainedBytes(bytes);
    }

    @Override
    public boolean renewTimeout() {
        return outer.renewTimeout();
    }

    @Override
    public void enableLatencyRecording() {
        outer.enableLatencyRecording();
    }

    @Override
    public List<OperationDelays> delays() {
        return outer.delays();
    }
}
