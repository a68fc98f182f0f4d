package io.murmur.sim.raft;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.Shard;
import io.murmur.sim.World;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The clients and the operator of a [ShardSimulation] with transactions across groups, and the checks at its end.
final class CommitWorkload {

    static final String LISTINGS = "listings after a transaction";
    static final String RESOLVED = "transactions that an operator has resolved";
    static final String RESOLVED_WRONGLY = "transactions resolved although their coordinator runs";
    static final String RECOVERED = "transactions ended by recovery";
    static final String RETRIED = "retried attempts";
    static final String LAST_WRITES = "transactions after the faults";

    private static final int CLIENTS = 5;
    private static final long PAUSE_NANOS_MAX = 60 * World.MILLI;

    /// The factor by which the clients' pauses grow after the faults.
    private static final int SLOWER = 15;

    private static final long OPERATOR_NANOS_MAX = 300 * World.MILLI;

    private final ShardSimulation simulation;
    private final World world;
    private final SplittableRandom random;
    private final CommitCalls calls;
    private final CommitStrings strings;
    private final CommitLists lists;
    private final CommitWaits waits;
    private final CommitCalls flushedCalls;

    /// Whether the operator resolves any blocked transaction. If false, the operator resolves only the transactions
    /// of nodes that have left the cluster.
    private final boolean isOperatorHasty;

    private int listed;
    private int stories;
    private boolean isOver;

