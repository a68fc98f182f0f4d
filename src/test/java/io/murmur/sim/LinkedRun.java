package io.murmur.sim;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run with two or three linked regions. Links are cut in one or both directions, nodes crash and lose their disks,
/// replicas move, keys are evicted, and regions join, are lost and are rebuilt. After the faults, all replicas of all
/// regions must become equal without tombstones, and hold what [LinkedClients] expects.
final class LinkedRun {

    private static final long FAULTS_MILLIS = 8_000;
    private static final long CONVERGENCE_MILLIS_MAX = 90_000;
    private static final long POLL_MILLIS = 250;

    /// @param verdicts the number of cases that each check has evaluated
    record Result(long seed, String description, List<String> violations, Verdicts verdicts) {
        String report() {
            return "seed " + seed + " (" + description + ")\n  "
                    + violations.stream().limit(5).collect(Collectors.joining("\n  "))
                    + "\n  replay: mvn -q test -Dtest=LinkedSimulationTest -Dmurmur.seed=" + seed;
        }
    }

    private final long seed;
    private final Safeguards safeguards;
    private final World world;
    private final SplittableRandom random;
    private final List<SimRegion> regions = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Verdicts verdicts = new Verdicts();
    private final LinkedClients clients;
    private final @Nullable LinkedCollections collections;
    private final MovingClients movers;
    private final ScriptedCluster.Shape shape;
    private final int partitions;
    private final boolean evicts;
    private boolean hasFaults = true;
    private boolean movesValues;

    private LinkedRun(long seed, Safeguards safeguards) {
        this.seed = seed;
        this.safeguards = safeguards;
        this.world = new World(seed);
        this.random = world.stream();
        this.clients = new LinkedClients(world, safeguards, violations, verdicts);
        this.movers = new MovingClients(world, seed, regions, violations, verdicts);
        this.partitions = 1 << random.nextInt(3);
        this.evicts = random.nextInt(4) == 0;
        this.shape = new ScriptedCluster.Shape(
                random.nextInt(5) == 0,
                random.nextInt(3) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                random.nextBoolean(),
                random.nextInt(3) == 0,
                random.nextBoolean());
        this.collections = shape.hasRows() && seed % 2 == 0 ? new LinkedCollections(world, violations, verdicts) : null;
    }

    static Result run(long seed, Safeguards safeguards) {
        return new LinkedRun(seed, safeguards).run();
    }

    /// Runs with [MovingClients] too. Their traffic would leave too few `WAIT`s and sessions that succeed.
    static Result runWithMoves(long seed, Safeguards safeguards) {
        var run = new LinkedRun(seed, safeguards);
        run.movesValues = true;
        return run.run();
    }

    private Result run() {
        SimRegion first = newRegion();
        pass(ScriptedCluster.DETECTION_MILLIS);
        for (int write = 0; write < 20; write++) {
            clients.act(first, first);
            pass(20);
        }
        if (first.cluster().converge(_ -> true)) {
            clients.markOlderThanLinks();
        }
        addSecondRegion(first);
        if (seed % 3 == 0) {
            during(this::addRegionWhenSettled);
        } else if (seed % 3 == 1) {
            during(movesValues ? this::loseRegionAfterCut : this::replaceRegion);
        } else if (!shape.moves()) {
            after(FAULTS_MILLIS / 4, () -> whenSettled(this::resetRegionLater));
        }
        if (seed % 6 == 3 || (seed % 3 == 2 && shape.moves())) {
            during(() -> whenSettled(this::rebuildRegion));
        }
        for (int fault = random.nextInt(3); fault > 0; fault--) {
            during(this::breakNode);
        }
        for (int cut = random.nextInt(5); cut > 0; cut--) {
            during(this::cutLink);
        }
        actRepeatedly();
        pass(FAULTS_MILLIS);
        endFaults();
        awaitAgreement();
        // The nodes of a new region learn a little later that its copy is complete.
        pass(500);
        kept().forEach(clients::checkAll);
        movers.finish();
        pass(3_000);
        if (violations.isEmpty() && kept().size() > 1) {
            checkHalfConnected();
        }
        kept().forEach(region -> violations.addAll(region.cluster().violations()));
        regions.forEach(
                region -> verdicts.addAll(region.cluster().shared().history().verdicts()));
        return new Result(
                seed,
                shape + ", " + partitions + " partitions" + (evicts ? ", evicting" : "") + ", " + story,
                violations,
                verdicts);
    }

    /// Under load and faults, the first copy often takes most of the run. Until it is complete, `WAIT` does not count
    /// the new region, and that region may hold no value that moves. So only some runs begin with such a copy.
    private void addSecondRegion(SimRegion first) {
        if (!movesValues && seed % 4 >= 2) {
            hasFaults = false;
            addRegion();
            awaitFirstCopy();
            hasFaults = true;
            regions.forEach(this::scheduleFaults);
        } else {
            scheduleFaults(first);
            addRegion();
            if (movesValues) {
                awaitFirstCopy();
            }
        }
    }

