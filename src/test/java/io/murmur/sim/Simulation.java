package io.murmur.sim;

import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.DerivedRows;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.sim.check.AcknowledgedWritesSurvive;
import io.murmur.sim.check.Checker;
import io.murmur.sim.check.Conditions;
import io.murmur.sim.check.DeletedStaysDeleted;
import io.murmur.sim.check.LastWriterIsShown;
import io.murmur.sim.check.OperationsTakeEffectOnce;
import io.murmur.sim.check.PlainWritesSupersede;
import io.murmur.sim.check.QuorumsAreServed;
import io.murmur.sim.check.QuorumsAreServedAfterFaults;
import io.murmur.sim.check.ReadsAskNearestReplicas;
import io.murmur.sim.check.ReadsNeverGoBack;
import io.murmur.sim.check.RefusedMeansNotExecuted;
import io.murmur.sim.check.SessionsAreMonotonic;
import io.murmur.sim.check.SupersededStaysSuperseded;
import io.murmur.sim.check.eviction.EvictionsAreExact;
import io.murmur.sim.check.eviction.RemovalsKnowAcknowledgedWrites;
import io.murmur.sim.check.eviction.SizesFitRows;
import io.murmur.sim.check.execution.CallOrder;
import io.murmur.sim.check.execution.CellsMatchWrites;
import io.murmur.sim.check.execution.DecisionsHaveOneWinner;
import io.murmur.sim.check.execution.IncrementsCountOnce;
import io.murmur.sim.check.execution.KeysChangeTogether;
import io.murmur.sim.check.execution.ListsKeepOrder;
import io.murmur.sim.check.listing.CountsAreExact;
import io.murmur.sim.check.listing.PagesAreInOrder;
import io.murmur.sim.check.listing.PagesShowWhatReadsWould;
import io.murmur.sim.check.listing.ScansShowLiveKeys;
import io.murmur.sim.check.part.AdditionsAreCounted;
import io.murmur.sim.check.part.ElementsMatchWrites;
import io.murmur.sim.check.part.IncrementsAddUp;
import io.murmur.sim.check.part.RepliesMatchSerialOrder;
import io.murmur.sim.check.replica.ClocksMatchRows;
import io.murmur.sim.check.replica.CountersAreAccountedFor;
import io.murmur.sim.check.replica.CountsFitRows;
import io.murmur.sim.check.replica.DeletesAreForgotten;
import io.murmur.sim.check.replica.ReplicasAreEqual;
import io.murmur.sim.check.replica.ReplicasConverge;
import io.murmur.sim.check.replica.SyncedBeforeAnswer;
import io.murmur.sim.check.replica.TreesFitRows;
import io.murmur.sim.epochs.SimEpochs;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.AccessLog;
import io.murmur.sim.execution.Call;
import io.murmur.sim.execution.Workload;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run of the leaderless simulation. It draws options, runs clients, injects faults, ends the faults, reads all
/// keys with R=N, and checks the guarantees.
public final class Simulation {

    /// The result of a run.
    ///
    /// @param traceHash a hash of every byte that was sent
    /// @param resultHash a hash of all replies to clients and of the final content of the replicas
    /// @param moves the number of moves that reached their joint stage
    /// @param verdicts the number of cases that each checker evaluated
    /// @param violations the broken guarantees; empty if there are none
    public record Result(
            long seed,
            String options,
            long traceHash,
            long resultHash,
            long steps,
            int answered,
            int moves,
            Verdicts verdicts,
            List<String> violations) {
        public Result {
            violations = List.copyOf(violations);
        }

        /// Returns the text that a failed run prints.
        public String report() {
            return "seed " + seed + " broke a promise\n  "
                    + violations.stream().distinct().limit(6).collect(Collectors.joining("\n  ")) + "\n  " + options
                    + "\n  replay: mvn -q test -Dtest=" + testName() + " -Dmurmur.seed=" + seed;
        }

        private String testName() {
            if (options.contains(WITH_LATE_RETRIES)) {
                return "LateRetrySimulationTest";
            } else if (options.contains(WITH_CONTENT_WRITES)) {
                return "ContentWriteSimulationTest";
            } else if (options.contains(WITH_OUTAGES)) {
                return "FallbackSimulationTest";
            } else if (options.contains(WITH_ROWS)) {
                return "RowsSimulationTest";
            } else if (options.contains(EXECUTING)) {
                return "ProgramSimulationTest";
            } else if (options.contains(EVICTING)) {
                return "LeaderlessEvictionSimulationTest";
            } else if (options.contains(ACROSS_REGIONS)) {
                return "RegionsSimulationTest";
            }
            return options.contains(MOVING) ? "MovesSimulationTest" : "ActiveReplicationSimulationTest";
        }
    }

