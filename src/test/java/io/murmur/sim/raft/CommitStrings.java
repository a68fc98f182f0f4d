package io.murmur.sim.raft;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.engine.keyspace.Item;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.lab.linear.Verdict;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends commands on strings in several groups. All replies and the final rows must fit one order, which is strict
/// serializability. Transfers keep the total of the accounts at zero, so every read of all accounts must show that
/// total.
final class CommitStrings {

    static final String TOTALS = "totals of accounts";
    static final String WATCHED = "transfers with WATCH";

    static final String SCRIPTS = "transactions with scripts";

    private static final String TRANSFER =
            "return {redis.call('decrby', KEYS[1], ARGV[1]), redis.call('incrby', KEYS[2], ARGV[1])}";

    /// The number of keys in a family. Two of them share a group.
    private static final int KEYS = 4;

    /// The number of operations after which clients switch to new keys, so that each search for an order stays
    /// short.
    private static final int GENERATION = 60;

    private static final long RUNS_MAX = 300_000;

    private final ShardSimulation simulation;
    private final CommitCalls calls;
    private final World world;
    private final SplittableRandom random;
    private final List<Operation> history = new ArrayList<>();
    private final Set<String> used = new TreeSet<>();
    private int operations;

    CommitStrings(ShardSimulation simulation, CommitCalls calls) {
        this.simulation = simulation;
        this.calls = calls;
        this.world = simulation.world;
        this.random = world.stream();
    }

    /// Returns the current keys of a family, in random order.
    private List<String> draw(String family) {
        String name = family + operations++ / GENERATION;
        List<String> keys = new ArrayList<>();
        for (int number = 0; number < KEYS; number++) {
            keys.add(random.nextInt(number + 1), CommitCalls.key(name, number));
        }
        used.addAll(keys);
        return keys;
    }

    void useRegisters(Runnable then) {
        List<String> keys = draw("register");
        String one = keys.get(0);
        String other = keys.get(1);
        String value = "v" + operations;
        List<Request> commands = switch (random.nextInt(12)) {
            case 0 -> List.of(Request.of("MSET", one, value, other, value));
            case 1 -> List.of(Request.of("MSET", one, value, other, value, keys.get(2), value));
            case 2 -> List.of(Request.of("DEL", one, other));
            case 3 -> List.of(Request.of("RENAME", one, other));
            case 4 -> List.of(Request.of("GET", one), Request.of("SET", other, value));
            case 5 -> List.of(Request.of("COPY", one, other, "REPLACE"), Request.of("APPEND", one, value));
            case 6, 7 -> List.of(Request.of("SET", one, value));
            case 8 -> List.of(Request.of("APPEND", one, value));
            case 9 -> List.of(Request.of("GET", one));
            default -> List.of(CommitCalls.command("MGET", keys));
        };
        send(commands, _ -> then.run());
    }

    void useAccounts(Runnable then) {
        List<String> keys = draw("account");
        int amount = 1 + random.nextInt(1_000);
        List<Request> transfer = List.of(
                Request.of("INCRBY", keys.get(0), Integer.toString(-amount)),
                Request.of("INCRBY", keys.get(1), Integer.toString(amount)));
        switch (random.nextInt(6)) {
            case 0, 1 -> send(transfer, _ -> then.run());
            case 2 -> new WatchedTransfer(transfer, then).proceed();
            case 3 -> send(List.of(Request.of("GET", keys.getFirst())), _ -> then.run());
            default ->
                send(List.of(CommitCalls.command("MGET", keys)), outcome -> {
                    judgeTotal(CommitCalls.elementsOf(outcome));
                    then.run();
                });
        }
    }

