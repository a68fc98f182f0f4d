package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.backup.KeyDumps;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.command.HiddenTarget;
import io.murmur.server.redis.session.SessionDirectory;
import io.murmur.shard.GroupPlan;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/// Handles the subcommands of `KV.MOVE`, which `bin/murmur plan commit --move-keys` sends.
///
/// @param targetOf returns the commands of the hidden copy for a run
public record MoveCommands(
        MoveServices services,
        SessionDirectory sessions,
        GroupQueries queries,
        KeyDumps dumps,
        LongFunction<HiddenTarget> targetOf) {

    public static final Reply.Failure ENDED =
            new Reply.Failure("MOVEENDED", "this move has ended, or another command has taken it over");

    /// The code of the error after which the mover must start a new run, because names of changed keys were lost.
    public static final String LOST = "MOVELOST";

    private static final int HOLD_MILLIS_MAX = 60_000;
    private static final SecureRandom TICKETS = new SecureRandom();

    private static final Reply NEEDS_ALL_KEYS =
            new Reply.Failure("NOPERM", "a move reads and writes all keys, so its user needs the rule allkeys");

    public void registerIn(CommandRegistry registry) {
        registry.serve("KV.MOVE BEGIN", inRun(this::begin))
                .serve("KV.MOVE CHANGES", inRun(this::changes))
                .serveExclusively("KV.MOVE DUMP", inRun(call -> dumps.reply(call, 3)))
                .serve("KV.MOVE DRAIN", inRun(this::drain))
                .serve("KV.MOVE SETTLE", inRun(this::settle))
                .serveExclusively("KV.MOVE TARGET", inRun(this::target));
    }

    /// Registers the subcommands where no move can be driven.
    public static void registerEndedIn(CommandRegistry registry) {
        for (String name : List.of("BEGIN", "CHANGES", "DUMP", "DRAIN", "SETTLE", "TARGET")) {
            registry.serve("KV.MOVE " + name, call -> call.answer(ENDED));
        }
    }

    /// Every subcommand names its run first.
    private CommandHandler inRun(CommandHandler handler) {
        return CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, call -> {
            if (services.gate().isOpen(runOf(call))) {
                handler.handle(call);
            } else {
                call.answer(ENDED);
            }
        });
    }

    private static long runOf(Call call) {
        return call.request().number(2);
    }

    /// Handles `BEGIN run`, which starts to note changed keys. The reply is the ticket.
    private void begin(Call call) {
        long ticket = TICKETS.nextLong(1, Long.MAX_VALUE);
        services.changes().begin(ticket);
        call.answer(Reply.number(ticket));
    }

    /// Handles `CHANGES run ticket page hold-millis writes-per-second`. The reply has the names, and flags for the last
    /// page, and for new fencing tokens, fences and replies of `KV.ONCE`.
    private void changes(Call call) {
        Request request = call.request();
        ChangedKeys.Page page = services.changes().take(request.number(3), request.number(4));
        if (page == null) {
            throw new CommandError(LOST, "a node has restarted, or has had no room for the names of changed keys");
        }
        CommandGate gate = services.gate();
        gate.renew(request.number(5, 0, HOLD_MILLIS_MAX), request.number(6, 0, Integer.MAX_VALUE));
        call.answer(Reply.array(
                new Reply.Array(page.keys().stream()
                        .<Reply>map(key -> Reply.bulk(key.bytes()))
                        .toList()),
                flag(page.isLast()),
                flag(gate.mayHaveIssuedTokens(runOf(call))),
                flag(gate.hasUsedFences(runOf(call))),
                flag(gate.hasUsedOnce(runOf(call)))));
    }

    private static Reply flag(boolean isSet) {
        return Reply.number(isSet ? 1 : 0);
    }

    /// Handles `DRAIN run pause`. It replies with 1 once no command of this node's clients can use the namespace, and
    /// with 0 if the pause has ended.
    private void drain(Call call) {
        long pause = call.request().number(3);
        KeyMove move = services.gate().openMove();
        if (move != null && move.sinceEpoch() < pause) {
            throw new CommandError("TRYAGAIN", "this node has not learned of the pause yet");
        }
        List<CompletableFuture<Boolean>> drained = sessions.all().stream()
                .map(session -> session.link().drainForMove(pause).toCompletableFuture())
                .toList();
        call.await(
                CompletableFuture.allOf(drained.toArray(CompletableFuture<?>[]::new)),
                _ -> call.answer(flag(drained.stream().allMatch(CompletableFuture::join))));
    }

    /// Handles `SETTLE run`. It replies when the leaders of a `raft` source have applied, and so have noted, every
    /// change that a client can know of. Other protocols note a change before they acknowledge it.
    private void settle(Call call) {
        GroupPlan plan = queries.plan();
        KeyMove move = services.gate().openMove();
        List<CompletableFuture<Reply>> replies = plan.replicas().keySet().stream()
                .filter(group -> move != null
                        && plan.namespaceOf(group).name().equals(move.namespace())
                        && !plan.namespaceOf(group).isPaxos())
                .map(this::settle)
                .toList();
        call.await(
                GroupQueries.allOf(replies), reply -> call.answer(reply instanceof Reply.Failure ? reply : Replies.OK));
    }

    /// A listing waits for prepared transactions. The barrier waits for writes that were acknowledged before the leader
    /// committed them, and reports a flush that has yet to delete its keys.
    private CompletableFuture<Reply> settle(GroupId group) {
        return queries.send(group, 0, new GroupOperation.ListKeys(0, 1, 0))
                .thenCompose(listed -> listed instanceof Reply.Failure
                        ? CompletableFuture.completedFuture(listed)
                        : queries.send(group, 0, new GroupOperation.Barrier()))
                .thenApply(reply -> reply.equals(Replies.NULL) ? FailureReplies.of(Failure.TRY_AGAIN) : reply);
    }

    /// Handles `TARGET run`, after which the commands of the connection use the hidden copy.
    private void target(Call call) {
        call.useTarget(targetOf.apply(runOf(call)));
        call.answer(Replies.OK);
    }
}