    private static final long FAULTS_NANOS = 6_000 * World.MILLI;
    private static final long LATE_ROWS_NANOS = 900 * World.MILLI;
    private static final long SETTLING_NANOS = 4_000 * World.MILLI;
    private static final long HIDING_NANOS = 700 * World.MILLI;
    private static final String MOVING = ", with moves";
    private static final String ACROSS_REGIONS = ", across regions";
    private static final String EVICTING = ", with eviction";
    private static final String EXECUTING = ", with programs";
    private static final String WITH_OUTAGES = ", with outages";
    private static final String WITH_LATE_RETRIES = ", with late retries";
    private static final String WITH_CONTENT_WRITES = ", with content writes";
    private static final String WITH_ROWS = ", with rows ";
    /// One in this many runs with eviction also moves replicas.
    private static final int SEEDS_PER_MOVING_EVICTION = 8;
    /// One in this many runs with programs also moves replicas.
    private static final int SEEDS_PER_MOVING_PROGRAMS = 7;
    private static final int RETURNS_TO_FULL_CACHE = 2;
    /// One in this many runs across regions also moves replicas.
    private static final int SEEDS_PER_MOVING_RUN = 10;
    private static final int BELIEFS_PER_NODE = 3;
    private static final int NO_NODE = -1;
    private static final int KNOWLEDGE_NOTES = 20;
    private static final int SCANS = 12;
    private static final long QUIET_NANOS = 30_000 * World.MILLI;

    /// The latest time at which a client starts an operation. It lets the last operation end and reach all replicas
    /// before the nodes are compared.
    static final long LAST_REQUEST_NANOS = FAULTS_NANOS + QUIET_NANOS / 2;

    /// The latest time at which a purge starts. It ensures that no purge is in progress when the nodes are
    /// compared.
    private static final long LAST_PURGE_NANOS = FAULTS_NANOS + QUIET_NANOS - 3_000 * World.MILLI;

    private final World world;
    private final Options options;
    private final SimCluster cluster;
    private final SimNetwork network;
    private final List<SimNode> nodes = new ArrayList<>();
    private final List<SimScan> scans = new ArrayList<>();
    private final SplittableRandom random;
    private final @Nullable SimRegions regions;
    /// What the calls have done; null if clients send only plain operations.
    private final @Nullable AccessLog log;

    /// The seed that replays the run.
    private long seed;
    /// The label of a run whose own seed was drawn from [#seed]. Empty for other runs.
    private String variant = "";

    private boolean writesContent;
    private @Nullable Outages outages;

    private enum Load {
        PLAIN,
        EVICTED,
        PROGRAMS,
        EVICTED_PROGRAMS
    }

    private Simulation(long seed, Safeguards safeguards, boolean moves, boolean hasRegions) {
        this(seed, safeguards, moves, hasRegions, false, Load.PLAIN);
    }

    private Simulation(
            long seed, Safeguards safeguards, boolean moves, boolean hasRegions, boolean batchesPurges, Load load) {
        boolean evicts = load == Load.EVICTED || load == Load.EVICTED_PROGRAMS;
        this.seed = seed;
        this.world = new World(seed);
        this.random = world.stream();
        SplittableRandom draws = world.stream();
        this.options = Stream.generate(() -> Options.draw(draws))
                .filter(drawn -> !moves || drawn.allowsMoves())
                .filter(drawn -> !evicts || SimLimit.suits(seed, drawn))
                .map(drawn -> evicts && drawn.passive() && draws.nextInt(3) == 0 ? drawn.readingOneReplica() : drawn)
                .filter(drawn -> load != Load.EVICTED_PROGRAMS || drawn.keys() > 1)
                .filter(drawn -> load != Load.PROGRAMS || suitsPrograms(seed, drawn))
                .map(drawn -> load == Load.PROGRAMS && drawn.passive() && draws.nextInt(3) != 0
                        ? drawn.readingOneReplica()
                        : drawn)
                .findFirst()
                .orElseThrow();
        SimCluster unlimited = SimCluster.draw(world, options, safeguards, batchesPurges);
        SimCluster drawn = switch (load) {
            case PLAIN -> unlimited;
            case EVICTED -> unlimited.evicting();
            case PROGRAMS -> unlimited.executing();
            case EVICTED_PROGRAMS -> unlimited.executing().evicting();
        };
        Workload workload = drawn.workload();
        this.log = workload == null ? null : new AccessLog(workload, drawn.history(), options.conflict());
        this.network = new SimNetwork(
                world,
                options,
                drawn.conditions(),
                (to, envelope, waitsMillis) -> nodes.get(to).receive(envelope, waitsMillis));
        this.cluster = moves ? drawn.moving(network::carry) : drawn;
        for (int node = 0; node < options.nodes(); node++) {
            nodes.add(new SimNode(cluster, network, node));
            nodes.getLast().stopPurgesAt(LAST_PURGE_NANOS);
        }
        this.regions = hasRegions ? new SimRegions(cluster.ids(), world.stream()) : null;
    }

    /// Few options have expiry, are passive, or leave all nodes healthy for long. So some seeds insist on them.
    private static boolean suitsPrograms(long seed, Options drawn) {
        boolean isMostlyCalm = drawn.isTimely() && drawn.crashes() + drawn.partitionsOfNetwork() + drawn.pauses() <= 1;
        return drawn.keys() > 1
                && (seed % 3 != 0 || drawn.setsExpiries())
                && (seed % 5 != 0 || drawn.passive())
                && (seed % 4 != 1 || isMostlyCalm);
    }

