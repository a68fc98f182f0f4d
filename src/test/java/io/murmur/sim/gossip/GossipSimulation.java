package io.murmur.sim.gossip;

import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.GossipTable;
import io.murmur.cluster.gossip.Members;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One run of the gossip simulation. It starts nodes at random times, changes their conditions, injects faults and
/// ends them. It then checks that every node knows the current condition of every other node.
public final class GossipSimulation {

    private static final long FAULTS_NANOS = 60 * SimGossiper.ROUND_NANOS;
    /// Time for late messages to arrive, and for the node that restarted last to send a report.
    private static final long SETTLE_NANOS = 45 * SimGossiper.ROUND_NANOS;

    /// The result of a run.
    public record Result(long seed, String options, long traceHash, long steps, List<String> violations) {
        public Result {
            violations = List.copyOf(violations);
        }

        /// Returns the text that a failed run prints.
        public String report() {
            return "seed " + seed + " broke a promise\n  "
                    + violations.stream().distinct().limit(6).collect(Collectors.joining("\n  ")) + "\n  " + options
                    + "\n  replay: mvn -q test -Dtest=GossipSimulationTest -Dmurmur.seed=" + seed;
        }
    }

    /// A report, and when its node made it.
    private record Made(Report report, long nanos) {}

    private record Name(NodeId origin, Version version) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            int byOrigin = origin.compareTo(other.origin);
            return byOrigin == 0 ? version.compareTo(other.version) : byOrigin;
        }
    }

    private final long seed;
    private final World world;
    private final GossipOptions options;
    private final SplittableRandom random;
    private final GossipNetwork network;
    private final int bytesMax;
    private final List<SimGossiper> nodes = new ArrayList<>();
    private final TreeSet<Integer> dead = new TreeSet<>();
    private final TreeSet<Integer> left = new TreeSet<>();
    private final TreeMap<Name, Made> made = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    private GossipSimulation(long seed, Safeguards safeguards) {
        this.seed = seed;
        this.world = new World(seed);
        this.options = GossipOptions.draw(world.stream());
        this.random = world.stream();
        this.network = new GossipNetwork(world, options, this::deliver);
        var settings = options.settings(safeguards);
        this.bytesMax = settings.messageBytesMax();
        var around = new SimGossiper.Environment(world, network, settings, this::judge);
        Members members = membersBut(left);
        for (int place = 0; place < options.nodes(); place++) {
            nodes.add(new SimGossiper(around, place, members));
        }
    }

    /// Runs `seed`.
    public static Result run(long seed, Safeguards safeguards) {
        return new GossipSimulation(seed, safeguards).run();
    }

    private Members membersBut(Set<Integer> gone) {
        return new Members(IntStream.range(0, options.nodes())
                .filter(place -> !gone.contains(place))
                .mapToObj(SimGossiper::nodeAt)
                .toList());
    }

    private void deliver(int from, int to, byte[] bytes) {
        if (bytes.length > bytesMax) {
            violations.add("a message of " + bytes.length + " bytes, at most " + bytesMax + " are allowed");
        }
        nodes.get(to).receive(from, bytes);
    }

    private Result run() {
        nodes.forEach(node -> world.after(random.nextLong(3 * SimGossiper.ROUND_NANOS), () -> startIfDown(node)));
        scheduleFaults();
        world.runUntil(FAULTS_NANOS);
        network.endFaults();
        while (dead.size() < options.dead()) {
            dead.add(random.nextInt(nodes.size()));
        }
        dead.forEach(place -> nodes.get(place).crash());
        nodes.forEach(this::startIfDown);
        world.runUntil(FAULTS_NANOS + SETTLE_NANOS);
        List<GossipTable> then = nodes.stream().map(SimGossiper::table).toList();
        world.runUntil(FAULTS_NANOS + SETTLE_NANOS + options.roundsToAgree() * SimGossiper.ROUND_NANOS);
        nodes.stream().filter(SimGossiper::isUp).forEach(node -> compare(node, then));
        return new Result(seed, options.toString(), world.traceHash(), world.steps(), violations);
    }

    private void scheduleFaults() {
        for (int i = 0; i < options.changes(); i++) {
            SimGossiper node = oneOf();
            world.after(delayWithinFaults(), node::change);
        }
        for (int i = 0; i < options.cuts(); i++) {
            world.after(delayWithinFaults(), network::partitionRandomly);
            world.after(delayWithinFaults(), network::restoreAllLinks);
        }
        for (int i = 0; i < options.restarts(); i++) {
            SimGossiper node = oneOf();
            world.after(delayWithinFaults(), () -> {
                node.crash();
                world.after(random.nextLong(10 * SimGossiper.ROUND_NANOS), () -> startIfDown(node));
            });
        }
        for (int i = 0; i < options.pauses(); i++) {
            SimGossiper node = oneOf();
            world.after(delayWithinFaults(), () -> node.pauseFor(random.nextLong(20 * SimGossiper.ROUND_NANOS)));
        }
        for (int i = 0; i < options.leaving(); i++) {
            int place = 1 + random.nextInt(nodes.size() - 1);
            world.after(delayWithinFaults(), () -> leave(place));
        }
    }

    private void leave(int place) {
        left.add(place);
        nodes.get(place).crash();
        for (SimGossiper node : nodes) {
            world.after(random.nextLong(5 * SimGossiper.ROUND_NANOS), () -> node.membersAre(membersBut(left)));
        }
    }

    private SimGossiper oneOf() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private long delayWithinFaults() {
        return random.nextLong(FAULTS_NANOS);
    }

    private void startIfDown(SimGossiper node) {
        if (!node.isUp() && !dead.contains(node.place()) && !left.contains(node.place())) {
            node.start();
        }
    }

    /// Checks what must hold after each step of a node, even during faults.
    private void judge(SimGossiper node, GossipTable before, GossipTable after) {
        if (before.hash() == after.hash()) {
            return;
        }
        NodeId self = SimGossiper.nodeAt(node.place());
        DatedReport own = after.find(self);
        if (own != null && !own.equals(before.find(self))) {
            noteReport(node, own.report());
        }
        for (DatedReport known : after.all()) {
            DatedReport last = before.find(known.origin());
            if (!known.equals(last)) {
                judge(self, node, last, known);
            }
        }
    }

    private void noteReport(SimGossiper node, Report report) {
        if (report.version().boot() != node.boot()) {
            violations.add(node.place() + " took over what an earlier process said: " + report);
        }
        Made twin = made.put(new Name(report.origin(), report.version()), new Made(report, world.nanos()));
        if (twin != null) {
            violations.add(node.place() + " said two things under one version: " + report + " and " + twin);
        }
    }

    private void judge(NodeId self, SimGossiper node, @Nullable DatedReport before, DatedReport known) {
        Version version = known.report().version();
        if (before != null && before.report().version().compareTo(version) > 0) {
            violations.add("what " + self + " knows of " + known.origin() + " went back from "
                    + before.report().version() + " to " + version);
        }
        Made origin = made.get(new Name(known.origin(), version));
        if (origin == null || !origin.report().equals(known.report())) {
            violations.add(self + " knows what nobody said: " + known);
        } else if (known.createdNanos() - node.clock(origin.nanos()) < 0) {
            violations.add(self + " takes something for older than it is: " + known);
        }
        if (!node.members().contains(known.origin())) {
            violations.add(self + " knows something of " + known.origin() + ", which has left");
        }
    }

    /// Checks the table of `viewer`. For each running node, the viewer must know the node's current condition, and
    /// the last report that the node's current process had made at the time of `then`. For a node that is down, all
    /// nodes must know the same report.
    private void compare(SimGossiper viewer, List<GossipTable> then) {
        for (SimGossiper node : nodes) {
            NodeId origin = SimGossiper.nodeAt(node.place());
            DatedReport seen = viewer.table().find(origin);
            if (left.contains(node.place())) {
                check(seen == null, viewer, () -> "still knows " + seen);
            } else if (!node.isUp()) {
                SimGossiper other =
                        nodes.stream().filter(SimGossiper::isUp).findFirst().orElseThrow();
                DatedReport theirs = other.table().find(origin);
                boolean same =
                        Objects.equals(seen == null ? null : seen.report(), theirs == null ? null : theirs.report());
                check(same, viewer, () -> "knows of the dead " + seen + ", another " + theirs);
            } else {
                compareWithTruth(viewer, node, seen, then.get(node.place()).find(origin));
            }
        }
    }

    private void compareWithTruth(
            SimGossiper viewer, SimGossiper node, @Nullable DatedReport seen, @Nullable DatedReport noteReport) {
        boolean knows = seen != null
                && noteReport != null
                && seen.report().version().boot() == node.boot()
                && seen.report().version().compareTo(noteReport.report().version()) >= 0;
        check(knows, viewer, () -> "knows " + seen + " though it was said " + noteReport);
        if (knows && seen != null) {
            var steady =
                    node.condition().ignoringSmallChangesSince(seen.report().condition());
            check(
                    steady.equals(seen.report().condition()),
                    viewer,
                    () -> "knows " + seen + ", not " + node.condition());
        }
    }

    private void check(boolean holds, SimGossiper viewer, Supplier<String> otherwise) {
        if (!holds) {
            violations.add(viewer.place() + " " + otherwise.get());
        }
    }
}
