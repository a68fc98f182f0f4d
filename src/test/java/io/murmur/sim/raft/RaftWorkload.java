package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.lab.linear.Verdict;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Message;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.Verdicts;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the clients of one Raft group and checks their replies.
final class RaftWorkload {

    // The names of the checkers' counters.
    static final String LINEARIZABLE = "replies in linearizable histories";
    static final String UNDECIDED = "undecided histories";
    static final String OWN_KEYS = "replies for keys of one client";
    static final String ORDERED_REPLIES = "replies in the order of their connection";
    static final String INCREMENTS = "increments with WATCH";
    static final String JOBS = "pushed jobs";
    static final String EQUAL_ROWS = "rows compared between replicas";
    static final String LAST_READS = "reads after the faults";

    private static final int ANSWER_MILLIS = 3_000;
    private static final long RUNS_MAX = 3_000_000;

    /// The nodes to which the clients connect.
    interface Nodes {

        int count();

        /// Identifies the process of a node; 0 if there is none.
        long processOf(int node);

        void call(int node, GroupRequest request, int timeoutMillis);
    }

    private final World world;
    private final Nodes nodes;
    private final long seed;
    private final List<String> violations;
    private final Verdicts verdicts;
    private final RaftQueue queue;
    private final List<RaftClient> clients = new ArrayList<>();
    private final List<RaftCounter> counters = new ArrayList<>();
    private final List<RaftOrder> orders = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();
    private final TreeMap<Long, Operation> lastReads = new TreeMap<>();
    private final LookupTable<Long, RaftWaiter> waiting = new LookupTable<>();
    private long numbers;
    private boolean isOver;

    /// @param numbers the number after which the ids of this workload's requests and connections begin
    RaftWorkload(World world, Nodes nodes, long seed, long numbers, List<String> violations, Verdicts verdicts) {
        this.world = world;
        this.nodes = nodes;
        this.seed = seed;
        this.numbers = numbers;
        this.violations = violations;
        this.verdicts = verdicts;
        this.queue = new RaftQueue(this, seed);
    }

    /// Starts the clients.
    void begin(int connections) {
        for (int i = 0; i < connections; i++) {
            clients.add(new RaftClient(this));
        }
        counters.add(new RaftCounter(this));
        counters.add(new RaftCounter(this));
        // Odd seeds have no queue and no order checks, so that odd seeds which once found a bug keep their runs.
        if (seed % 2 == 0) {
            queue.act();
            for (int node = 0; node < nodes.count(); node++) {
                orders.add(new RaftOrder(this, node, seed, violations::add));
            }
        }
    }

    void stop() {
        isOver = true;
    }

    /// Stops the clients and reads through each node. After the faults, all nodes must reply with the same data.
    void finish() {
        stop();
        for (int place = 0; place < nodes.count(); place++) {
            if (nodes.processOf(place) > 0) {
                String name = "last client of node " + place;
                long id = nextNumber();
                Operation read =
                        Operation.single(name, world.nanos(), new Outcome.Unanswered(), "MGET", "key0", "key1", "key2");
                lastReads.put(id, read);
                call(
                        place,
                        new GroupRequest(
                                id,
                                id,
                                0,
                                new GroupOperation.Command(read.commands().getFirst())),
                        ANSWER_MILLIS);
            }
        }
    }

    /// Checks all replies that the clients received.
    ///
    /// @param replicas the rows of each replica at the end
    void judge(List<NavigableMap<Key, Row>> replicas) {
        clients.forEach(RaftClient::end);
        lastReads.values().forEach(read -> violations.add(read.client() + " was not answered"));
        NavigableMap<Key, Row> rows = replicas.getFirst();
        for (NavigableMap<Key, Row> other : replicas.subList(1, replicas.size())) {
            judged(EQUAL_ROWS, other.size());
            if (!other.equals(rows)) {
                violations.add("rows differ at the end: " + differences(rows, other));
            }
        }
        judgeHistory();
        judgeCounters(rows);
        queue.judge(rows, violations::add);
    }

    /// Lists the keys whose rows differ, each with the indexes of the entries that wrote its two rows.
    private static List<String> differences(Map<Key, Row> first, Map<Key, Row> second) {
        return Stream.concat(first.keySet().stream(), second.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(first.get(key), second.get(key)))
                .map(key -> key + ": " + indexOf(first.get(key)) + " and " + indexOf(second.get(key)))
                .toList();
    }

