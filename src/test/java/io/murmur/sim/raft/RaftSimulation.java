package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.sim.Verdicts;
import io.murmur.sim.World;
import io.murmur.sim.epochs.SimEpochs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One simulated run of one Raft group, whose state machines run without a shard. Syncs therefore overlap with
/// messages in more ways than in a [ShardSimulation], and faults can target single messages.
///
/// Clients work while faults happen. After the faults end, each node must reply, and all replies to clients must fit
/// one order.
public final class RaftSimulation implements RaftWorkload.Nodes {

    private static final long FAULTS_NANOS = 5_000 * World.MILLI;
    private static final long QUIET_NANOS = 6_000 * World.MILLI;
    private static final long CHECKPOINT_NANOS = 500 * World.MILLI;
    private static final int MOVING_NODES = 5;

    private final long seed;
    private final World world;
    private final RaftOptions options;
    private final Safeguards safeguards;
    private final SplittableRandom random;
    private final RaftNetwork network;
    private final RaftWorkload workload;
    private final Verdicts verdicts = new Verdicts();
    private final List<RaftNode> nodes = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final @Nullable SimEpochs epochs;
    private final List<NodeId> members;
    private boolean mayLoseDisk = true;
    private @Nullable PatchWorkload patches;
    private boolean hasPatches;