    /// Runs `seed`.
    public static Result run(long seed, Safeguards safeguards) {
        return new Simulation(seed, safeguards, false, false).run();
    }

    /// Runs `seed` in a cluster whose replicas move.
    public static Result runWithMoves(long seed, Safeguards safeguards) {
        return new Simulation(seed, safeguards, true, false).run();
    }

    /// Runs `seed` with nodes that purge keys in batches. In the other runs they purge each key separately, as they do
    /// during an upgrade.
    static Result runWithPurgeBatches(long seed, Safeguards safeguards, boolean moves) {
        return new Simulation(seed, safeguards, moves, false, true, Load.PLAIN).run();
    }

    /// Runs clients that retry late and have wrong clocks. Odd seeds move replicas, and even seeds lose a data
    /// directory. In one run of five, the nodes cannot copy operation ids, as during an upgrade.
    static Result runWithLateRetries(long seed, Safeguards safeguards) {
        boolean moves = seed % 2 == 1;
        boolean isUpgrade = seed % 5 == 4;
        Simulation simulation = new SplittableRandom(seed)
                .longs(World.RETRY_SEEDS, World.RETRY_SEEDS + World.RUN_SEEDS)
                .mapToObj(drawn -> new Simulation(drawn, safeguards, moves, false, !isUpgrade, Load.PLAIN))
                .filter(drawn -> moves || drawn.options.losesDataDirectory())
                .findFirst()
                .orElseThrow();
        simulation.markDrawnFrom(seed, WITH_LATE_RETRIES);
        if (isUpgrade) {
            simulation.world.addOldMember();
        }
        return simulation.run();
    }

    /// Runs `seed` with a size limit that evicts keys.
    static Result runWithEviction(long seed, Safeguards safeguards) {
        return new Simulation(seed, safeguards, seed % SEEDS_PER_MOVING_EVICTION == 0, false, true, Load.EVICTED).run();
    }

    /// Runs `seed` with commands, transactions and scripts that the engine executes.
    static Result runWithPrograms(long seed, Safeguards safeguards) {
        return new Simulation(seed, safeguards, seed % SEEDS_PER_MOVING_PROGRAMS == 0, false, true, Load.PROGRAMS)
                .run();
    }

    /// Runs a simulation with collections, which clients also replace as a whole.
    static Result runWithContentWrites(long seed, Safeguards safeguards) {
        Simulation simulation = new SplittableRandom(seed)
                .longs()
                .mapToObj(drawn -> new Simulation(drawn, safeguards, seed % SEEDS_PER_MOVING_RUN == 9, false))
                .filter(drawn -> drawn.options.changesElements())
                .findFirst()
                .orElseThrow();
        simulation.markDrawnFrom(seed, WITH_CONTENT_WRITES);
        simulation.writesContent = true;
        return simulation.run();
    }

    /// Runs `seed` over unequal links, whose times the nodes know.
    static Result runAcrossRegions(long seed) {
        return new Simulation(seed, Safeguards.ALL, seed % SEEDS_PER_MOVING_RUN == 0, true).run();
    }

    /// Runs programs on collections that get rows after a few elements, and whose work takes many steps.
    static Result runWithRows(long seed, Safeguards safeguards) {
        var simulation = new Simulation(
                seed,
                safeguards,
                seed % SEEDS_PER_MOVING_PROGRAMS < 2,
                false,
                true,
                seed % 11 == 0 ? Load.EVICTED_PROGRAMS : Load.PROGRAMS);
        SplittableRandom random = simulation.random;
        var limits =
                new RowLimits(1 + random.nextInt(3), random.nextBoolean() ? 4 : 64, random.nextBoolean() ? 0 : 1_000);
        simulation.useRows(limits, seed % 3 == 1);
        return simulation.run();
    }

    /// @param isLate whether the nodes begin without rows, so that they must convert their collections
    private void useRows(RowLimits limits, boolean isLate) {
        if (isLate) {
            world.after(LATE_ROWS_NANOS, () -> nodes.forEach(node -> node.restartWithRows(limits)));
        } else {
            nodes.forEach(node -> node.useRows(limits));
        }
    }

    /// Runs a sloppy namespace through repeated [Outages]. The seeds take turns with plain writes, programs and rows.
    static Result runWithOutages(long seed, Safeguards safeguards) {
        Load load = seed % 3 == 0 ? Load.PLAIN : Load.PROGRAMS;
        Simulation simulation = new SplittableRandom(seed)
                .longs()
                .mapToObj(drawn ->
                        new Simulation(drawn, safeguards, seed % SEEDS_PER_MOVING_PROGRAMS == 0, false, true, load))
                .filter(drawn -> Outages.suits(drawn.options))
                .findFirst()
                .orElseThrow();
        if (seed % 3 == 2) {
            var limits =
                    new RowLimits(1 + simulation.random.nextInt(3), 64, simulation.random.nextBoolean() ? 0 : 1_000);
            simulation.useRows(limits, seed % 2 == 1);
        }
        simulation.markDrawnFrom(seed, WITH_OUTAGES);
        simulation.outages = new Outages(seed, simulation.cluster, simulation.network, simulation.nodes);
        return simulation.run();
    }

