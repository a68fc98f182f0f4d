package io.murmur.sim.raft;

import io.murmur.consensus.group.GroupOperation;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Row;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.linear.LinearizabilityChecker;
import io.murmur.linear.Operation;
import io.murmur.linear.Operation.Outcome;
import io.murmur.linear.Verdict;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import io.murmur.sim.epochs.SimEpochs;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run: clients work while faults happen. Then the faults end, each node has to answer, and everything that
/// clients were told must fit into one order.
public final class RaftSimulation {

    private static final long FAULTS_NANOS = 5_000 * World.MILLI;
    private static final long QUIET_NANOS = 6_000 * World.MILLI;
    private static final long SETTLE_NANOS = 500 * World.MILLI;
    private static final int ANSWER_MILLIS = 3_000;
    private static final long RUNS_MAX = 1_000_000;
    private static final int MOVING_NODES = 5;
    private static final String MOVING = ", with moves";

    /// The result of a run.
    ///
    /// @param isUndecided whether the search for an order of the operations was given up
    /// @param moves how many came to their joint stage
    public record Result(
            long seed,
            String options,
            long traceHash,
            int operations,
            int moves,
            List<String> violations,
            boolean isUndecided) {
        public Result {
            violations = List.copyOf(violations);
        }

        /// The text that a failed run prints.
        public String report() {
            return "seed " + seed + " broke a promise\n  "
                    + violations.stream().distinct().limit(6).collect(Collectors.joining("\n  ")) + "\n  " + options
                    + "\n  replay: mvn -q test -Dtest="
                    + (options.contains(MOVING) ? "MovesSimulationTest" : "RaftSimulationTest") + " -Dmurmur.seed="
                    + seed;
        }
    }

    private final long seed;
    private final World world;
    private final RaftOptions options;
    private final Safeguards safeguards;
    private final SplittableRandom random;
    private final RaftNetwork network;
    private final RaftQueue queue;
    private final List<RaftNode> nodes = new ArrayList<>();
    private final List<RaftClient> clients = new ArrayList<>();
    private final List<RaftOrder> orders = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final TreeMap<Long, Operation> lastReads = new TreeMap<>();
    private final LookupTable<Long, RaftWaiter> waiting = new LookupTable<>();
    private final @Nullable SimEpochs epochs;
    private final List<NodeId> members;
    private boolean mayLoseDisk = true;
    private long numbers;
    private boolean isOver;
    private boolean isUndecided;

    private RaftSimulation(long seed, Safeguards safeguards, boolean moves) {
        this.seed = seed;
        this.safeguards = safeguards;
        this.world = new World(seed);
        SplittableRandom draws = world.stream();
        this.options = Stream.generate(() -> RaftOptions.draw(draws))
                .filter(drawn -> !moves || drawn.nodes() == MOVING_NODES)
                .findFirst()
                .orElseThrow();
        this.random = world.stream();
        this.network = new RaftNetwork(
                world, options, (from, to, message) -> nodes.get(to).receive(from, message));
        this.members = IntStream.range(0, options.nodes())
                .mapToObj(place -> new NodeId(0x100 + place))
                .toList();
        int replicas = moves && random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 3;
        this.epochs = moves
                ? new SimEpochs(
                        world,
                        safeguards,
                        members,
                        SimEpochs.termsOf(MOVING_NODES, replicas, 1),
                        network::carry,
                        violations::add)
                : null;
        for (int place = 0; place < options.nodes(); place++) {
            nodes.add(new RaftNode(this, place, members));
        }
        this.queue = new RaftQueue(this, seed);
    }

    /// Runs `seed`.
    public static Result run(long seed, Safeguards safeguards) {
        return new RaftSimulation(seed, safeguards, false).run();
    }

    /// Runs `seed` in a cluster whose replicas move.
    public static Result runWithMoves(long seed, Safeguards safeguards) {
        return new RaftSimulation(seed, safeguards, true).run();
    }

