package io.murmur.sim.raft;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.GroupPlan;
import io.murmur.sim.Verdicts;
import io.murmur.sim.World;
import io.murmur.sim.epochs.SimEpochs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run of real shards with three groups. Only threads, clocks, the network and the disk are simulated.
///
/// 1. Clients work while faults happen. In every third seed, an operator also moves replicas.
/// 2. Runs without moves check liveness. All nodes but one are healed, and that one stays broken. Each healthy node
///    must complete a write in each group.
/// 3. All faults end. All replies to clients must fit one order, and the replicas must be equal.
///
/// The clients come from a [RaftWorkload] or [PaxosWorkload] for each group, or else from a [CommitWorkload].
final class ShardSimulation {

    // The situations that a run counts.
    static final String SHARED_SYNCS = "syncs for several groups";
    static final String BACKGROUND_SYNCS = "syncs on another thread";
    static final String AWAITED_SYNCS = "hanging syncs";
    static final String CUT_WRITES = "power cuts during a write";
    static final String BLANK_DISKS = "blank disks";
    static final String RESTORED_DISKS = "restored disks";
    static final String SNAPSHOTS = "snapshots";
    static final String ELECTIONS = "elections";
    static final String LIVE_WRITES = "writes while a node stays broken";

    static final long FAULTS_NANOS = 4_000 * World.MILLI;
    private static final long QUIET_NANOS = 3_000 * World.MILLI;

    /// The duration of the liveness phase. Pauses and late messages of the first phase may take up half of this
    /// time.
    private static final long LIVENESS_NANOS = 10_000 * World.MILLI;

    private static final long MOVES_NANOS = 24_000 * World.MILLI;
    /// The time allowed for purges. A purge is postponed by the time for which a replica has been unreachable.
    private static final long PURGES_NANOS = 60_000 * World.MILLI;

    /// The time allowed for comparing all groups and repairing them.
    private static final long COMPARISONS_NANOS = 30_000 * World.MILLI;

    private static final long STEP_NANOS = 50 * World.MILLI;
    private static final int PATCH_CRASHES = 4;
    private static final int WRITE_MILLIS = 2_000;
    private static final int MOVING_NODES = 5;
    private static final int PAXOS_SEEDS_PER_BUSY_RAFT = 16;
    private static final Partitions PARTITIONS = new Partitions(2);

    /// The size of each workload's range of request ids.
    private static final long NUMBERS = 1_000_000;

    /// Two groups of a spread namespace, and one that shares its nodes with one of them.
    private static final Namespaces NAMESPACES =
            new Namespaces(Namespace.raft("default", 2, false), List.of(Namespace.raft("jobs", 2, true)));

    final World world;
    final RaftOptions options;
    final Safeguards safeguards;
    final RaftNetwork network;
    final List<NodeId> members;
    final List<GroupId> groups;
    final List<ShardNode> nodes = new ArrayList<>();
    final List<String> violations = new ArrayList<>();
    final Verdicts verdicts = new Verdicts();
    final @Nullable SimEpochs epochs;

    /// The number of commands that the engines of all nodes have begun.
    long executedCommands;

    /// The clients and the limits of a run with eviction, or null.
    @Nullable
    EvictionWorkload cache;

    /// The clients and the libraries of a run with functions, or null.
    @Nullable
    FunctionWorkload functions;

    @Nullable
    FeedWorkload feeds;

    @Nullable
    FeedReaderWorkload feedReaders;

    /// Whether entries have checks of rows, and the replicas are compared regularly.
    boolean checksRows;

    /// The client and the unreliable node of a run with wrong rows, or null.
    @Nullable
    WrongRowWorkload wrongRows;

    private boolean hasWrongRows;
    private final long seed;
    private final SplittableRandom random;
    private final List<RaftWorkload> workloads = new ArrayList<>();
    private final Map<GroupId, PaxosWorkload> registers = new TreeMap<>();
    private final @Nullable CommitWorkload transactions;
    private final boolean hasPaxos;
    private @Nullable RetryWorkload retries;
    private @Nullable ConditionWorkload conditions;
    private @Nullable SessionWorkload sessions;
    private @Nullable ReadRunWorkload readRuns;
    private final Map<GroupId, PatchWorkload> patches = new TreeMap<>();
    private boolean hasPatches;