    /// Reads and transfers with scripts. The history records the equivalent plain commands.
    void useScripts(Runnable then) {
        List<String> keys = draw("account");
        String amount = Integer.toString(1 + random.nextInt(1_000));
        Request debit = Request.of("INCRBY", keys.get(0), "-" + amount);
        Request credit = Request.of("INCRBY", keys.get(1), amount);
        List<Request> transfer = List.of(debit, credit);
        List<Request> reads = keys.stream().map(key -> Request.of("GET", key)).toList();
        Consumer<Outcome> counted = outcome -> {
            simulation.verdicts.add(SCRIPTS, outcome instanceof Outcome.Answered ? 1 : 0);
            then.run();
        };
        switch (random.nextInt(5)) {
            case 0 ->
                send(List.of(Request.of("EVAL", TRANSFER, "2", keys.get(0), keys.get(1), amount)), transfer, counted);
            case 1 -> send(List.of(inOwnGroup(debit), inOwnGroup(credit)), transfer, counted);
            // This script usually runs in a different group than the one that holds its key.
            case 2 -> send(List.of(debit, CommitCalls.undeclared(credit, keys.get(2))), transfer, counted);
            default ->
                send(reads.stream().map(CommitStrings::inOwnGroup).toList(), reads, outcome -> {
                    judgeTotal(CommitCalls.elementsOf(outcome));
                    counted.accept(outcome);
                });
        }
    }

    private static Request inOwnGroup(Request command) {
        return CommitCalls.undeclared(command, "beside " + command.text(1));
    }

    private void send(List<Request> commands, Consumer<Outcome> then) {
        send(commands, commands, then);
    }

    private void send(List<Request> actual, List<Request> commands, Consumer<Outcome> then) {
        long sent = world.nanos();
        calls.send(actual, List.of(), outcome -> {
            record(commands, sent, outcome);
            then.accept(outcome);
        });
    }

    private void record(List<Request> commands, long sentNanos, Outcome outcome) {
        history.add(new Operation("client " + history.size(), commands, commands.size() > 1, sentNanos, outcome));
    }

    private static long balanceIn(Reply reply) {
        return reply.equals(Replies.NULL) ? 0 : Long.parseLong(reply.toString());
    }

    private void judgeTotal(@Nullable List<Reply> balances) {
        if (balances != null) {
            simulation.verdicts.add(TOTALS, 1);
            if (balances.stream().mapToLong(CommitStrings::balanceIn).sum() != 0) {
                simulation.violations.add("the total of the accounts has changed: " + balances);
            }
        }
    }

    /// @param rows returns the final row of a key
    void judge(Function<String, @Nullable Item> rows) {
        for (String key : used) {
            Item item = rows.apply(key);
            Reply value = item == null
                    ? Replies.NULL
                    : Reply.bulk(item.content().value().bytes());
            record(List.of(Request.of("GET", key)), world.nanos(), new Outcome.Answered(world.nanos(), value));
        }
        Verdict verdict = new LinearizabilityChecker(RUNS_MAX).check(history);
        if (verdict instanceof Verdict.Undecided) {
            simulation.verdicts.add(RaftWorkload.UNDECIDED, 1);
        } else if (verdict instanceof Verdict.NotLinearizable) {
            simulation.violations.add(verdict.toString());
        } else {
            simulation.verdicts.add(
                    RaftWorkload.LINEARIZABLE,
                    history.stream().filter(Operation::isAnswered).count());
        }
    }

    /// Watches and reads both accounts, and then sets them. If `WATCH` works, that is equivalent to two increments,
    /// so the history records the increments.
    private final class WatchedTransfer {

        private final List<Request> increments;
        private final Runnable then;
        private final List<GroupMessage.Watched> watched = new ArrayList<>();
        private final List<Request> writes = new ArrayList<>();
        private final List<Reply> balances = new ArrayList<>();

        WatchedTransfer(List<Request> increments, Runnable then) {
            this.increments = increments;
            this.then = then;
        }

        void proceed() {
            if (writes.size() == increments.size()) {
                execute();
                return;
            }
            Request increment = increments.get(writes.size());
            String key = increment.text(1);
            calls.watch(key, then, version -> {
                watched.add(version);
                calls.ask(Request.of("GET", key), then, reply -> {
                    long balance = balanceIn(reply) + increment.number(2);
                    writes.add(Request.of("SET", key, Long.toString(balance)));
                    balances.add(Reply.number(balance));
                    proceed();
                });
            });
        }

        private void execute() {
            long sent = world.nanos();
            calls.send(writes, watched, outcome -> {
                boolean isDone = CommitCalls.elementsOf(outcome) != null;
                simulation.verdicts.add(WATCHED, isDone ? 1 : 0);
                record(
                        increments,
                        sent,
                        isDone ? new Outcome.Answered(world.nanos(), new Reply.Array(balances)) : outcome);
                then.run();
            });
        }
    }
}