    /// Makes this run report the seed that its test has chosen.
    private void markDrawnFrom(long testSeed, String label) {
        world.markDrawnFrom(testSeed);
        seed = testSeed;
        variant = label;
    }

    private boolean usesRows() {
        return nodes.getFirst().usesRows();
    }

    /// Returns the element rows of a key that any node has.
    private List<Key> rowsOf(Key owner) {
        return nodes.stream()
                .flatMap(node -> node.disk().keys().stream())
                .filter(key -> key.isElementRow() && key.owner().equals(owner))
                .distinct()
                .toList();
    }

    private void noteRows(SimNode node, Key owner) {
        // Only Merkle trees find the rows that hold nothing but the sums of deleted counts.
        if (usesRows() && options.exchanges() && cluster.partitionMap().isReplica(node.id(), node.partitionOf(owner))) {
            rowsOf(owner).forEach(row -> noteHeld(node, row));
            cluster.history().judged(node.disk().object(owner).hasRows() ? "rows.trees" : "rows.none");
            DerivedRows.flawsOf(
                            new SimRowStore(node.disk(), node.disk()::object),
                            owner,
                            rowsOf(owner),
                            options.conflict(),
                            node.now().wallMillis())
                    .forEach(flaw -> cluster.history().violate(flaw + "; " + owner + " on " + node.id()));
        }
    }

    private Result run() {
        if (regions != null) {
            scheduleLinkTimes(regions);
        }
        nodes.forEach(SimNode::start);
        world.runUntil(500 * World.MILLI);
        for (int client = 0; client < options.clients(); client++) {
            startClient(client + 1);
        }
        if (outages != null) {
            outages.schedule(this::startClient);
        }
        scheduleFaults();
        scheduleScans();
        SimEpochs epochs = cluster.epochs();
        if (epochs != null) {
            epochs.operate(FAULTS_NANOS - world.nanos(), options.liberties());
            world.after(FAULTS_NANOS - world.nanos(), epochs::keepResuming);
            world.after(LAST_PURGE_NANOS - world.nanos(), epochs::judge);
        }
        for (int i = 0; i < KNOWLEDGE_NOTES; i++) {
            world.after(random.nextLong(FAULTS_NANOS + SETTLING_NANOS - world.nanos()), this::noteKnowledge);
        }
        world.runUntil(FAULTS_NANOS);
        endFaults();
        world.runUntil(FAULTS_NANOS + QUIET_NANOS);
        noteConvergence();
        readEverything();
        world.runUntil(FAULTS_NANOS + QUIET_NANOS + 5_000 * World.MILLI);
        listAndCountAll();
        world.runUntil(FAULTS_NANOS + QUIET_NANOS + 8_000 * World.MILLI);
        judge();
        if (regions != null) {
            members().forEach(new NearnessProbe(cluster, regions.times())::read);
            new ReadsAskNearestReplicas().check(cluster.history());
        }
        if (epochs != null) {
            // This comes last, so that it changes neither the random draws nor the history that was just checked.
            new AvailabilityProbe(cluster, members()).run();
            new QuorumsAreServedAfterFaults().check(cluster.history());
        }
        int answered = (int) cluster.history().operations().stream()
                .filter(History.Operation::hasEnded)
                .count();
        if (outages != null) {
            outages.countWriters();
        }
        return new Result(
                seed,
                options
                        + (epochs == null ? "" : MOVING)
                        + (regions == null ? "" : ACROSS_REGIONS)
                        + (cluster.limit() == null ? "" : EVICTING)
                        + variant
                        + (log == null ? "" : EXECUTING)
                        + (usesRows() ? WITH_ROWS + nodes.getFirst().rowLimits() : ""),
                world.traceHash(),
                world.resultHash(),
                world.steps(),
                answered,
                epochs == null ? 0 : epochs.moves(),
                cluster.history().verdicts(),
                cluster.history().violations());
    }

    private void startClient(int number) {
        if (log == null) {
            new SimClient(cluster, nodes, number).writingContent(writesContent).next();
        } else {
            new ProgramClient(cluster, nodes, log, number).next();
        }
    }

    /// Delays the links. What a node believes about them changes during the faults, and is true afterwards.
    private void scheduleLinkTimes(SimRegions placed) {
        network.useTimes(cluster.ids(), placed.times());
        for (SimNode node : nodes) {
            node.setLinkTimes(placed.anyBelief());
            for (int i = 0; i < BELIEFS_PER_NODE; i++) {
                world.after(delayWithinFaults(), () -> node.setLinkTimes(placed.anyBelief()));
            }
            world.after(FAULTS_NANOS, () -> node.setLinkTimes(placed.times()));
        }
    }

