package io.murmur.sim;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.sim.epochs.SimEpochs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The simulated leaderless nodes, for runs that choose each fault and each request themselves. Nodes are numbered
/// from 0. Time passes only in the methods that wait.
public final class ScriptedCluster {
    public static final int REPLICAS = 3;

    /// The time after which all nodes have noticed that a node or a link has failed or returned.
    public static final long DETECTION_MILLIS = 450;

    private static final long TIMEOUT_MILLIS = 600;
    private static final long POLL_MILLIS = 50;
    private static final long CONVERGENCE_MILLIS_MAX = 20_000;

    /// The properties that a run depends on. The seed chooses all others.
    ///
    /// @param isPassive whether the namespace is `passive` with R = 1. Otherwise it is `active` with W = R = 2
    /// @param hasRows whether collections get rows after one or two elements
    /// @param moves whether the cluster has two more nodes, between which replicas can move
    /// @param isLossy whether messages are lost and duplicated until [#endFaults]
    public record Shape(boolean isPassive, ConflictRule conflict, boolean hasRows, boolean moves, boolean isLossy) {}

    private final World world;
    private final SimCluster cluster;
    private final SimNetwork network;
    private final List<SimNode> nodes = new ArrayList<>();
    private final Shape shape;
    private final RowLimits rows;
    private boolean hasLateRows;

    public ScriptedCluster(World world, Shape shape, Safeguards safeguards) {
        this(world, shape, safeguards, null);
        startAll();
    }

    /// Starts a cluster with a sloppy namespace and two more nodes, which are the fallback nodes of a key.
    static ScriptedCluster sloppy(World world, Safeguards safeguards) {
        var shape = new Shape(false, ConflictRule.SIBLINGS, false, false, false);
        var cluster = new ScriptedCluster(world, shape, safeguards, null, /* isSloppy= */ true);
        cluster.startAll();
        return cluster;
    }

    private void startAll() {
        nodes.forEach(SimNode::start);
        pass(DETECTION_MILLIS);
    }

    /// What makes a cluster one of several regions.
    ///
    /// @param evicts whether the default namespace has a size limit
    /// @param links gives each node its links
    record Region(int partitions, boolean evicts, Function<SimNode, SimLinks> links) {}

    /// Creates the nodes without starting them.
    ScriptedCluster(World world, Shape shape, Safeguards safeguards, @Nullable Region region) {
        this(world, shape, safeguards, region, /* isSloppy= */ false);
    }

    private ScriptedCluster(
            World world, Shape shape, Safeguards safeguards, @Nullable Region region, boolean isSloppy) {
        this.world = world;
        this.shape = shape;
        SplittableRandom random = world.stream();
        // Only a node that holds some replica can be a fallback node.
        int partitions = isSloppy ? 2 : 1 + random.nextInt(2);
        Options options = optionsOf(shape, isSloppy, region == null ? partitions : region.partitions(), random);
        SimCluster unlimited = SimCluster.draw(world, options, safeguards, true).executing();
        SimCluster fixed = region != null && region.evicts() ? unlimited.evicting() : unlimited;
        this.network = new SimNetwork(
                world,
                options,
                fixed.conditions(),
                (to, envelope, waitsMillis) -> nodes.get(to).receive(envelope, waitsMillis));
        this.cluster = shape.moves() ? fixed.moving(network::carry) : fixed;
        this.rows = new RowLimits(shape.hasRows() ? 1 + random.nextInt(2) : 0, random.nextBoolean() ? 4 : 64, 1_000);
        this.hasLateRows = rows.headElements() == 1 && random.nextInt(3) != 0;
        for (int node = 0; node < options.nodes(); node++) {
            nodes.add(new SimNode(cluster, network, node));
            nodes.getLast().useRows(hasLateRows ? RowLimits.above(0) : rows);
        }
        if (region != null) {
            nodes.forEach(node -> node.join(region.links().apply(node)));
            hasLateRows = false;
            nodes.forEach(node -> node.useRows(rows));
        }
    }

    List<SimNode> nodes() {
        return nodes;
    }

    SimCluster shared() {
        return cluster;
    }

    SimNetwork network() {
        return network;
    }