    private static String indexOf(@Nullable Row row) {
        return row == null ? "no row" : Long.toString(row.index());
    }

    private void judgeCounters(NavigableMap<Key, Row> rows) {
        Row row = rows.get(Key.of(RaftCounter.KEY));
        int shown = row == null
                ? 0
                : Integer.parseInt(((Content.Text) row.item().content()).value().toString());
        int counted = counters.stream().mapToInt(RaftCounter::counted).sum();
        int unknown = counters.stream().mapToInt(RaftCounter::unknown).sum();
        judged(INCREMENTS, counted);
        if (shown < counted || shown > counted + unknown) {
            violations.add("counted " + counted + ", perhaps " + unknown + " more, and the key shows " + shown);
        }
        if (rows.keySet().stream().anyMatch(key -> key.toString().startsWith(RaftCounter.EXPIRING))) {
            violations.add("a key has not expired that nobody reads");
        }
    }

    private void judgeHistory() {
        Verdict verdict = new LinearizabilityChecker(RUNS_MAX).check(history);
        if (verdict instanceof Verdict.Undecided) {
            judged(UNDECIDED, 1);
        } else if (verdict instanceof Verdict.NotLinearizable) {
            violations.add(verdict.toString());
        } else {
            judged(
                    LINEARIZABLE,
                    history.stream()
                            .filter(one -> one.outcome() instanceof Outcome.Answered)
                            .count());
        }
    }

    /// Checks a client's replies for keys that no other client uses. They must follow from the client's own
    /// commands, in their order.
    void judgeOrder(List<Operation> operations) {
        NavigableMap<Key, Item> stored = new TreeMap<>();
        for (Operation operation : operations) {
            Reply told = ((Outcome.Answered) operation.outcome()).answer();
            for (int i = 0; i < operation.commands().size(); i++) {
                Reply one = operation.isTransaction()
                        ? ((Reply.Array) told).elements().get(i)
                        : told;
                judgeOrder(operation.commands().get(i), one, stored);
            }
        }
    }

    private void judgeOrder(Request command, Reply told, NavigableMap<Key, Item> stored) {
        if (command.text(1).startsWith(RaftClient.OWN)) {
            judged(OWN_KEYS, 1);
            Workspace keys = new Workspace(stored::get, 0);
            Reply expected = RaftNode.ENGINE.run(command, keys, Client.forDatabase(0));
            keys.changes().forEach((key, item) -> put(stored, key, item));
            if (!told.equals(expected)) {
                violations.add("out of order: " + command.text(0) + " " + command.text(1) + " was answered with " + told
                        + " instead of " + expected);
            }
        }
    }

    private static void put(NavigableMap<Key, Item> stored, Key key, @Nullable Item item) {
        if (item == null) {
            stored.remove(key);
        } else {
            stored.put(key, item);
        }
    }

    /// Adds `count` to the number of cases that a checker has evaluated.
    void judged(String what, long count) {
        verdicts.add(what, count);
    }

    /// See [RaftOrder#intercepts].
    boolean intercepts(Message message, Runnable send) {
        for (RaftOrder order : orders) {
            if (order.intercepts(message, send)) {
                return true;
            }
        }
        return false;
    }

    World world() {
        return world;
    }

    int nodes() {
        return nodes.count();
    }

    long processOf(int node) {
        return nodes.processOf(node);
    }

    void call(int node, GroupRequest request, int timeoutMillis) {
        nodes.call(node, request, timeoutMillis);
    }

    boolean isOver() {
        return isOver;
    }

    long nextNumber() {
        return ++numbers;
    }

    void waits(long id, RaftWaiter client) {
        waiting.put(id, client);
    }

    void record(Operation operation) {
        world.trace(operation.client() + " " + operation.endNanos() + " " + operation.outcome());
        history.add(operation);
    }

    void answered(long id, Reply reply) {
        RaftWaiter client = waiting.remove(id);
        Operation last = lastReads.remove(id);
        if (client != null) {
            client.answered(id, reply);
        } else if (last != null) {
            judged(LAST_READS, 1);
            record(last.withOutcome(new Outcome.Answered(world.nanos(), reply)));
        }
    }

    void gaveUp(long id, boolean mayHaveRun) {
        RaftWaiter client = waiting.remove(id);
        if (client != null) {
            client.gaveUp(id, mayHaveRun);
        }
    }

    void heard(String process, Notice notice) {
        queue.heard(process, notice);
    }
}