    private void scheduleFaults() {
        int partitions = outages == null ? options.partitionsOfNetwork() : outages.otherPartitions();
        for (int i = 0; i < partitions; i++) {
            world.after(delayWithinFaults(), network::partitionRandomly);
            world.after(delayWithinFaults(), network::restoreAllLinks);
        }
        for (int i = 0; i < options.crashes(); i++) {
            SimNode node = nodes.get(random.nextInt(nodes.size()));
            long at = delayWithinFaults();
            boolean clean = options.cleanStops() && random.nextInt(3) == 0;
            world.after(at, () -> stop(node, clean));
            world.after(at + random.nextLong(1500 * World.MILLI), () -> restart(node));
        }
        for (int i = 0; i < options.pauses(); i++) {
            SimNode node = nodes.get(random.nextInt(nodes.size()));
            world.after(delayWithinFaults(), () -> node.pauseFor(random.nextLong(1500 * World.MILLI)));
        }
        for (int i = 0; i < 6; i++) {
            world.after(delayWithinFaults(), () -> nodes.forEach(SimNode::maybeSnapshot));
        }
        if (options.clocksWrong()) {
            nodes.forEach(node ->
                    world.after(delayWithinFaults(), () -> node.setClock(random.nextLong(-3_600_000, 3_600_000))));
        }
        if (options.losesDataDirectory()) {
            scheduleLoss(nodes.get(random.nextInt(nodes.size())));
        }
        for (int i = 0; i < options.refusalPeriods(); i++) {
            SimNode node = nodes.get(random.nextInt(nodes.size()));
            world.after(
                    delayWithinFaults(), () -> node.refuseFor(random.nextInt(3), random.nextLong(1500 * World.MILLI)));
        }
        if (options.corruptRows() > 0) {
            scheduleCorruption();
        }
        SimLimit limit = cluster.limit();
        for (int i = 0; limit != null && options.setsExpiries() && i < RETURNS_TO_FULL_CACHE; i++) {
            scheduleReturnToFullCache(limit);
        }
    }

    /// The replica that evicts a key misses some writes, and must evict as soon as it is back.
    private void scheduleReturnToFullCache(SimLimit limit) {
        int partition = cluster.first().partitions().of(cluster.key(0));
        SimNode node = nodes.get(
                cluster.ids().indexOf(cluster.first().replicasOf(partition).getFirst()));
        long at = random.nextLong(FAULTS_NANOS / 2);
        world.after(at, () -> stop(node, false));
        world.after(at + random.nextLong(1000 * World.MILLI), () -> {
            restart(node);
            limit.squeeze();
        });
    }

    private void scheduleCorruption() {
        SimNode victim = nodes.get(random.nextInt(nodes.size()));
        for (int i = 0; i < options.corruptRows(); i++) {
            Key key = cluster.key(random.nextInt(options.keys()));
            world.after(
                    delayWithinFaults(),
                    () -> corrupt(
                            victim,
                            usesRows() && random.nextBoolean()
                                    ? rowsOf(key).stream().findFirst().orElse(key)
                                    : key));
        }
    }

    private void corrupt(SimNode victim, Key key) {
        boolean wasCorrupt = victim.disk().corrupt().contains(key);
        victim.corruptRow(key);
        if (!wasCorrupt && victim.disk().corrupt().contains(key)) {
            VersionVector elsewhere = nodes.stream()
                    .filter(node -> !node.equals(victim))
                    .map(node -> node.disk().object(key).context())
                    .reduce(VersionVector.EMPTY, VersionVector::merge);
            cluster.history()
                    .note(new Fact.Corrupted(key, victim.disk().object(key).context(), elsewhere, world.nanos()));
        }
    }

    private void scheduleScans() {
        for (int i = 0; options.listsKeys() && i < SCANS; i++) {
            SimNode lister = nodes.get(random.nextInt(nodes.size()));
            int partition = random.nextInt(options.partitions());
            world.after(random.nextLong(FAULTS_NANOS + SETTLING_NANOS - world.nanos()), () -> {
                if (lister.isAlive()) {
                    new SimScan(cluster, lister, partition, 1 + partition % 2, false).page(0);
                }
            });
        }
    }

    /// Crashes the node while clients write. The other nodes do not learn which counters it skipped.
    ///
    /// @return the time at which the node loses its data directory
    private long crashUnheard(SimNode node) {
        long crash = random.nextLong(HIDING_NANOS);
        world.after(crash, () -> {
            stop(node, false);
            network.hideSkippedCounters(nodes.indexOf(node));
            restart(node);
        });
        return crash + 300 * World.MILLI + random.nextLong(HIDING_NANOS);
    }

    private void scheduleLoss(SimNode node) {
        long at = options.hidesSkippedCounters() ? crashUnheard(node) : delayWithinFaults();
        boolean clean = options.cleanStops();
        world.after(random.nextLong(at + 1), () -> {
            if (clean) {
                stop(node, true);
            }
            node.takeBackup();
            restart(node);
        });
        world.after(at, () -> {
            network.hideSkippedCounters(NO_NODE);
            stop(node, false);
            if (!options.losesIdentity()) {
                node.loseData();
            } else if (nodes.stream().anyMatch(witness -> witness.remembersMoreThanTheBackupOf(node))) {
                node.replaceByOldCopy();
            }
            restart(node);
        });
    }

    /// Returns a random delay that ends before the faults do.
    private long delayWithinFaults() {
        return random.nextLong(FAULTS_NANOS - world.nanos());
    }

    private void stop(SimNode node, boolean clean) {
        if (node.isAlive()) {
            world.trace(clean ? "stop" : "crash");
            node.stop(clean);
        }
    }