    private static Options optionsOf(Shape shape, boolean isSloppy, int partitions, SplittableRandom random) {
        int quorum = shape.isPassive() ? 1 : 2;
        return new Options(
                /* nodes= */ shape.moves() || isSloppy ? REPLICAS + 2 : REPLICAS,
                REPLICAS,
                quorum,
                quorum,
                partitions,
                /* keys= */ 1,
                /* clients= */ 1,
                /* operationsPerClient= */ 0,
                /* lanes= */ 1 + random.nextInt(2),
                /* leaseSize= */ random.nextBoolean() ? 20 : 200,
                /* syncMillisMax= */ 2,
                /* lossPercent= */ shape.isLossy() ? random.nextInt(8) : 0,
                /* duplicatePercent= */ shape.isLossy() ? random.nextInt(15) : 0,
                /* latePercent= */ 0,
                /* partitionsOfNetwork= */ 0,
                /* crashes= */ 0,
                /* pauses= */ 0,
                /* clocksWrong= */ false,
                /* cleanStops= */ true,
                /* losesDataDirectory= */ false,
                /* losesIdentity= */ false,
                /* synced= */ true,
                random.nextInt(3) == 0 ? random.nextInt(200) : ReplicationLimits.DEFAULT.inlineObjectBytesMax(),
                /* listsKeys= */ false,
                /* refusalPeriods= */ 0,
                /* asksAllSometimes= */ false,
                shape.conflict() == ConflictRule.LAST_WRITER,
                ReplicationLimits.DEFAULT.inFlightMax(),
                /* exchanges= */ true,
                /* expires= */ true,
                /* incrementsNumbers= */ false,
                /* changesCollections= */ false,
                shape.isPassive(),
                /* sessions= */ false,
                /* addsToHyperLogLogs= */ false,
                /* corruptRows= */ 0,
                isSloppy,
                random.nextInt(4) == 0 ? ReadRepair.OFF : ReadRepair.BLOCKING,
                /* sendsChanges= */ !shape.isPassive() && random.nextInt(3) == 0,
                /* addsToElements= */ false,
                /* hidesSkippedCounters= */ false);
    }

    /// Some clusters with rows get them only from this call on, so that they convert their collections.
    public void startLateRows() {
        if (hasLateRows) {
            hasLateRows = false;
            restartWithRows(rows.headElements());
        }
    }

    /// Restarts the running nodes with another threshold for rows.
    public void restartWithRows(int headElements) {
        var limits = new RowLimits(headElements, rows.stepRows(), rows.wholeElements());
        nodes.forEach(node -> node.restartWithRows(limits));
        pass(DETECTION_MILLIS);
    }

    /// Restarts the running nodes, so that they repair all collections in pages of a few rows.
    public void restartWithSmallPages() {
        hasLateRows = false;
        nodes.forEach(node -> node.restartWithRows(new RowLimits(rows.headElements(), 4, 0)));
        pass(DETECTION_MILLIS);
    }

    /// Returns the number of pages that conversions were about to show.
    public long conversions() {
        return cluster.history().verdicts().get("rows.conversions");
    }

    /// Returns how often a replica has read an element without a program.
    public long lookups() {
        return cluster.history().verdicts().get("lookups.found");
    }

    public Shape shape() {
        return shape;
    }

    public World world() {
        return world;
    }

    public int size() {
        return nodes.size();
    }

    public boolean isAlive(int node) {
        return nodes.get(node).isAlive();
    }

    public int partitionOf(Key key) {
        return cluster.partitionMap().partitions().of(key);
    }

    /// Returns the replica that executes increments and programs while all nodes are reachable.
    public int firstReplicaOf(Key key) {
        return cluster.indexOf(nodes.getFirst().known().firstContactOf(partitionOf(key)));
    }

    public List<Integer> replicasOf(Key key) {
        return cluster.replicasOf(key);
    }

    /// Returns whether the node is a replica of the key, and lacks a write that another replica has.
    public boolean isOutdated(int node, Key key) {
        List<Integer> replicas = cluster.replicasOf(key);
        VersionVector known = storedAt(node, key).context();
        return replicas.contains(node)
                && replicas.stream()
                        .anyMatch(other -> !known.dominates(storedAt(other, key).context()));
    }

    public StoredObject storedAt(int node, Key key) {
        return nodes.get(node).disk().object(key);
    }

    /// Returns how many values in the rows of a key belong to copies that have not finished.
    public long countHiddenValues(int node, Key key) {
        return countValuesHiddenBy(RowStage.allIn(storedAt(node, key)), node, key);
    }

    /// Returns how many values in the rows of a key belong to `stages`, which the key's head need not have any more.
    public long countValuesHiddenBy(List<Sibling> stages, int node, Key key) {
        return nodes.get(node).disk().keys().stream()
                .filter(row -> row.isElementRow() && row.owner().equals(key))
                .flatMap(row -> storedAt(node, row).siblings().stream())
                .filter(event -> RowStage.hides(stages, event))
                .count();
    }