    /// The members that one command of a [PatchWorkload] adds.
    int membersPerWrite = 1;

    boolean hasLaggingCompactions;

    private boolean isQuiet;
    private boolean mayLoseDisk;

    /// The number of places by which the order of each group's voters is rotated.
    private int rotation;

    /// The node that is not started again during the liveness phase.
    private @Nullable ShardNode broken;

    private ShardSimulation(long seed, Safeguards safeguards, @Nullable CommitProtocol commit, boolean hasPaxos) {
        this.seed = seed;
        this.hasPaxos = hasPaxos;
        this.safeguards = safeguards;
        this.world = new World(seed);
        this.random = world.stream();
        boolean moves = seed % 3 == 2;
        this.options = Stream.generate(() -> RaftOptions.draw(random))
                .filter(drawn -> !moves || drawn.nodes() == MOVING_NODES)
                .findFirst()
                .orElseThrow();
        this.network = new RaftNetwork(world, options, seed);
        this.members = IntStream.range(0, options.nodes())
                .mapToObj(place -> new NodeId(0x100 + place))
                .toList();
        this.epochs = moves
                ? new SimEpochs(
                        world,
                        safeguards,
                        members,
                        SimEpochs.termsOf(MOVING_NODES, 3, PARTITIONS.count()),
                        network::carry,
                        violations::add)
                : null;
        this.groups = List.copyOf(groupsOf(null).keySet());
        this.mayLoseDisk = options.nodes() > 1 && (!moves || random.nextBoolean());
        this.transactions = commit == null ? null : new CommitWorkload(this, commit);
    }

    static RaftResult run(long seed, Safeguards safeguards) {
        return new ShardSimulation(seed, safeguards, null, false).run("ShardSimulationTest");
    }

    /// Some tasks take long during the faults, so that connections have to take turns. Odd seeds have transactions,
    /// whose locks make leaders hold commands.
    static RaftResult runWithLongCommands(long seed, Safeguards safeguards) {
        ShardSimulation simulation =
                new ShardSimulation(seed, safeguards, seed % 2 == 0 ? null : CommitProtocol.THREE_PHASE, false);
        simulation.world.stallTasksUntil(FAULTS_NANOS);
        return simulation.run("ShardSimulationTest#keepsGuaranteesWithLongCommands");
    }

    /// Even seeds commit in two phases, and odd ones in three.
    static RaftResult runWithTransactions(long seed, Safeguards safeguards) {
        CommitProtocol commit = seed % 2 == 0 ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE;
        return new ShardSimulation(seed, safeguards, commit, false).run("CommitSimulationTest");
    }

    /// The two groups of the spread namespace run Paxos. The third one runs Raft on the same shards.
    static RaftResult runWithPaxos(long seed, Safeguards safeguards) {
        return new ShardSimulation(seed, safeguards, null, true).run("PaxosSimulationTest");
    }