    private void restart(SimNode node) {
        if (!node.isAlive()) {
            world.trace("restart");
            node.start();
        }
    }

    private void endFaults() {
        network.endFaults();
        nodes.forEach(this::restart);
        if (options.hidesSkippedCounters() && log == null) {
            SimClient last = new SimClient(cluster, nodes, options.clients() + 1);
            world.after(1_000 * World.MILLI, last::deleteAll);
        }
    }

    /// Records the content of the replicas. No client has read since the faults ended, so replicas that are equal
    /// have converged without read repair.
    private void noteConvergence() {
        for (SimNode node : members()) {
            if (!node.disk().corrupt().isEmpty()) {
                cluster.history()
                        .violate(node.id() + " has not restored " + node.disk().corrupt());
            }
            if (node.hasLostData() && options.exchanges()) {
                cluster.history().violate(node.id() + " has not got back what it lost");
            }
            if (!node.hasLostData()) {
                for (int number = 0; number < options.keys(); number++) {
                    noteHeld(node, cluster.key(number));
                    noteRows(node, cluster.key(number));
                }
                node.lanes().forEach(lane -> lane.state().replicas().forEach(replica -> noteApplied(node, replica)));
            }
        }
    }

    private void noteHeld(SimNode node, Key key) {
        if (cluster.partitionMap().isReplica(node.id(), node.partitionOf(key))) {
            StoredObject object = node.disk().object(key);
            ByteBuffer bytes = object.isKnown() ? ByteBuffer.wrap(object.encoded()) : null;
            cluster.history()
                    .note(new Fact.Held(
                            node.id(),
                            key,
                            bytes,
                            object.context(),
                            PurgeRule.isDeletedOrExpired(object, world.wallMillis())));
        }
    }

    /// Records what the replicas know. It includes only replicas whose clock and rows are from the same moment.
    private void noteKnowledge() {
        for (SimNode node : nodes) {
            if (node.isAlive() && !node.hasLostData() && !node.isOldCopy()) {
                node.lanes().stream()
                        .filter(SimLane::isIdle)
                        .forEach(lane -> lane.state().replicas().forEach(replica -> noteKnowledge(node, replica)));
            }
        }
    }

    private void noteKnowledge(SimNode node, ReplicaState replica) {
        if (!isReplica(node, replica)) {
            return;
        }
        TreeMap<Key, VersionVector> contexts = new TreeMap<>();
        for (int number = 0; number < options.keys(); number++) {
            Key key = cluster.key(number);
            if (node.partitionOf(key) == replica.partition()) {
                VersionVector purged = cluster.history().purgedBefore(key, world.nanos());
                contexts.put(
                        key,
                        node.disk()
                                .object(key)
                                .context()
                                .merge(purged)
                                .merge(cluster.history().lostOf(key)));
            }
        }
        cluster.history()
                .note(new Fact.Knew(
                        node.id(),
                        replica.partition(),
                        replica.clock().copy(),
                        contexts,
                        lostEvents(replica.partition())));
    }

    /// Returns the events that were lost with a data directory: their writer has ended, and no disk holds any part
    /// of them.
    private List<Dot> lostEvents(int partition) {
        List<SimNode> holders =
                members().stream().filter(node -> !isDeclaredLost(node)).toList();
        return cluster.history().creationsIn(partition).stream()
                .filter(creating -> holders.stream()
                        .noneMatch(node -> writesAs(node, creating.dot().actor())
                                || node.disk().object(creating.key()).context().covers(creating.dot())))
                .map(History.Creating::dot)
                .toList();
    }

    /// Returns whether the node was declared lost. The node may still be running without knowing that.
    private boolean isDeclaredLost(SimNode node) {
        SimEpochs epochs = cluster.epochs();
        return epochs != null && epochs.latest().lostNodes().contains(node.id());
    }

    private static boolean writesAs(SimNode node, ActorId actor) {
        return node.lanes().stream().anyMatch(lane -> lane.state().self().hasSameIncarnationAs(actor));
    }

    private static boolean isReplica(SimNode node, ReplicaState replica) {
        return node.known().isReplica(replica.partition());
    }

    private List<SimNode> members() {
        return nodes.stream().filter(node -> !node.hasDeparted()).toList();
    }

    private List<Key> keysOf(SimNode node, int partition) {
        return node.disk().keys().stream()
                .filter(key -> cluster.partitionMap().partitions().of(key) == partition)
                .toList();
    }

    private void noteApplied(SimNode node, ReplicaState replica) {
        MerkleTree fromRows = new MerkleTree();
        for (Key key : keysOf(node, replica.partition())) {
            StoredObject object = node.disk().object(key);
            if (object.isKnown()) {
                fromRows.change(key.hash(), 0, ObjectDigest.contentOf(object));
            }
        }
        boolean fits = fromRows.equals(replica.tree());
        if (!isReplica(node, replica)) {
            if (fromRows.root() != 0 || !fits) {
                cluster.history()
                        .violate(node.id() + " has not brought home what it keeps of partition " + replica.partition());
            }
            return;
        }
        cluster.history()
                .note(new Fact.Applied(
                        node.id(), replica.partition(), replica.clock().copy(), fits));
    }

