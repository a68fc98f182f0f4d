package io.murmur.server.redis.group;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds the reply to `EXEC` for a transaction that also has commands about the server or the connection, such as
/// `INFO`. The client's node executes those commands itself, one at a time, and only after the leader has executed
/// the other commands. This class inserts their replies among the leader's replies.
///
/// The handlers of those commands receive this object as their [Call]. If such a command fails, the error becomes its
/// element of the reply. `EXEC` itself must not fail, because the transaction has already taken effect.
///
/// Used only on the connection's event loop.
final class NodeReplies implements Call {

    private static final long BYTES_MAX = 16L << 20;
    private static final Reply TOO_LARGE = new Reply.Failure(
            "TOOLARGE",
            "the replies about the server in one transaction may have " + (BYTES_MAX >> 20)
                    + " MiB; this command was not executed");

    private final Call execCall;
    private final CommandRegistry registry;
    private final List<Transaction.NodeCommand> commands;
    private final List<Reply> replies = new ArrayList<>();
    private Iterator<Reply> leaderReplies = Collections.emptyIterator();
    private int startedCount;
    private int answeredCount;
    private long replyBytes;
    private boolean isAdvancing;

    NodeReplies(Call execCall, CommandRegistry registry, List<Transaction.NodeCommand> commands) {
        this.execCall = execCall;
        this.registry = registry;
        this.commands = commands;
    }

    /// Executes the commands about the server, and then replies to `EXEC`.
    ///
    /// @param outcome the leader's replies, or the reply that says why the leader did not execute the transaction
    void completeWith(Reply outcome) {
        if (!commands.isEmpty() && outcome instanceof Reply.Array(var elements)) {
            leaderReplies = elements.iterator();
            advance();
        } else {
            execCall.answer(outcome);
        }
    }

    /// Executes commands until one has to wait or all are done. Most handlers reply at once, so this method uses a
    /// loop: recursion through [#answer] could overflow the stack.
    private void advance() {
        isAdvancing = true;
        while (answeredCount == startedCount && startedCount < commands.size()) {
            Transaction.NodeCommand command = commands.get(startedCount++);
            // First copy the leader's replies to the commands that were queued before this one.
            while (replies.size() < command.position()) {
                replies.add(leaderReplies.next());
            }
            if (replyBytes > BYTES_MAX) {
                answer(TOO_LARGE);
            } else {
                runCatchingErrors(() ->
                        registry.entryOf(command.request(), session()).handler().handle(this));
            }
        }
        isAdvancing = false;
        if (answeredCount == commands.size()) {
            leaderReplies.forEachRemaining(replies::add);
            execCall.answer(new Reply.Array(replies));
        }
    }

    private void runCatchingErrors(Runnable step) {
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
        replies.add(reply);
        replyBytes += Replies.estimateBytes(reply);
        answeredCount++;
        if (!isAdvancing) {
            advance();
        }
    }

    @Override
    public Request request() {
        return commands.get(startedCount - 1).request();
    }

    @Override
    public Session session() {
        return execCall.session();
    }

    @Override
    public void answerAndClose(Reply reply) {
        throw new IllegalStateException(request().text(0) + " closes the connection, so it cannot be in a transaction");
    }

    @Override
    public void closeWithoutReply() {
        execCall.closeWithoutReply();
    }

    @Override
    public void submit(ClientOperation operation, Consumer<Outcome> onDone) {
        execCall.submit(operation, outcome -> runCatchingErrors(() -> onDone.accept(outcome)));
    }

    @Override
    public <T extends @Nullable Object> void await(CompletionStage<T> work, Consumer<T> onDone) {
        execCall.await(work, result -> runCatchingErrors(() -> onDone.accept(result)));
    }

    @Override
    public void recordLatency(long readNanos, long dispatchedNanos, List<Span> path) {
        execCall.recordLatency(readNanos, dispatchedNanos, path);
    }

    @Override
    public void setRetainedBytes(long retainedBytes) {
        execCall.setRetainedBytes(replyBytes + retainedBytes);
    }

    @Override
    public boolean renewTimeout() {
        return execCall.renewTimeout();
    }

    @Override
    public void enableLatencyRecording() {
        execCall.enableLatencyRecording();
    }

    @Override
    public List<OperationDelays> delays() {
        return execCall.delays();
    }
}