    /// Adds a [RetryWorkload] to the clients of two-phase commit, of three-phase commit or of Paxos.
    static RaftResult runWithRetries(long seed, Safeguards safeguards) {
        boolean hasPaxos = seed % 4 >= 2;
        CommitProtocol commit = seed % 2 == 0 ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, hasPaxos ? null : commit, hasPaxos);
        simulation.retries = new RetryWorkload(simulation, hasPaxos ? CommitProtocol.OFF : commit);
        return simulation.run("RetrySimulationTest");
    }

    /// Adds a [ConditionWorkload] to the clients of two-phase commit, of three-phase commit or of Paxos.
    static RaftResult runWithConditions(long seed, Safeguards safeguards) {
        boolean hasPaxos = seed % 4 >= 2;
        CommitProtocol commit = seed % 2 == 0 ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, hasPaxos ? null : commit, hasPaxos);
        simulation.conditions = new ConditionWorkload(simulation, hasPaxos ? CommitProtocol.OFF : commit);
        return simulation.run("ConditionSimulationTest");
    }

    /// Adds a [FunctionWorkload]. Even seeds have transactions across groups, and odd seeds have Paxos.
    static RaftResult runWithFunctions(long seed, Safeguards safeguards) {
        boolean hasPaxos = seed % 2 == 1;
        CommitProtocol commit = seed % 4 == 0 ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, hasPaxos ? null : commit, hasPaxos);
        simulation.functions = new FunctionWorkload(simulation, hasPaxos ? CommitProtocol.OFF : commit);
        return simulation.run("FunctionSimulationTest");
    }

    /// Adds a [SessionWorkload] to the clients of two-phase or three-phase commit.
    static RaftResult runWithSessions(long seed, Safeguards safeguards) {
        return withSessions(seed, safeguards).run("SessionSimulationTest");
    }

    /// Like [#runWithSessions], with patches in the log and with restarts during snapshot transfers. The patched rows
    /// are the counters of the sessions and the lists of the transactions.
    static RaftResult runWithPatchedSessions(long seed, Safeguards safeguards) {
        ShardSimulation simulation = withSessions(seed, safeguards);
        simulation.hasPatches = true;
        return simulation.run("SessionSimulationTest#keepsGuaranteesWithPatches");
    }

    /// Runs transactions across groups, or else a cache, with change feeds.
    static RaftResult runWithFeeds(long seed, Safeguards safeguards) {
        return withFeeds(seed, safeguards, false).run("FeedSimulationTest");
    }

    /// The same, while the feeds are suspended and switched on again.
    static RaftResult runWithSuspendedFeeds(long seed, Safeguards safeguards) {
        return withFeeds(seed, safeguards, true).run("FeedSimulationTest#suspendedFeedsMissNoChange");
    }

    private static ShardSimulation withFeeds(long seed, Safeguards safeguards, boolean suspends) {
        CommitProtocol commit = seed % 2 == 0 ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE;
        boolean evicts = seed % 5 == 4;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, evicts ? null : commit, false);
        simulation.cache = evicts ? new EvictionWorkload(simulation) : null;
        simulation.hasPatches = evicts && seed % 2 == 0;
        simulation.feeds = new FeedWorkload(simulation, evicts ? CommitProtocol.OFF : commit, suspends);
        return simulation;
    }

    /// Runs readers of change feeds that are trimmed soon.
    static RaftResult runWithFeedReaders(long seed, Safeguards safeguards) {
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, CommitProtocol.TWO_PHASE, false);
        simulation.feedReaders = new FeedReaderWorkload(simulation);
        return simulation.run("FeedSimulationTest#readersGetEveryChangeOrAnError");
    }

    private static ShardSimulation withSessions(long seed, Safeguards safeguards) {
        CommitProtocol commit = seed % 2 == 0 ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, commit, false);
        simulation.sessions = new SessionWorkload(simulation, commit);
        return simulation;
    }

    /// Adds a [ReadRunWorkload]. Every fourth seed has transactions, whose locks make leaders refuse runs.
    static RaftResult runWithReadRuns(long seed, Safeguards safeguards) {
        ShardSimulation simulation =
                new ShardSimulation(seed, safeguards, seed % 4 == 3 ? CommitProtocol.THREE_PHASE : null, false);
        // A leader with a far majority takes no runs.
        simulation.network.makeNear();
        if (seed % 2 == 1) {
            simulation.network.reportAsFar(simulation.members.size() - 1);
        }
        simulation.readRuns = new ReadRunWorkload(simulation);
        return simulation.run("ReadRunSimulationTest");
    }

    /// Adds an [EvictionWorkload]. Every fourth seed has patches in the log, and restarts during snapshot transfers.
    static RaftResult runWithEviction(long seed, Safeguards safeguards) {
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, null, false);
        simulation.cache = new EvictionWorkload(simulation);
        simulation.hasPatches = seed % 4 == 3;
        return simulation.run("EvictionSimulationTest");
    }

    /// Adds an [EvictionWorkload] to the clients of Paxos.
    static RaftResult runWithPaxosEviction(long seed, Safeguards safeguards) {
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, null, true);
        simulation.cache = new EvictionWorkload(simulation);
        return simulation.run("EvictionSimulationTest#keepsGuaranteesInPaxos");
    }

    /// Like [#runWithPatches] or [#runWithPaxos], while each node writes its log at a pace of its own.
    static RaftResult runWithLaggingCompactions(long seed, Safeguards safeguards) {
        boolean hasPaxos = seed % 4 == 0;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, null, hasPaxos);
        simulation.hasPatches = !hasPaxos;
        simulation.hasLaggingCompactions = true;
        return simulation.run("ShardSimulationTest#keepsGuaranteesWhileCompactionsLag");
    }

    /// Like [#runWithPatches], with commands that are large enough to leave elements in inner pages.
    static RaftResult runWithBulkLoads(long seed, Safeguards safeguards) {
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, null, false);
        simulation.hasPatches = true;
        simulation.membersPerWrite = 24;
        return simulation.run("ShardSimulationTest#keepsGuaranteesWithBulkLoads");
    }

    /// Runs `seed` with patches in the log, and with restarts during snapshot transfers.
    static RaftResult runWithPatches(long seed, Safeguards safeguards) {
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, null, false);
        simulation.hasPatches = true;
        return simulation.run("ShardSimulationTest#keepsGuaranteesWithPatches");
    }

    /// Adds a [WrongRowWorkload]. No disk is lost and no replica moves, because a replica that is filled from a wrong
    /// leader would give the wrong row a majority.
    static RaftResult runWithWrongRows(long seed, Safeguards safeguards) {
        // Every third seed would have moves.
        ShardSimulation simulation = new ShardSimulation(3 * seed, safeguards, null, false);
        simulation.checksRows = true;
        simulation.hasWrongRows = true;
        simulation.mayLoseDisk = false;
        return simulation.run("WrongRowSimulationTest#repairsWrongRowsBeforeTheySpread", seed);
    }

    /// Checks and compares rows while none is wrong. The seeds take turns with plain clients, transactions with change
    /// feeds, eviction, and bulk loads with interrupted snapshot transfers.
    static RaftResult runWithRowChecks(long seed, Safeguards safeguards) {
        CommitProtocol commit = seed % 4 == 1 ? CommitProtocol.TWO_PHASE : null;
        ShardSimulation simulation = new ShardSimulation(seed, safeguards, commit, false);
        simulation.checksRows = true;
        simulation.feeds = commit == null ? null : new FeedWorkload(simulation, commit, false);
        simulation.cache = seed % 4 == 2 ? new EvictionWorkload(simulation) : null;
        simulation.hasPatches = seed % 4 == 3;
        simulation.membersPerWrite = seed % 8 == 7 ? 24 : 1;
        return simulation.run("WrongRowSimulationTest#raisesNoFalseAlarm");
    }

    /// Returns whether all faults have ended.
    boolean isQuiet() {
        return isQuiet;
    }

    boolean hasPatches() {
        return hasPatches;
    }

    boolean isPaxos(GroupId group) {
        return hasPaxos && group.range(PARTITIONS) == 0;
    }

    boolean hasTransactions() {
        return transactions != null || cache != null;
    }

    /// Returns the replicas of each group.
    ///
    /// @param formed the current epoch; null in a cluster without moves
    SortedMap<GroupId, Replicas> groupsOf(@Nullable FormedCluster formed) {
        List<PartitionMap.ReplicaSet> fixed = IntStream.range(0, PARTITIONS.count())
                .mapToObj(home -> new PartitionMap.ReplicaSet(
                        1,
                        IntStream.range(home, home + Math.min(3, members.size()))
                                .mapToObj(place -> members.get(place % members.size()))
                                .toList()))
                .toList();
        SortedMap<GroupId, Replicas> result = new TreeMap<>(new GroupPlan(
                        NAMESPACES, formed == null ? new PartitionMap(1, PARTITIONS, fixed) : formed.partitionMap())
                .replicas());
        result.replaceAll((_, replicas) -> rotated(replicas));
        return result;
    }

    private Replicas rotated(Replicas replicas) {
        List<NodeId> voters = new ArrayList<>(replicas.voters());
        Collections.rotate(voters, rotation);
        return new Replicas(replicas.epoch(), voters, replicas.joining(), replicas.leaving(), replicas.isJoint());
    }

    /// Changes the preferred leader of each group. The nodes learn of that at different times.
    private void changePlacement() {
        rotation++;
        nodes.forEach(node -> world.after(random.nextLong(STEP_NANOS), node::followPlacement));
    }

    private RaftResult run(String test) {
        return run(test, seed);
    }

    /// @param replaySeed the seed with which `test` repeats this run
    private RaftResult run(String test, long replaySeed) {
        try {
            begin();
            world.runUntil(FAULTS_NANOS);
            nodes.forEach(ShardNode::keepPower);
            if (epochs == null && nodes.size() > 1) {
                requireProgressOfMajority();
            }
            endFaults();
            world.runUntil(world.nanos() + QUIET_NANOS);
            groups.stream()
                    .filter(group -> !isPaxos(group))
                    .forEach(group -> workloadOf(group).finish());
            registers.values().forEach(PaxosWorkload::finish);
            if (sessions != null) {
                sessions.finish();
            }
            if (readRuns != null) {
                readRuns.finish();
            }
            if (transactions != null) {
                transactions.finish();
                // Leaders take some seconds to drop decisions for which they received no request to forget them.
                world.runUntil(world.nanos() + QUIET_NANOS);
            }
            world.runUntil(world.nanos() + QUIET_NANOS);
            if (retries != null) {
                retries.finish();
                world.runUntil(world.nanos() + QUIET_NANOS);
                retries.judge();
            }
            if (conditions != null) {
                conditions.judge();
            }
            if (functions != null) {
                functions.finish();
                world.runUntil(world.nanos() + QUIET_NANOS);
                functions.judge();
            }
            if (feeds != null) {
                feeds.finish();
            }
            if (cache != null) {
                // Leaders end the open transactions, and then evict their keys.
                world.runUntil(world.nanos() + 2 * QUIET_NANOS);
            }
            if (checksRows) {
                world.runUntil(world.nanos() + (hasWrongRows ? COMPARISONS_NANOS : QUIET_NANOS));
                judgeAlarms();
            }
            awaitPurges();
            judge();
            if (feeds != null) {
                feeds.judge();
            }
        } catch (InvariantViolation failed) {
            violations.add(failed.toString());
        }
        return new RaftResult(replaySeed, test, options.toString(), world.traceHash(), violations, verdicts);
    }

    private void begin() {
        for (int place = 0; place < options.nodes(); place++) {
            nodes.add(new ShardNode(this, place));
        }
        nodes.forEach(ShardNode::start);
        for (GroupId group : groups) {
            long number = workloads.size();
            workloads.add(
                    new RaftWorkload(world, new OfGroup(group), seed + number, number * NUMBERS, violations, verdicts));
            if (isPaxos(group)) {
                PaxosWorkload clients = new PaxosWorkload(workloads.getLast(), violations);
                registers.put(group, clients);
                clients.begin(options.connections(), seed + number);
            } else if (transactions == null && (!hasPaxos || seed % PAXOS_SEEDS_PER_BUSY_RAFT == 0)) {
                workloads.getLast().begin(hasPatches ? 0 : (options.connections() + 1) / 2);
                if (hasPatches) {
                    patches.put(group, new PatchWorkload(workloads.getLast(), membersPerWrite));
                }
            }
        }
        if (hasWrongRows) {
            WrongRowWorkload clients = new WrongRowWorkload(this);
            wrongRows = clients;
            for (int i = 0; i < PATCH_CRASHES; i++) {
                duringFaults(_ -> crash(clients.unreliable));
            }
        }
        for (int i = 0; hasPatches && i < PATCH_CRASHES; i++) {
            duringFaults(this::crash);
        }
        if (transactions != null) {
            transactions.begin();
        }
        if (feeds != null) {
            feeds.begin();
        }
        if (feedReaders != null) {
            feedReaders.begin();
        }
        if (retries != null) {
            retries.begin();
        }
        if (conditions != null) {
            conditions.begin();
        }
        if (functions != null) {
            functions.begin();
        }
        if (sessions != null) {
            sessions.begin();
        }
        if (readRuns != null) {
            readRuns.begin();
        }
        if (cache != null) {
            cache.begin();
        }
        for (int i = 0; i < options.cuts(); i++) {
            duringFaults(_ -> network.partitionRandomly());
            duringFaults(_ -> network.restoreAllLinks());
        }
        for (int i = 0; i < options.crashes(); i++) {
            duringFaults(this::crash);
            duringFaults(ShardNode::cutPowerSoon);
        }
        for (int i = 0; i < options.pauses(); i++) {
            duringFaults(node -> node.pause(random.nextLong(3_000 * World.MILLI)));
        }
        nodes.forEach(node -> world.after(random.nextLong(FAULTS_NANOS), node::takeBackup));
        for (int i = 0; i < 2 && network.hasRegions(); i++) {
            world.after(random.nextLong(FAULTS_NANOS), this::changePlacement);
        }
        if (epochs != null) {
            // A run loses a node or a disk, not both.
            epochs.operate(FAULTS_NANOS, new SimEpochs.Liberties(true, !mayLoseDisk));
        }
    }

    /// Injects a fault into a random node at a random time.
    private void duringFaults(Consumer<ShardNode> fault) {
        ShardNode node = nodes.get(random.nextInt(nodes.size()));
        world.after(random.nextLong(FAULTS_NANOS), () -> fault.accept(node));
    }

    /// Crashes a node or disconnects it, unless the period of faults is over.
    void strike(int place) {
        if (world.nanos() >= FAULTS_NANOS) {
            return;
        }
        if (random.nextInt(3) > 0) {
            crash(nodes.get(place));
        } else {
            network.isolate(place);
            world.after(random.nextLong(FAULTS_NANOS), network::restoreAllLinks);
        }
    }

    /// In a run with patches, and in every second one with wrong rows, may crash a node that has just read a page of
    /// rows, as both sides of a snapshot transfer do. The receivers restart after their next checkpoint.
    void interruptTransfer(ShardNode reader) {
        if ((hasPatches || (hasWrongRows && seed % 2 == 1))
                && world.nanos() < FAULTS_NANOS
                && random.nextInt(40) == 0) {
            world.after(0, () -> crash(reader));
            world.after(
                    random.nextLong(8 * STEP_NANOS),
                    () -> nodes.stream()
                            .filter(node -> world.nanos() < FAULTS_NANOS && node.hasStoredPartOfSnapshot())
                            .forEach(this::crash));
        }
    }

    private void crash(ShardNode node) {
        if (node.process() > 0) {
            node.crash(random.nextInt(3) > 0);
            if (mayLoseDisk && random.nextLong(2 * FAULTS_NANOS) < world.nanos()) {
                mayLoseDisk = false;
                node.loseDisk();
            }
            restartLater(node);
        }
    }

    void restartLater(ShardNode node) {
        world.after(random.nextLong((random.nextBoolean() ? 20 : 1_500) * World.MILLI), () -> {
            if (!node.equals(broken)) {
                node.start();
            }
        });
    }

    /// Checks that a majority makes progress while one node is broken: down, paused, or disconnected from any of
    /// the others. A node that lacks data or has wrong rows cannot be part of a majority, so it is chosen as the
    /// broken node.
    private void requireProgressOfMajority() {
        ShardNode outsider = nodes.stream()
                .filter(node -> node.lacksData() || isUnreliable(node))
                .findFirst()
                .orElseGet(() -> nodes.get(random.nextInt(nodes.size())));
        broken = outsider;
        long until = world.nanos() + LIVENESS_NANOS;
        int fault = random.nextInt(3);
        switch (fault) {
            case 0 -> outsider.crash(true);
            case 1 -> network.partitionRandomly();
            default -> outsider.pause(LIVENESS_NANOS);
        }
        network.healAllBut(nodes.indexOf(outsider));
        Set<String> unserved = new TreeSet<>();
        for (int place = 0; place < nodes.size(); place++) {
            if (!nodes.get(place).equals(outsider)) {
                nodes.get(place).start();
                for (int group = 0; group < groups.size(); group++) {
                    write(
                            workloads.get(group),
                            place,
                            "group " + groups.get(group) + " through node " + place,
                            unserved);
                }
            }
        }
        while (!unserved.isEmpty() && world.nanos() < until) {
            world.runUntil(world.nanos() + STEP_NANOS);
        }
        if (!unserved.isEmpty()) {
            violations.add("only node " + nodes.indexOf(outsider) + " is broken, and no write reaches " + unserved);
        }
        if (fault == 2) {
            outsider.crash(false);
        }
        broken = null;
    }

    /// Retries a write until it is acknowledged.
    private void write(RaftWorkload workload, int node, String name, Set<String> unserved) {
        unserved.add(name);
        long id = workload.nextNumber();
        workload.waits(id, new RaftWaiter() {
            @Override
            public void answered(long answered, Reply reply) {
                verdicts.add(LIVE_WRITES, 1);
                unserved.remove(name);
            }

            @Override
            public void gaveUp(long abandoned, boolean mayHaveRun) {
                if (broken != null) {
                    world.after(STEP_NANOS, () -> write(workload, node, name, unserved));
                }
            }
        });
        workload.call(
                node,
                new GroupRequest(id, id, 0, new GroupOperation.Command(Request.of("SET", "live", name))),
                WRITE_MILLIS);
    }

    private void endFaults() {
        network.endFaults();
        isQuiet = true;
        nodes.forEach(ShardNode::endRareCheckpoints);
        if (random.nextInt(3) == 0) {
            nodes.forEach(node -> node.crash(true));
        }
        nodes.forEach(ShardNode::start);
        if (epochs != null) {
            epochs.keepResuming();
            long end = world.nanos() + MOVES_NANOS;
            do {
                world.runUntil(world.nanos() + QUIET_NANOS / 2);
            } while (epochs.isBusy() && world.nanos() < end);
            epochs.judge();
            verdicts.add(RaftResult.MOVES, epochs.moves());
        }
    }

    private boolean isUnreliable(ShardNode node) {
        return wrongRows != null && node.equals(wrongRows.unreliable);
    }

    private void judgeAlarms() {
        for (ShardNode node : nodes) {
            long found = node.statistics().wrongRows();
            verdicts.add(WrongRowWorkload.FOUND, found);
            if ((found > 0 && !isUnreliable(node)) || node.statistics().differingGroups() > 0) {
                violations.add("node " + nodes.indexOf(node) + " has raised a false alarm about rows");
            }
        }
    }

    private void awaitPurges() {
        long end = world.nanos() + PURGES_NANOS;
        while (world.nanos() < end
                && !registers.keySet().stream().allMatch(group -> PaxosWorkload.isSettled(copiesOf(group)))) {
            world.runUntil(world.nanos() + QUIET_NANOS / 3);
        }
    }

    /// Returns the rows of each voter of a group.
    private List<NavigableMap<Key, Row>> copiesOf(GroupId group) {
        return placesOf(group).stream()
                .map(place -> nodes.get(place).rowsOf(group))
                .toList();
    }

    /// Returns the places in [#nodes] of a group's voters.
    List<Integer> placesOf(GroupId group) {
        Replicas replicas = groupsOf(epochs == null ? null : epochs.latest()).get(group);
        return Objects.requireNonNull(replicas).voters().stream()
                .map(members::indexOf)
                .toList();
    }

    private void judge() {
        nodes.forEach(ShardNode::count);
        nodes.forEach(ShardNode::countRounds);
        SortedMap<GroupId, NavigableMap<Key, Row>> rows = new TreeMap<>();
        for (GroupId group : groups) {
            List<NavigableMap<Key, Row>> copies = copiesOf(group);
            if (isPaxos(group)) {
                Objects.requireNonNull(registers.get(group)).judge(copies);
            } else {
                workloadOf(group).judge(copies);
            }
            rows.put(group, copies.getFirst());
        }
        patches.forEach((group, clients) -> clients.judge(Objects.requireNonNull(rows.get(group)), violations::add));
        if (wrongRows != null) {
            wrongRows.judge(rows);
        }
        if (transactions != null) {
            transactions.judge(rows);
        }
        if (sessions != null) {
            sessions.judge();
        }
        if (readRuns != null) {
            readRuns.judge();
        }
        if (cache != null) {
            cache.judge(rows);
        }
    }

    RaftWorkload workloadOf(GroupId group) {
        return workloads.get(groups.indexOf(group));
    }

    /// Returns the workload that sent a request.
    RaftWorkload workloadOf(long id) {
        return workloads.get((int) (id / NUMBERS));
    }

    /// The nodes as the clients of one group use them.
    private final class OfGroup implements RaftWorkload.Nodes {

        private final GroupId group;

        OfGroup(GroupId group) {
            this.group = group;
        }

        @Override
        public int count() {
            return nodes.size();
        }

        @Override
        public long processOf(int node) {
            return nodes.get(node).process();
        }

        @Override
        public void call(int node, GroupRequest request, int timeoutMillis) {
            nodes.get(node).onShard(shard -> shard.call(group, List.of(request), ReadMode.LINEARIZABLE, timeoutMillis));
        }
    }
}
