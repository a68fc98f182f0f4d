package io.murmur.server.redis.command;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One command of a transaction that its ordinary handler executes. If the command fails, the error becomes its reply.
/// `EXEC` itself must not fail, because other commands may have taken effect.
///
/// @param exec the call of `EXEC`
/// @param heldBytes the memory of the replies that `EXEC` has collected
public record StepCall(Call exec, Request request, long heldBytes, Consumer<Reply> onReply) implements Call {

    /// Runs a part of the command, and replies with the error that it throws.
    public void run(Runnable step) {
        try {
            step.run();
        } catch (CommandError error) {
            answer(error.reply());
        } catch (MalformedBytes malformed) {
            answer(Reply.error(String.valueOf(malformed.getMessage())));
        } catch (RejectedExecutionException overloaded) {
            answer(new Reply.Failure("OVERLOADED", String.valueOf(overloaded.getMessage())));
        }
    }

    @Override
    public void answer(Reply reply) {
        onReply.accept(reply);
    }

    @Override
    public Session session() {
        return exec.session();
    }

    @Override
    public void answerAndClose(Reply reply) {
        throw new IllegalStateException(request.text(0) + " closes the connection, so it cannot be in a transaction");
    }

    @Override
    public void closeWithoutReply() {
        exec.closeWithoutReply();
    }

    @Override
    public void submit(ClientOperation operation, Consumer<Outcome> onDone) {
        exec.submit(operation, outcome -> run(() -> onDone.accept(outcome)));
    }

    @Override
    public void submitStep(ClientOperation.OfKey operation, Consumer<Outcome> onDone) {
        exec.submitStep(operation, outcome -> run(() -> onDone.accept(outcome)));
    }

    @Override
    public <T extends @Nullable Object> void await(CompletionStage<T> work, Consumer<T> onDone) {
        exec.await(work, result -> run(() -> onDone.accept(result)));
    }

    @Override
    public void recordLatency(long readNanos, long dispatchedNanos, List<Span> path) {
        exec.recordLatency(readNanos, dispatchedNanos, path);
    }

    @Override
    public void setRetainedBytes(long retainedBytes) {
        exec.setRetainedBytes(heldBytes + retainedBytes);
    }

    @Override
    public boolean renewTimeout() {
        return exec.renewTimeout();
    }

    @Override
    public void enableLatencyRecording() {
        exec.enableLatencyRecording();
    }

    @Override
    public List<OperationDelays> delays() {
        return exec.delays();
    }
}
