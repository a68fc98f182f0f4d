package io.murmur.server.redis.group;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.command.CommandRegistry.Entry;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.scripts.ScriptSubcommands;
import io.murmur.server.redis.session.Transaction;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Creates the handlers that execute the decisions of [GroupRouter]. Each method returns an [Entry], and nothing is
/// sent until the connection calls the handler of that entry. An ordinary `SET` uses [#sendOrdinary].
final class GroupHandlers {

    /// Marks the handler of a command that [GroupRouter] has taken. `KV.ONCE` and `KV.FENCE` may wrap only such
    /// commands.
    record Routed(CommandHandler handler, boolean takesBursts) implements CommandHandler {

        Routed(CommandHandler handler) {
            this(handler, false);
        }

        @Override
        public void handle(Call call) {
            handler.handle(call);
        }
    }

    private final GroupSender sender;
    private final GroupTransactions transactions;
    private final ScriptBroadcast scripts;

    GroupHandlers(GroupSender sender, GroupTransactions transactions, ScriptSubcommands scripts) {
        this.scripts = new ScriptBroadcast(sender, scripts);
        this.sender = sender;
        this.transactions = transactions;
    }

    /// Returns an entry that sends an [OrdinaryCommand] to the group of its key.
    Entry sendOrdinary(CommandFacts facts, boolean isRead, GroupId group) {
        CommandHandler handler = call -> {
            if (call instanceof InnerCall) {
                // A wrapper such as `KV.ONCE` can make the command a write, or add a second request.
                send(call, facts, group, false);
            } else {
                sender.sendOrdinary(call, group, isRead);
            }
        };
        // In Paxos, a request waits for the reply to the previous one. The connection may replace the error of a scan.
        boolean takesBursts =
                !sender.plan().namespaceOf(group).isPaxos() && !facts.name().endsWith("SCAN");
        return new Entry(facts, facts.displayName(), new Routed(handler, takesBursts), false, false);
    }

    /// Returns an entry that sends a command to the one group that has all its keys.
    Entry sendToGroup(CommandFacts facts, Request request, GroupId group) {
        boolean mayFlush = Transaction.mayFlush(request);
        return routedEntry(facts, call -> send(call, facts, group, mayFlush), mayBlock(facts) || mayFlush);
    }

    private void send(Call call, CommandFacts facts, GroupId group, boolean mayFlush) {
        GroupRequest request = GroupSender.requestOf(call, new GroupOperation.Command(call.requestForGroup()));
        Consumer<Reply> onReply = replyHandler(call, facts, group, request);
        if (isWritingScript(facts)) {
            // A script may call FLUSHDB or FLUSHALL, which needs extra checks (see `GuardedFlush`).
            sender.sendWithFlushGuard(call, group, request, mayFlush, onReply);
        } else if (isRead(call, facts) && !call.requestForGroup().is(0, OnceCommands.NAME)) {
            sender.sendRead(call, group, blockingIfAllowed(request, call, facts), onReply);
        } else {
            sender.send(call, group, isRead(call, facts), blockingIfAllowed(request, call, facts), onReply);
        }
    }

    /// Returns an entry that executes a command atomically on several groups, with the commit protocol of their
    /// namespace.
    ///
    /// @param group the group of the first key
    Entry sendAcrossGroups(CommandFacts facts, GroupId group, List<Key> keys, GroupPlan plan) {
        CommandHandler handler = call -> {
            CrossGroup operation = CrossGroupCommands.buildOperation(call, facts, keys, plan);
            GroupRequest request = GroupSender.requestOf(call, operation);
            Consumer<Reply> onReply = replyHandler(call, facts, group, request);
            sender.send(call, group, operation.isRead(), blockingIfAllowed(request, call, facts), onReply);
        };
        return routedEntry(facts, handler, mayBlock(facts));
    }

    /// Returns an entry that sends a subcommand of `SCRIPT` to every group.
    Entry sendToAllGroups(CommandFacts facts) {
        return new Entry(facts, facts.displayName(), scripts::handle, true, false);
    }

    /// Returns an entry that executes `WATCH`.
    ///
    /// @param group the group of the first key
    Entry watch(CommandFacts facts, GroupId group, List<Key> keys) {
        return new Entry(facts, facts.displayName(), call -> transactions.watch(call, group, keys), true, false);
    }

    /// Returns an entry that adds a command to the open transaction.
    ///
    /// @param group the group of the command's keys; null if it has no keys
    static Entry queue(CommandFacts facts, @Nullable GroupId group) {
        CommandHandler handler =
                call -> call.answer(call.session().queue(new Transaction.Queued(facts, call.request()), group));
        return routedEntry(facts, handler, false);
    }

    /// Returns an entry that rejects a command with `error`.
    static Entry reject(CommandFacts facts, Reply error) {
        return routedEntry(facts, call -> call.answer(call.session().refuse(error)), false);
    }

    /// Returns an entry whose handler is marked as [Routed].
    ///
    /// @param runsAlone whether the command must not overlap with other commands of its connection
    static Entry routedEntry(CommandFacts facts, CommandHandler handler, boolean runsAlone) {
        return new Entry(facts, facts.displayName(), new Routed(handler), runsAlone, false);
    }

    /// Returns the callback that passes the group's reply to the client. Only for `KV.ONCE` with a sequence number,
    /// [Settlement] may have the group store the reply first.
    private Consumer<Reply> replyHandler(Call call, CommandFacts facts, GroupId group, GroupRequest request) {
        return new Settlement(sender, call, group, request).wrap(() -> firstKey(facts, call.request()), call::answer);
    }

    private static byte[] firstKey(CommandFacts facts, Request request) {
        List<Integer> positions = CommandKeys.positionsOf(facts, request);
        return positions.isEmpty() ? Settlement.NO_KEY : request.bytesAt(positions.getFirst());
    }

    /// Returns whether a command changes nothing. Even a read-only command writes if it is wrapped in `KV.FENCE`, which
    /// stores the token, or in `KV.ONCE` with a sequence number, which stores the reply.
    private static boolean isRead(Call call, CommandFacts facts) {
        return facts.flags().contains("readonly")
                && !FencedCommands.isFenced(call.requestForGroup())
                && !call.requestForGroup().is(0, Sequenced.RUN);
    }

    /// Allows the request of a blocking command, such as `BLPOP`, to wait for data. A command that is wrapped in
    /// another command never waits, just as in a transaction.
    private static GroupRequest blockingIfAllowed(GroupRequest request, Call call, CommandFacts facts) {
        return mayBlock(facts) && !(call instanceof InnerCall) ? request.asBlocking() : request;
    }

    private static boolean mayBlock(CommandFacts facts) {
        return facts.flags().contains("blocking");
    }

    private static boolean isWritingScript(CommandFacts facts) {
        return facts.name().equals("EVAL")
                || facts.name().equals("EVALSHA")
                || facts.name().equals("FCALL");
    }
}