    CommitWorkload(ShardSimulation simulation, CommitProtocol protocol) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.random = world.stream();
        this.calls = new CommitCalls(simulation, protocol);
        this.strings = new CommitStrings(simulation, calls);
        this.lists = new CommitLists(simulation, calls);
        this.waits = new CommitWaits(simulation, calls);
        this.flushedCalls = new CommitCalls(simulation, protocol, CommitFlush.DATABASE);
        this.isOperatorHasty = random.nextInt(4) > 0;
    }

    void begin() {
        for (int i = 0; i < CLIENTS; i++) {
            pause();
        }
        repeat(1, strings::useScripts);
        repeat(1, then -> new CommitExpiry(simulation, calls, ++stories, then).begin());
        repeat(5, lists::use);
        repeat(3, waits::watch);
        repeat(4, waits::pop);
        if (random.nextBoolean()) {
            // A flush that meets a fault delays all transactions, so half of the runs have none.
            repeat(8, then -> new CommitFlush(simulation, flushedCalls, ++stories, then).begin());
        }
        repeat(1, then -> {
            waits.compareVersions();
            then.run();
        });
        operate();
    }

    /// Starts a client that repeats one action during the faults, at the same moments at which the other clients
    /// act.
    ///
    /// @param periods the client's longest pause, in periods
    private void repeat(int periods, Consumer<Runnable> action) {
        long pause = (1 + random.nextInt(periods)) * PAUSE_NANOS_MAX - world.nanos() % PAUSE_NANOS_MAX;
        if (world.nanos() + pause < ShardSimulation.FAULTS_NANOS) {
            world.after(pause + random.nextLong(4 * World.MILLI), () -> action.accept(() -> repeat(periods, action)));
        }
    }

    /// Clients act at the same moments, so that they collide often although they send little.
    private void pause() {
        long period = PAUSE_NANOS_MAX * (world.nanos() < ShardSimulation.FAULTS_NANOS ? 1 : SLOWER);
        world.after(period - world.nanos() % period + random.nextLong(4 * World.MILLI), () -> act(period));
    }

    private void act(long period) {
        if (isOver) {
            return;
        }
        switch ((int) (world.nanos() / period % 5)) {
            case 0, 2 -> strings.useRegisters(this::soon);
            case 1 -> strings.useAccounts(this::soon);
            case 3 -> lists.use(this::soon);
            default -> {
                if (random.nextInt(3) == 0) {
                    writeAndList();
                } else {
                    strings.useAccounts(this::soon);
                }
            }
        }
    }

    /// Schedules a client's next action. Some clients continue right after a reply, when other groups may not have
    /// finished the transaction.
    private void soon() {
        if (random.nextInt(3) == 0) {
            act(PAUSE_NANOS_MAX);
        } else {
            pause();
        }
    }

    /// Checks that a listing contains a key after the key's `MSET`, and does not contain it after its `DEL`.
    private void writeAndList() {
        listed++;
        String key = CommitCalls.key("listed" + listed, listed);
        String other = CommitCalls.key("listed" + listed, listed + 1);
        listAfter(
                Request.of("MSET", key, "v", other, "v"),
                true,
                () -> listAfter(Request.of("DEL", key, other), false, this::pause));
    }

    private void listAfter(Request command, boolean exists, Runnable then) {
        String key = command.text(1);
        calls.send(command, written -> {
            if (!(written instanceof Outcome.Answered)) {
                pause();
                return;
            }
            calls.send(
                    calls.groupOf(key), new GroupOperation.ListKeys(Key.of(key).hash(), 1, 0), outcome -> {
                        List<Reply> page = CommitCalls.elementsOf(outcome);
                        simulation.verdicts.add(LISTINGS, page == null ? 0 : 1);
                        if (page != null && page.contains(Reply.bulk(key)) != exists) {
                            simulation.violations.add(
                                    "after " + command.text(0) + " " + key + ", a listing has " + page);
                        }
                        then.run();
                    });
        });
    }

    /// Acts as the operator, who inspects the blocked transactions that a random node reports.
    private void operate() {
        simulation
                .nodes
                .get(random.nextInt(simulation.nodes.size()))
                .onShard(shard -> shard.commitCounts().blocked().stream()
                        .map(blocked -> blocked.header().id().coordinator())
                        .distinct()
                        .forEach(coordinator -> resolve(shard, coordinator)));
        world.after(random.nextLong(OPERATOR_NANOS_MAX), this::operate);
    }

    private void resolve(Shard shard, NodeId coordinator) {
        ShardNode node = simulation.nodes.get(simulation.members.indexOf(coordinator));
        boolean isRunning = node.process() > 0;
        if (isOperatorHasty || node.hasLeft()) {
            shard.resolve(coordinator, results -> {
                long ended = results.values().stream()
                        .filter(one -> one != Resolution.UNDECIDED)
                        .count();
                simulation.verdicts.add(RESOLVED, ended);
                simulation.verdicts.add(RESOLVED_WRONGLY, isRunning ? ended : 0);
            });
        }
    }

    /// Stops the clients. After the faults a transaction in all groups must commit.
    void finish() {
        isOver = true;
        List<String> words = IntStream.range(0, simulation.groups.size())
                .boxed()
                .flatMap(number -> Stream.of(CommitCalls.key("last", number), "v"))
                .toList();
        calls.send(CommitCalls.command("MSET", words), this::judgeLast);
    }

    private void judgeLast(Outcome outcome) {
        if (outcome instanceof Outcome.Answered(_, var reply) && reply.equals(Replies.OK)) {
            simulation.verdicts.add(LAST_WRITES, 1);
        } else {
            simulation.violations.add("a transaction after the faults has ended with " + outcome);
        }
    }

    /// @param rows the final rows of each group
    void judge(SortedMap<GroupId, NavigableMap<Key, Row>> rows) {
        calls.judge();
        flushedCalls.judge();
        rows.forEach((group, own) -> {
            if (own.keySet().stream().anyMatch(key -> HiddenKeys.slotOf(key) >= 0)) {
                simulation.violations.add("group " + group + " still has a transaction");
            }
        });
        strings.judge(key -> {
            Row row = Objects.requireNonNull(rows.get(calls.groupOf(key))).get(Key.of(key));
            return row == null ? null : row.item();
        });
        lists.judge(rows);
    }
}