    /// The node whose rows become wrong, or null. No disk is lost in such a run, so that a majority stays intact.
    private @Nullable RaftNode unreliable;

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
        this.network = new RaftNetwork(world, options, seed);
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
        this.workload = new RaftWorkload(world, this, seed, 0, violations, verdicts);
    }

    /// Runs `seed`.
    public static RaftResult run(long seed, Safeguards safeguards) {
        return new RaftSimulation(seed, safeguards, false).run();
    }

    /// Runs `seed` in a cluster whose replicas move.
    public static RaftResult runWithMoves(long seed, Safeguards safeguards) {
        return new RaftSimulation(seed, safeguards, true).run();
    }

    /// Runs `seed` in a cluster whose replicas move, and whose stewards change the preferred leaders meanwhile.
    static RaftResult runWithPlacements(long seed, Safeguards safeguards) {
        RaftSimulation simulation = new RaftSimulation(seed, safeguards, true);
        Objects.requireNonNull(simulation.epochs).placeLeaders(FAULTS_NANOS);
        return simulation.run();
    }

    /// Runs `seed` with patches in the log, and with restarts during snapshot transfers. In a quarter of the seeds
    /// replicas move, and in half of them one node has wrong rows.
    static RaftResult runWithPatches(long seed, Safeguards safeguards) {
        RaftSimulation simulation = new RaftSimulation(seed, safeguards, seed % 4 == 3);
        simulation.hasPatches = true;
        if (seed % 4 < 2 && simulation.nodes.size() > 1) {
            simulation.unreliable = simulation.nodes.get(simulation.random.nextInt(simulation.nodes.size()));
        }
        return simulation.run();
    }

    private RaftResult run() {
        try {
            nodes.forEach(this::start);
            workload.begin(hasPatches ? 0 : options.connections());
            if (hasPatches) {
                patches = new PatchWorkload(workload, 1);
                restartAgain();
            }
            checkpointAgain();
            scheduleFaults();
            planMoves();
            world.runUntil(FAULTS_NANOS);
            network.endFaults();
            nodes.stream().filter(node -> !node.isAlive()).forEach(this::start);
            finishMoves();
            long quiet = world.nanos();
            world.runUntil(quiet + QUIET_NANOS / 2);
            workload.finish();
            world.runUntil(quiet + QUIET_NANOS);
            workload.judge(holders().stream().map(RaftNode::rows).toList());
            if (patches != null) {
                patches.judge(holders().getFirst().rows(), violations::add);
            }
        } catch (InvariantViolation broken) {
            violations.add(broken.toString());
        }
        verdicts.add(RaftResult.MOVES, epochs == null ? 0 : epochs.moves());
        verdicts.add(
                RaftResult.PLACEMENTS,
                epochs == null ? 0 : (int) epochs.latest().placement().changes());
        String plainTest = epochs == null ? "RaftSimulationTest" : "MovesSimulationTest";
        String test = hasPatches ? "RaftSimulationTest#keepsGuaranteesWithPatches" : plainTest;
        return new RaftResult(seed, test, options.toString(), world.traceHash(), violations, verdicts);
    }

    /// Schedules the operator's moves. A run loses a node or a disk, but not both, and only if two replicas remain.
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

    /// Returns the nodes that have a replica at the end of the run.
    private List<RaftNode> holders() {
        List<NodeId> replicas =
                epochs == null ? members : epochs.latest().partitionMap().replicasOf(0);
        return replicas.stream().map(node -> nodes.get(members.indexOf(node))).toList();
    }

    private void start(RaftNode node) {
        // The nodes' estimates of the majority's time differ by this offset.
        node.start(random.nextLong(-200, 200));
    }

    private void checkpointAgain() {
        nodes.get(random.nextInt(nodes.size())).checkpoint();
        world.after(random.nextLong(CHECKPOINT_NANOS), this::checkpointAgain);
    }

    /// Keeps restarting nodes. The leader discards entries meanwhile, so that a follower needs a snapshot.
    private void restartAgain() {
        world.after(random.nextLong(2 * CHECKPOINT_NANOS), () -> {
            if (world.nanos() < FAULTS_NANOS) {
                long downNanos = random.nextLong(CHECKPOINT_NANOS / 2);
                restart(nodes.get(random.nextInt(nodes.size())), downNanos);
                world.after(downNanos / 2, () -> nodes.forEach(RaftNode::checkpointIfLeader));
                restartAgain();
            }
        });
    }

    private void restart(RaftNode node, long downNanos) {
        if (node.isAlive() && world.nanos() < FAULTS_NANOS) {
            node.crash();
            if (node.equals(unreliable)) {
                node.makeRowWrong();
            }
            world.after(downNanos, () -> {
                if (!node.isAlive()) {
                    start(node);
                }
            });
        }
    }

    /// In a run with patches, may stop the sender of a snapshot, and restart the receiver once its pages are on disk.
    void interruptTransfer(int sender, int receiver) {
        if (hasPatches && random.nextBoolean()) {
            restart(nodes.get(sender), random.nextLong(2 * CHECKPOINT_NANOS));
            world.after(RaftNode.SETTLE_NANOS_MAX, () -> restart(nodes.get(receiver), World.MILLI));
        }
    }

    boolean hasPatches() {
        return hasPatches;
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
                            && unreliable == null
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

    World world() {
        return world;
    }

    @Nullable
    SimEpochs epochs() {
        return epochs;
    }

    void count(String situation) {
        verdicts.add(situation, 1);
    }

    RaftNetwork network() {
        return network;
    }

    Safeguards safeguards() {
        return safeguards;
    }

    RaftWorkload workload() {
        return workload;
    }

    @Override
    public int count() {
        return nodes.size();
    }

    @Override
    public long processOf(int node) {
        RaftNode one = nodes.get(node);
        return one.isAlive() ? one.start() : 0;
    }

    @Override
    public void call(int node, GroupRequest request, int timeoutMillis) {
        nodes.get(node).call(request, timeoutMillis);
    }

    void send(int from, int to, Message message) {
        long process = processOf(to);
        Runnable send =
                () -> network.send(from, to, message, arrived -> nodes.get(to).receive(from, arrived));
        Runnable late = () -> {
            if (processOf(to) == process) {
                send.run();
            }
        };
        if (!workload.intercepts(message, late)) {
            send.run();
        }
    }

    long syncNanos(SplittableRandom disk) {
        return options.syncNanos(disk);
    }
}
