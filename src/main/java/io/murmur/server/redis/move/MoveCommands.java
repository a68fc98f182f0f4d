package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.backup.KeyDumps;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.HiddenTarget;
import io.murmur.server.redis.scripts.NodeScripts;
import io.murmur.server.redis.session.SessionDirectory;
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
        SentCommands sent,
        NodeScripts scripts,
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
        var groups = new GroupSteps(services, queries);
        registry.serve(
                        "KV.MOVE SENT",
                        CommandHandler.needingAllKeys(
                                NEEDS_ALL_KEYS,
                                call -> call.answer(sent.describe(call.request().text(2)))))
                .serve("KV.MOVE BEGIN", inRun(this::begin))
                .serve("KV.MOVE CHANGES", inRun(this::changes))
                .serveExclusively("KV.MOVE DUMP", inRun(call -> dumps.reply(call, 3)))
                .serve("KV.MOVE LATENCY", inRun(this::latency))
                .serve("KV.MOVE DRAIN", inRun(this::drain))
                .serve("KV.MOVE ROWS", inRun(groups::readRows))
                .serve("KV.MOVE SPEND", inRun(groups::spend))
                .serve("KV.MOVE SCRIPTS", inRun(this::listScripts))
                .serve("KV.MOVE SETTLE", inRun(groups::settle))
                .serve("KV.MOVE APPLIED", inRun(groups::checkApplied))
                .serveExclusively("KV.MOVE TARGET", inRun(this::target));
    }

    /// Registers the subcommands where no move can be driven.
    public static void registerEndedIn(CommandRegistry registry) {
        String names = "SENT BEGIN CHANGES DUMP LATENCY ROWS SPEND SCRIPTS DRAIN SETTLE APPLIED TARGET";
        for (String name : names.split(" ", -1)) {
            registry.serve("KV.MOVE " + name, call -> call.answer(ENDED));
        }
    }

    /// Every subcommand of a run names it first.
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
    /// page and for new fencing tokens.
    private void changes(Call call) {
        if (!services.hasDiskRoom().getAsBoolean()) {
            // A replica stores what others have accepted, so the copy would use up its reserve.
            throw new CommandError("DISKFULL", "the disk of a node is full; murmur status names it");
        }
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
                flag(gate.mayHaveIssuedTokens(runOf(call)))));
    }

    /// Handles `LATENCY run`. The reply is in microseconds.
    private void latency(Call call) {
        call.answer(Reply.number(services.gate().writeLatency().takeMeanMicros()));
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

    private void listScripts(Call call) {
        call.answer(new Reply.Array(scripts.loaded().stream()
                .<Reply>map(code -> Reply.bulk(code.bytes()))
                .toList()));
    }

    /// Handles `TARGET run`, after which the commands of the connection use the hidden copy.
    private void target(Call call) {
        call.useTarget(targetOf.apply(runOf(call)));
        call.answer(Replies.OK);
    }
}