    /// Reads every key at all replicas that may serve requests.
    private void readEverything() {
        for (int number = 0; number < options.keys(); number++) {
            Key key = cluster.key(number);
            List<NodeId> replicas = replicasThatCount(key);
            if (replicas.isEmpty()) {
                cluster.history().violate("no replica of " + key + " is whole after the heal");
                continue;
            }
            SimNode reader = nodes.get(cluster.indexOf(replicas.getFirst()));
            var operation =
                    new History.Operation(History.Operation.FIRST_OF_ALL + number, key, null, true, world.nanos());
            cluster.history().add(operation);
            SimScan.patiently(world, reader, new ClientOperation.Get(key, replicas.size()), 4000, outcome -> {
                operation.end(outcome, world.nanos());
                if (!(outcome instanceof Outcome.Read(var object))) {
                    cluster.history().violate("not available after the heal: " + operation);
                } else if (object.hasRows()) {
                    SimScan.patiently(
                            world,
                            reader,
                            SimContent.queryOf(key, replicas.size()),
                            4000,
                            rows -> logFinalRead(operation, SimContent.objectOf(rows)));
                } else {
                    logFinalRead(operation, object);
                }
            });
        }
    }

    private void logFinalRead(History.Operation read, @Nullable StoredObject object) {
        if (object == null) {
            cluster.history().violate("rows not available after the heal: " + read);
        } else if (log != null) {
            log.addRead(
                    new Call(
                            0,
                            Call.NO_REPLICA,
                            Call.Kind.FINAL,
                            read.startNanos(),
                            world.nanos(),
                            true,
                            "read " + object),
                    read.key(),
                    object);
        }
    }

    /// Lists every partition through some node in small pages. Every replica that may serve requests also counts
    /// its keys.
    private void listAndCountAll() {
        for (int partition = 0; partition < options.partitions(); partition++) {
            SimNode lister = members().get(random.nextInt(members().size()));
            SimScan scan = new SimScan(cluster, lister, partition, 1 + random.nextInt(2), true);
            if (replicasThatCount(partition).size() >= options.readQuorum()) {
                scans.add(scan);
                scan.page(0);
            }
            for (NodeId replica : replicasThatCount(partition)) {
                count(replica, partition);
            }
        }
    }

    private void count(NodeId replica, int partition) {
        SimNode node = nodes.get(cluster.indexOf(replica));
        SimScan.patiently(world, node, new ClientOperation.Count(partition), 2000, outcome -> {
            if (outcome instanceof Outcome.Counted(var living)) {
                cluster.history().note(new Fact.Count(replica, partition, living.total()));
            } else {
                cluster.history().violate(replica + " does not count after the heal: " + outcome);
            }
        });
    }

    private List<NodeId> replicasThatCount(Key key) {
        return replicasThatCount(cluster.partitionMap().partitions().of(key));
    }

    private List<NodeId> replicasThatCount(int partition) {
        return cluster.partitionMap().replicasOf(partition).stream()
                .filter(replica -> !nodes.get(cluster.indexOf(replica)).hasLostData())
                .toList();
    }

    private void judge() {
        History history = cluster.history();
        for (History.Operation operation : history.operations()) {
            if (!operation.hasEnded()) {
                history.violate("never answered: " + operation);
            }
        }
        SimEpochs epochs = cluster.epochs();
        if (epochs != null) {
            epochs.lostNanos().forEach((node, nanos) -> history.note(new Fact.DeclaredLost(node, nanos)));
        }
        noteDisks();
        SimLimit limit = cluster.limit();
        if (limit != null) {
            new SizeProbe(cluster, limit, nodes).run();
        }
        scans.forEach(SimScan::judge);
        checkers().forEach(checker -> checker.check(history));
    }