    private Result run() {
        try {
            nodes.forEach(this::start);
            for (int i = 0; i < options.connections(); i++) {
                clients.add(new RaftClient(this));
            }
            List<RaftCounter> counters = List.of(new RaftCounter(this), new RaftCounter(this));
            // Odd seeds have neither queue nor order checks, so those that once found a bug run as they did then.
            if (seed % 2 == 0) {
                queue.act();
                for (int node = 0; node < nodes.size(); node++) {
                    orders.add(new RaftOrder(this, node, seed, violations::add));
                }
            }
            settleAgain();
            scheduleFaults();
            planMoves();
            world.runUntil(FAULTS_NANOS);
            network.endFaults();
            nodes.stream().filter(node -> !node.isAlive()).forEach(this::start);
            finishMoves();
            long quiet = world.nanos();
            world.runUntil(quiet + QUIET_NANOS / 2);
            isOver = true;
            askEachNode();
            world.runUntil(quiet + QUIET_NANOS);
            clients.forEach(RaftClient::end);
            compareRows();
            judgeHistory();
            judge(counters);
            queue.judge(holders().getFirst().rows(), violations::add);
        } catch (InvariantViolation broken) {
            violations.add(broken.toString());
        }
        return new Result(
                seed,
                options + (epochs == null ? "" : MOVING),
                world.traceHash(),
                history.size(),
                epochs == null ? 0 : epochs.moves(),
                violations,
                isUndecided);
    }

    /// A run loses a node or a disk, not both, and neither unless two replicas are left then.
    private void planMoves() {
        if (epochs != null) {
            boolean hasThree = epochs.latest().rules().replicas() == 3;
            mayLoseDisk = hasThree && random.nextBoolean();
            epochs.operate(FAULTS_NANOS, new SimEpochs.Liberties(true, hasThree && !mayLoseDisk));
        }
    }

    private void finishMoves() {
        if (epochs != null) {
            epochs.keepResuming();
            long end = world.nanos() + 4 * QUIET_NANOS;
            do {
                world.runUntil(world.nanos() + QUIET_NANOS / 4);
            } while (epochs.isBusy() && world.nanos() < end);
            epochs.judge();
        }
    }

    /// The nodes that have a replica in the end.
    private List<RaftNode> holders() {
        List<NodeId> replicas =
                epochs == null ? members : epochs.latest().partitionMap().replicasOf(0);
        return replicas.stream().map(node -> nodes.get(members.indexOf(node))).toList();
    }

    private void start(RaftNode node) {
        // What nodes take for the time of most clocks differs by this.
        node.start(random.nextLong(-200, 200));
    }

    private void settleAgain() {
        nodes.get(random.nextInt(nodes.size())).settle();
        world.after(random.nextLong(SETTLE_NANOS), this::settleAgain);
    }

    private void scheduleFaults() {
        for (int i = 0; i < options.cuts(); i++) {
            world.after(random.nextLong(FAULTS_NANOS), network::partitionRandomly);
            world.after(random.nextLong(FAULTS_NANOS), network::restoreAllLinks);
        }
        for (int i = 0; i < options.crashes(); i++) {
            RaftNode node = nodes.get(random.nextInt(nodes.size()));
            boolean isShort = random.nextBoolean();
            world.after(random.nextLong(FAULTS_NANOS), () -> {
                if (node.isAlive()) {
                    boolean losesDisk = random.nextInt(epochs == null ? 4 : 2) == 0
                            && nodes.size() > 2
                            && (epochs == null ? nodes.stream().allMatch(RaftNode::isMember) : mayLoseDisk);
                    node.crash();
                    if (losesDisk) {
                        mayLoseDisk = false;
                        node.loseDisk();
                    }
                    long down = random.nextLong((isShort ? 20 : 2_000) * World.MILLI);
                    world.after(down, () -> {
                        if (!node.isAlive()) {
                            start(node);
                        }
                    });
                }
            });
        }
        for (int i = 0; i < options.pauses(); i++) {
            RaftNode node = nodes.get(random.nextInt(nodes.size()));
            world.after(random.nextLong(FAULTS_NANOS), () -> node.pause(random.nextLong(3_000 * World.MILLI)));
        }
    }

