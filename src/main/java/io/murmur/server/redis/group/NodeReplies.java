package io.murmur.server.redis.group;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.StepCall;
import io.murmur.server.redis.session.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/// Builds the reply to `EXEC` for a transaction that also has commands about the server or the connection, such as
/// `INFO`. The client's node executes those commands itself, one at a time, and only after the leader has executed
/// the other commands. This class inserts their replies among the leader's replies.
///
/// Used only on the connection's event loop.
final class NodeReplies {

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
                var step = new StepCall(execCall, command.request(), replyBytes, this::answer);
                step.run(() -> registry.entryOf(command.request(), execCall.session())
                        .handler()
                        .handle(step));
            }
        }
        isAdvancing = false;
        if (answeredCount == commands.size()) {
            leaderReplies.forEachRemaining(replies::add);
            execCall.answer(new Reply.Array(replies));
        }
    }

    private void answer(Reply reply) {
        replies.add(reply);
        replyBytes += Replies.estimateBytes(reply);
        answeredCount++;
        if (!isAdvancing) {
            advance();
        }
    }
}