    /// Returns the checkers that apply to this run. If a power failure lost unsynced writes, acknowledged writes
    /// may be missing.
    private List<Checker> checkers() {
        List<Checker> checkers = new ArrayList<>(List.of(
                new TreesFitRows(),
                new DeletedStaysDeleted(),
                new ReplicasAreEqual(),
                new CountersAreAccountedFor(),
                new CountsFitRows(),
                new PagesAreInOrder(),
                new ScansShowLiveKeys(),
                new CountsAreExact()));
        if (options.exchanges()) {
            checkers.add(new ReplicasConverge());
            // The gaps of a lost incarnation stay if its node has left, see src/docs/internals/membership.md.
            boolean mayKeepGaps = options.losesDataDirectory() && members().size() < nodes.size();
            if (!options.clocksWrong() && !mayKeepGaps) {
                checkers.add(new DeletesAreForgotten());
            }
        }
        if (cluster.limit() != null) {
            boolean keepsAllEvents = !cluster.history().hasLostUnsyncedWrites()
                    && !options.losesDataDirectory()
                    && options.corruptRows() == 0
                    && cluster.history().all(Fact.DeclaredLost.class).isEmpty();
            checkers.addAll(List.of(new EvictionsAreExact(options.conflict(), keepsAllEvents), new SizesFitRows()));
        }
        if (options.lastWriterWins()) {
            checkers.add(new LastWriterIsShown());
        }
        if (options.synced()) {
            checkers.add(new SyncedBeforeAnswer());
        }
        if (options.pullsAlone()) {
            checkers.add(new ReplicasConverge());
        }
        if (cluster.history().hasLostUnsyncedWrites() || (options.passive() && options.losesDataDirectory())) {
            return checkers;
        }
        if (log != null) {
            checkers.addAll(List.of(new ClocksMatchRows(), new QuorumsAreServed()));
            // These checkers explain every removal by a call.
            if (cluster.limit() == null) {
                checkers.addAll(checkersOfCalls(log.accesses()));
            }
            return checkers;
        }
        checkers.addAll(List.of(
                new ClocksMatchRows(),
                new AcknowledgedWritesSurvive(options.readsMeetWrites()),
                new RefusedMeansNotExecuted(),
                new QuorumsAreServed()));
        // Until fallback nodes have handed all writes back, read and write quorums need not overlap.
        if (options.sloppy()) {
            return checkers;
        }
        // This checker explains every removal by a client's operation.
        if (cluster.limit() == null) {
            checkers.add(new RepliesMatchSerialOrder(options.passive() ? Conditions.SETTLE_NANOS : 0));
        }
        checkers.add(new OperationsTakeEffectOnce());
        if (options.readsMeetWrites()) {
            checkers.add(new PagesShowWhatReadsWould());
            checkers.add(new RemovalsKnowAcknowledgedWrites());
        }
        // A value that only one replica had shown may be lost with its data directory.
        if (keepsAllDataDirectories()) {
            checkers.add(new SessionsAreMonotonic());
        }
        if (!options.passive()) {
            checkers.add(new PlainWritesSupersede());
            checkers.addAll(List.of(
                    new IncrementsAddUp(),
                    new ElementsMatchWrites(!options.clocksWrong()),
                    new AdditionsAreCounted(options.conflict(), !options.clocksWrong())));
        }
        if (readsGoForward()) {
            checkers.addAll(List.of(new ReadsNeverGoBack(), new SupersededStaysSuperseded()));
        }
        return checkers;
    }

    private boolean keepsAllDataDirectories() {
        return !options.losesDataDirectory()
                && cluster.history().all(Fact.DeclaredLost.class).isEmpty();
    }

    private boolean readsGoForward() {
        SimEpochs epochs = cluster.epochs();
        return options.readsGoForward() && (epochs == null || 2 * options.readQuorum() > epochs.replicasMax());
    }

    private List<Checker> checkersOfCalls(List<Access> accesses) {
        CallOrder.Visibility visibility;
        if (options.sloppy() || (options.passive() && options.sessions())) {
            visibility = CallOrder.Visibility.FIRST_REPLICA;
        } else if (options.passive()) {
            visibility = CallOrder.Visibility.OWN_REPLICA;
        } else {
            visibility = readsGoForward() ? CallOrder.Visibility.WRITES_AND_READS : CallOrder.Visibility.WRITES;
        }
        boolean hasSessions = options.sessions() && keepsAllDataDirectories();
        var order = new CallOrder(visibility, hasSessions, cluster::isCalm);
        return List.of(
                new IncrementsCountOnce(accesses, order),
                new CellsMatchWrites(
                        accesses,
                        order,
                        Objects.requireNonNull(cluster.workload()).hyperLogLogs()),
                new DecisionsHaveOneWinner(accesses, order),
                new ListsKeepOrder(accesses, order),
                new KeysChangeTogether(accesses, order));
    }

    /// Records what every node holds at the end of the run.
    private void noteDisks() {
        for (SimNode node : nodes) {
            node.disk()
                    .keys()
                    .forEach(key -> world.result(node.disk().object(key).encoded()));
        }
        for (int number = 0; number < options.keys(); number++) {
            Key key = cluster.key(number);
            for (NodeId replica : replicasThatCount(key)) {
                byte[] row = nodes.get(cluster.indexOf(replica)).disk().row(key);
                cluster.history().note(new Fact.Row(replica, key, row == null ? null : ByteBuffer.wrap(row)));
            }
        }
        nodes.stream().filter(SimNode::isAlive).forEach(this::noteCounts);
        nodes.forEach(this::noteCounters);
    }

    private void noteCounts(SimNode node) {
        for (int partition = 0; partition < options.partitions(); partition++) {
            Routing routing = new Routing(0, partition, 0);
            long rows = node
                    .disk()
                    .rows(
                            new ReplicaRequest.ListRows(routing, 0, Integer.MAX_VALUE, Long.MIN_VALUE + 1, 0),
                            node::partitionOf)
                    .rows()
                    .stream()
                    .filter(row -> row.visibility() == ListedRow.Visibility.LIVING)
                    .count();
            cluster.history()
                    .note(new Fact.OwnCount(
                            node.id(), partition, node.livingKeys(partition).total(), rows));
        }
    }

    private void noteCounters(SimNode node) {
        for (SimLane lane : node.lanes()) {
            for (ReplicaState replica : lane.state().replicas()) {
                cluster.history()
                        .note(new Fact.OwnCounters(
                                replica.self(),
                                replica.partition(),
                                replica.clock().appliedOf(replica.self()),
                                replica.lastCounter()));
            }
        }
    }
}