    /// After the faults each node answers, and knows the same.
    private void askEachNode() {
        for (int place = 0; place < nodes.size(); place++) {
            if (!nodes.get(place).isAlive()) {
                continue;
            }
            String name = "last client of node " + place;
            long id = nextNumber();
            Operation read =
                    Operation.single(name, world.nanos(), new Outcome.Unanswered(), "MGET", "key0", "key1", "key2");
            lastReads.put(id, read);
            call(place, new GroupRequest(id, id, 0, GroupOperation.of(false, List.of(), read.commands())), ANSWER_MILLIS);
        }
    }

    private void compareRows() {
        lastReads.values().forEach(read -> violations.add(read.client() + " was not answered"));
        NavigableMap<Key, Row> first = holders().getFirst().rows();
        for (RaftNode node : holders()) {
            if (!node.rows().equals(first)) {
                violations.add("rows differ at the end: " + first + " and " + node.rows());
                violations.add("the other is a " + node.replica());
            }
        }
    }

    private void judge(List<RaftCounter> counters) {
        Row row = holders().getFirst().rows().get(Key.of(RaftCounter.KEY));
        int shown = row == null
                ? 0
                : Integer.parseInt(((Content.Text) row.item().content()).value().toString());
        int counted = counters.stream().mapToInt(RaftCounter::counted).sum();
        int unknown = counters.stream().mapToInt(RaftCounter::unknown).sum();
        if (shown < counted || shown > counted + unknown) {
            violations.add("counted " + counted + ", perhaps " + unknown + " more, and the key shows " + shown);
        }
        if (holders().getFirst().rows().keySet().stream()
                .anyMatch(key -> key.toString().startsWith(RaftCounter.EXPIRING))) {
            violations.add("a key has not expired that nobody reads");
        }
    }

    private void judgeHistory() {
        Verdict verdict = new LinearizabilityChecker(RUNS_MAX).check(history);
        isUndecided = verdict instanceof Verdict.Undecided;
        if (verdict instanceof Verdict.Wrong) {
            violations.add(verdict.toString());
        }
    }

    /// What a client was told of keys that nobody else has used must follow from its own commands, in their order.
    void judgeOrder(List<Operation> operations) {
        NavigableMap<Key, Item> stored = new TreeMap<>();
        for (Operation operation : operations) {
            Reply told = ((Outcome.Answered) operation.outcome()).answer();
            for (int i = 0; i < operation.commands().size(); i++) {
                Reply one = operation.isTransaction()
                        ? ((Reply.Listing) told).elements().get(i)
                        : told;
                judgeOrder(operation.commands().get(i), one, stored);
            }
        }
    }

    private void judgeOrder(Request command, Reply told, NavigableMap<Key, Item> stored) {
        if (command.text(1).startsWith(RaftClient.OWN)) {
            Workspace keys = new Workspace(stored::get, 0);
            Reply expected = RaftNode.ENGINE.run(command, keys, Client.in(0));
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

    World world() {
        return world;
    }

    @Nullable
    SimEpochs epochs() {
        return epochs;
    }

    RaftNetwork network() {
        return network;
    }

    Safeguards safeguards() {
        return safeguards;
    }

    int nodes() {
        return nodes.size();
    }

    /// Identifies the process of a node; 0 if there is none.
    long processOf(int node) {
        RaftNode one = nodes.get(node);
        return one.isAlive() ? one.start() : 0;
    }

    boolean isOver() {
        return isOver;
    }

    long nextNumber() {
        return ++numbers;
    }

    long syncNanos(SplittableRandom disk) {
        boolean isSlow = options.hasSlowDisks() && disk.nextInt(20) == 0;
        return isSlow ? disk.nextLong(400 * World.MILLI) : 50_000 + disk.nextLong(2 * World.MILLI);
    }

    void waits(long id, RaftWaiter client) {
        waiting.put(id, client);
    }

    void call(int node, GroupRequest call, int timeoutMillis) {
        nodes.get(node).call(call, timeoutMillis);
    }

    void send(int from, int to, Message message) {
        long process = processOf(to);
        Runnable late = () -> {
            if (processOf(to) == process) {
                network.send(from, to, message);
            }
        };
        if (orders.stream().noneMatch(order -> order.intercepts(message, late))) {
            network.send(from, to, message);
        }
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
            record(last.with(new Outcome.Answered(world.nanos(), reply)));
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