    /// Submits an operation. `whenDone` is called once, with `UNKNOWN` if the node dies.
    public void submit(int node, ClientOperation operation, Consumer<Outcome> whenDone) {
        if (!isAlive(node)) {
            world.after(World.MILLI, () -> whenDone.accept(new Outcome.Failed(Failure.TOO_FEW_OWNERS)));
            return;
        }
        var isDone = new AtomicBoolean();
        Consumer<Outcome> once = outcome -> {
            if (!isDone.getAndSet(true)) {
                world.after(0, () -> whenDone.accept(outcome));
            }
        };
        nodes.get(node).submit(operation, TIMEOUT_MILLIS, once);
        world.after(2 * TIMEOUT_MILLIS * World.MILLI, () -> once.accept(new Outcome.Failed(Failure.UNKNOWN)));
    }

    /// From now on, tells `watcher` the node whose replica is about to execute a program.
    public void watchPrograms(IntConsumer watcher) {
        nodes.forEach(node -> node.watchRequests((to, message) -> {
            if (message instanceof ReplicaRequest.Execute) {
                watcher.accept(cluster.indexOf(to));
            }
        }));
    }

    public void pass(long millis) {
        world.runUntil(world.nanos() + millis * World.MILLI);
    }

    public void stop(int node, boolean isClean) {
        if (isAlive(node)) {
            nodes.get(node).stop(isClean);
        }
    }

    public void start(int node) {
        if (!isAlive(node)) {
            nodes.get(node).start();
        }
    }

    /// Stops a node and empties its data directory.
    public void loseDisk(int node) {
        stop(node, false);
        nodes.get(node).loseData();
    }

    /// Takes down exactly the links between nodes on different sides.
    public void split(IntUnaryOperator sideOfNode) {
        network.split(sideOfNode);
    }

    /// Sets whether anti-entropy is interrupted, so that replicas stay outdated.
    public void holdRepair(boolean holds) {
        network.dropRepair(holds);
    }

    /// Lets an operator move replicas during the next `millis`, if the shape has moves.
    public void moveReplicas(long millis) {
        SimEpochs epochs = cluster.epochs();
        if (epochs != null) {
            epochs.operate(millis * World.MILLI, new SimEpochs.Liberties(false, false));
            world.after(millis * World.MILLI, epochs::keepResuming);
        }
    }

    public boolean hasPlan() {
        SimEpochs epochs = cluster.epochs();
        return epochs != null && epochs.isBusy();
    }

    /// Returns the number of moves that reached their joint stage.
    public int moves() {
        SimEpochs epochs = cluster.epochs();
        return epochs == null ? 0 : epochs.moves();
    }

    /// Starts all nodes, and makes the network and the programs reliable.
    public void endFaults() {
        network.endFaults();
        endStalls();
        holdRepair(false);
        IntStream.range(0, size()).forEach(this::start);
    }

    /// Lets no further program exceed its time limit.
    public void endStalls() {
        Objects.requireNonNull(cluster.workload()).endStalls();
    }

    /// Waits until the replicas among the selected nodes have the same writes. Returns false if they never do.
    public boolean converge(IntPredicate isSelected) {
        List<SimNode> selected = IntStream.range(0, size())
                .filter(isSelected)
                .mapToObj(nodes::get)
                .toList();
        for (long waited = 0; waited < CONVERGENCE_MILLIS_MAX; waited += POLL_MILLIS) {
            pass(POLL_MILLIS);
            if (IntStream.range(0, cluster.options().partitions()).allMatch(partition -> agree(selected, partition))) {
                return true;
            }
        }
        return false;
    }

    private boolean agree(List<SimNode> selected, int partition) {
        List<SimNode> replicas = selected.stream()
                .filter(node -> node.isAlive() && cluster.partitionMap().isReplica(node.id(), partition))
                .toList();
        return replicas.stream()
                .allMatch(node -> !node.hasLostData()
                        && node.lanes().stream().allMatch(SimLane::isIdle)
                        && Objects.equals(clockOf(node, partition), clockOf(replicas.getFirst(), partition))
                        && haveEqualObjects(node, replicas.getFirst(), partition));
    }

    private static @Nullable PartitionClock clockOf(SimNode node, int partition) {
        ReplicaState replica =
                node.lanes().get(partition % node.lanes().size()).state().replica(partition);
        return replica == null ? null : replica.clock();
    }

    /// Skips the keys that only one node has, because the other may have purged them.
    private boolean haveEqualObjects(SimNode left, SimNode right, int partition) {
        return left.disk().keys().stream()
                .filter(key -> partitionOf(key) == partition
                        && right.disk().object(key).isKnown())
                .allMatch(key -> left.disk().object(key).equals(right.disk().object(key)));
    }

    /// Returns the faults that the nodes have noticed themselves.
    public List<String> violations() {
        return cluster.history().violations();
    }
}