    private void awaitFirstCopy() {
        for (int poll = 0; poll < 20 && !kept().stream().allMatch(SimRegion::isSettled); poll++) {
            pass(POLL_MILLIS);
        }
    }

    private void pass(long millis) {
        world.runUntil(world.nanos() + millis * World.MILLI);
    }

    private void during(Runnable fault) {
        within(FAULTS_MILLIS, fault);
    }

    /// Schedules a fault, which is left out if the faults have ended by then.
    private void within(long millisMax, Runnable fault) {
        after(millisMax, () -> {
            if (hasFaults) {
                fault.run();
            }
        });
    }

    private void after(long millisMax, Runnable action) {
        world.after(random.nextLong(millisMax * World.MILLI), action);
    }

    private void note(String event) {
        story.add(world.nanos() / World.MILLI + " " + event);
    }

    private List<SimRegion> kept() {
        return regions.stream().filter(region -> !region.isLost()).toList();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Regions with moves have five nodes, and the others three.
    private SimRegion newRegion() {
        var own = new ScriptedCluster.Shape(
                shape.isPassive(),
                shape.conflict(),
                shape.hasRows(),
                shape.moves() && random.nextBoolean(),
                shape.isLossy());
        var region = new SimRegion(world, regions, own, partitions, evicts, safeguards);
        if (collections != null) {
            LinkedCollections.useSmallPages(region);
        }
        return region;
    }

    /// Each side commits each link at its own time.
    private void addRegion() {
        List<SimRegion> older = kept();
        SimRegion added = newRegion();
        note(added.name() + " starts");
        long spreadMillis = random.nextBoolean() ? 500 : 4_000;
        for (SimRegion region : older) {
            after(spreadMillis, () -> region.link(added));
            after(500, () -> added.link(region));
        }
        if (hasFaults) {
            scheduleFaults(added);
        }
    }

    private void addRegionWhenSettled() {
        whenSettled(this::addRegion);
    }

    private void whenSettled(Runnable action) {
        if (hasFaults && kept().stream().allMatch(SimRegion::isSettled)) {
            action.run();
        } else if (hasFaults) {
            after(300, () -> whenSettled(action));
        }
    }

    private void replaceRegion() {
        whenSettled(() -> replace(any(regions), random.nextBoolean()));
    }

    private void replace(SimRegion lost, boolean stopsNodes) {
        note(lost.name() + " is lost");
        verdicts.add("links.losses", 1);
        lost.lose();
        if (stopsNodes) {
            IntStream.range(0, lost.cluster().size())
                    .forEach(node -> lost.cluster().stop(node, false));
        }
        kept().forEach(region -> after(1_000, () -> region.unlink(lost)));
        addRegionWhenSettled();
    }

    /// Loses a region at some message of the catch-up after a cut.
    private void loseRegionAfterCut() {
        whenSettled(() -> {
            SimRegion lost = any(regions);
            regions.forEach(region -> region.cutTo(lost));
            regions.forEach(lost::cutTo);
            after(2_000, () -> {
                regions.forEach(SimRegion::heal);
                after(800, () -> whenSettled(() -> replace(lost, true)));
            });
        });
    }

    /// Rebuilds a region that may still be linked, while its nodes keep running.
    private void rebuildRegion() {
        SimRegion region = any(regions);
        note(region.name() + " is rebuilt");
        region.lose();
        kept().stream().filter(_ -> random.nextBoolean()).forEach(other -> after(500, () -> other.unlink(region)));
        region.rebuild(any(kept()), random.nextLong(1_500 * World.MILLI));
    }

    /// Puts a region back to the snapshot of this moment. It serves for a while, and is then given up or rebuilt.
    private void resetRegionLater() {
        SimRegion region = any(regions);
        Runnable reset = region.snapshot();
        // The snapshot waits for the first copy, so much of the time for faults has passed.
        within(FAULTS_MILLIS / 3, () -> {
            note(region.name() + " is reset");
            verdicts.add("links.resets", 1);
            region.lose();
            reset.run();
            if (random.nextBoolean()) {
                region.rebuild(any(kept()), random.nextLong(6_000 * World.MILLI));
            }
            kept().forEach(other ->
                    world.after((2_000 + random.nextLong(8_000)) * World.MILLI, () -> other.unlink(region)));
        });
    }

    private void breakNode() {
        SimRegion region = any(regions);
        int node = random.nextInt(region.cluster().size());
        note(region.name() + " node " + node + " loses its links");
        SimLinks end = Objects.requireNonNull(region.cluster().nodes().get(node).links());
        end.setBroken(true);
        after(4_000, () -> end.setBroken(false));
    }

    private void checkHalfConnected() {
        SimRegion region = any(kept());
        SimRegion other = any(kept().stream().filter(any -> !any.equals(region)).toList());
        var checks = new HalfConnectedRegions(world, violations, verdicts);
        switch (random.nextInt(region.cluster().shape().moves() ? 2 : 3)) {
            case 0 -> checks.cutOneDirection(region, other);
            case 1 -> checks.breakOneNode(region, other);
            default -> checks.goBackInTime(region, other);
        }
    }

    private void cutLink() {
        SimRegion from = any(regions);
        SimRegion to =
                any(regions.stream().filter(region -> !region.equals(from)).toList());
        boolean isOneWay = random.nextInt(3) == 0;
        note("cut " + from.name() + (isOneWay ? ">" : "|") + to.name());
        from.cutTo(to);
        if (!isOneWay) {
            to.cutTo(from);
        }
        after(4_000, () -> List.of(from, to).forEach(SimRegion::heal));
    }

    private void scheduleFaults(SimRegion region) {
        ScriptedCluster cluster = region.cluster();
        cluster.moveReplicas(FAULTS_MILLIS / 2);
        for (int crash = random.nextInt(3); crash > 0; crash--) {
            int node = random.nextInt(cluster.size());
            during(() -> {
                cluster.stop(node, random.nextBoolean());
                after(1_500, () -> cluster.start(node));
            });
        }
        if (random.nextInt(3) == 0) {
            during(cluster.network()::partitionRandomly);
            during(cluster.network()::restoreAllLinks);
        }
        // A passive write has only one copy.
        if (!shape.isPassive() && random.nextInt(3) == 0) {
            int node = random.nextInt(cluster.size());
            during(() -> {
                cluster.nodes().get(node).takeBackup();
                during(() -> {
                    note(region.name() + " loses disk " + node);
                    cluster.loseDisk(node);
                    after(500, () -> cluster.start(node));
                });
            });
        }
    }

    private void actRepeatedly() {
        // Clients come to a new region when all its nodes know of a link.
        List<SimRegion> open = kept().stream()
                .filter(region -> region.equals(regions.getFirst())
                        || region.cluster().nodes().stream()
                                .noneMatch(node -> node.known().linked().isEmpty())
                        || !region.links().ended().isEmpty())
                .toList();
        if (hasFaults) {
            if (!open.isEmpty()) {
                int index = random.nextInt(open.size());
                clients.act(
                        open.get(index),
                        open.get((index + 1 + random.nextInt(Math.max(1, open.size() - 1))) % open.size()));
                if (collections != null) {
                    collections.act(any(open));
                }
                if (movesValues) {
                    movers.act(open);
                }
            }
            after(60, this::actRepeatedly);
        }
    }

    private void endFaults() {
        hasFaults = false;
        if (collections != null) {
            collections.checkWithoutLinks(kept());
        }
        regions.forEach(SimRegion::heal);
        regions.stream()
                .filter(region -> !region.isLost() || region.awaitsRebuild())
                .forEach(region -> region.cluster().endFaults());
        pass(2_500);
    }

    private void awaitAgreement() {
        String difference = "";
        for (long waited = 0; difference != null && waited < CONVERGENCE_MILLIS_MAX; waited += POLL_MILLIS) {
            pass(POLL_MILLIS);
            difference = findDifference();
        }
        if (difference != null) {
            violations.add("after the heal, " + difference);
        }
    }

    private @Nullable String findDifference() {
        for (SimRegion region : kept()) {
            if (!region.isSettled() || region.cluster().hasPlan()) {
                return region.name() + " has not settled: " + region.links();
            }
        }
        // The gaps of a lost disk stay if its node has left (src/docs/internals/membership.md).
        boolean mayKeepGaps = regions.stream()
                .flatMap(region -> region.cluster().nodes().stream())
                .anyMatch(SimNode::hasDeparted);
        Map<Integer, Map<Key, StoredObject>> expected = new TreeMap<>();
        for (SimRegion region : kept()) {
            for (SimNode node : region.cluster().nodes()) {
                String difference = node.hasDeparted() ? null : differenceAt(node, region, expected, mayKeepGaps);
                if (difference != null) {
                    return region.name() + " node " + region.cluster().nodes().indexOf(node) + " " + difference;
                }
            }
        }
        return null;
    }

    private @Nullable String differenceAt(
            SimNode node, SimRegion region, Map<Integer, Map<Key, StoredObject>> expected, boolean mayKeepGaps) {
        if (node.hasLostData()
                || region.links().current().stream().anyMatch(link -> node.behindMillis(link.cluster()) > 0)) {
            return "is rebuilding, or reports a lag";
        }
        for (int partition : node.known().partitions()) {
            Map<Key, StoredObject> held = new TreeMap<>();
            node.disk().keys().stream()
                    .filter(key -> node.partitionOf(key) == partition)
                    .forEach(key -> held.put(key, node.disk().object(key)));
            Map<Key, StoredObject> others = expected.computeIfAbsent(partition, _ -> held);
            for (Key key : Stream.concat(held.keySet().stream(), others.keySet().stream())
                    .toList()) {
                StoredObject object = held.get(key);
                if (object == null || !object.equals(others.get(key))) {
                    return "holds " + object + " for " + key + ", and another replica " + others.get(key);
                } else if (!mayKeepGaps
                        && !key.isElementRow()
                        && !object.hasRows()
                        && PurgeRule.isDeletedOrExpired(object, world.wallMillis())) {
                    return "has not purged " + key + ": " + object;
                }
            }
        }
        return null;
    }
}
