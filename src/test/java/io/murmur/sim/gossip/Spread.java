package io.murmur.sim.gossip;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.GossipInput;
import io.murmur.cluster.gossip.GossipMachine;
import io.murmur.cluster.gossip.GossipTable;
import io.murmur.cluster.gossip.Members;
import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// One run that measures how fast a new report spreads among many nodes that know each other, and how many
/// bytes it takes.
///
/// All nodes start with the same immutable table, so that ten thousand nodes with ten thousand reports each fit
/// into a small heap. Each node has its rounds at its own times. Messages take up to 20 ms.
final class Spread {

    /// The result of a run. Byte counts are for encoded messages, without their frames.
    ///
    /// @param rounds the rounds from the new reports, or from the end of the network partition, until all nodes
    ///     knew the reports
    /// @param lateRounds the rounds from the end of the pause until the paused nodes also knew the reports
    /// @param bytes the average bytes sent per node and round while the reports spread
    /// @param idleBytes the bytes sent per node and round before there were new reports
    /// @param longest the size of the longest message, in bytes
    record Result(double rounds, double lateRounds, double bytes, double idleBytes, int longest) {}

    private static final long ROUND_NANOS = SimGossiper.ROUND_NANOS;
    private static final long DELAY_NANOS = 20 * World.MILLI;
    /// Rounds without new reports until a node considers gossip quiet, plus some more.
    private static final int QUIET_ROUNDS = 12;
    private static final int IDLE_ROUNDS = 5;
    private static final int PARTITION_ROUNDS = 30;
    private static final int ROUNDS_MAX = 200;
    private static final long BOOT = 1;

    private final SpreadPlan plan;
    private final World world;
    private final SplittableRandom random;
    private final Members members;
    private final List<GossipMachine> machines = new ArrayList<>();
    private final NodeCondition[] conditions;
    private final RecordedOutputs<Void> outputs = new RecordedOutputs<>();
    private final BytesWriter writer = new BytesWriter(4_096);
    private final TreeSet<Integer> origins = new TreeSet<>();
    private final int[] missingReports;
    private final List<List<Runnable>> held = new ArrayList<>();
    private boolean isPartitioned;
    private int nodesWithoutNews;
    private int pausedNodes;
    private long knownNanos = Long.MAX_VALUE;
    private long bytes;
    private int longest;

    private Spread(SpreadPlan plan, long seed) {
        this.plan = plan;
        this.world = new World(seed);
        this.random = world.stream();
        TreeSet<NodeId> ids = new TreeSet<>();
        while (ids.size() < plan.nodes()) {
            ids.add(new NodeId(random.nextLong()));
        }
        this.members = new Members(ids);
        this.conditions = new NodeCondition[plan.nodes()];
        Arrays.fill(conditions, new NodeCondition(1, 1, 0, 0, 0, 0));
        this.missingReports = new int[plan.nodes()];
        GossipTable all = GossipTable.empty(plan.nodes());
        for (NodeId id : ids) {
            Report report = new Report(id, Version.ofBoot(BOOT).next(), conditions[0], List.of());
            all = all.withIfNewer(new DatedReport(report, 0));
        }
        for (int place = 0; place < plan.nodes(); place++) {
            machines.add(new GossipMachine(
                    new GossipMachine.Identity(members.get(place), BOOT),
                    members,
                    all,
                    plan.settings(),
                    random.split()));
            held.add(new ArrayList<>());
        }
    }

    /// Runs `plan` from `seed`.
    static Result run(SpreadPlan plan, long seed) {
        return new Spread(plan, seed).run();
    }

    private Result run() {
        for (int place = 0; place < plan.nodes(); place++) {
            int node = place;
            world.after(random.nextLong(ROUND_NANOS), () -> tick(node));
        }
        advance(QUIET_ROUNDS);
        bytes = 0;
        advance(IDLE_ROUNDS);
        double idle = perNode(IDLE_ROUNDS);
        long began = makeNews();
        bytes = 0;
        double rounds = untilKnown(began, pausedNodes);
        double spent = perNode(Math.max(1, rounds));
        double late = 0;
        if (pausedNodes > 0) {
            pausedNodes = 0;
            long goesOn = world.nanos();
            held.forEach(node -> {
                List.copyOf(node).forEach(Runnable::run);
                node.clear();
            });
            late = untilKnown(goesOn, 0);
        }
        return new Result(rounds, late, spent, idle, longest);
    }

    private void advance(int rounds) {
        world.runUntil(world.nanos() + rounds * ROUND_NANOS);
    }

    private double perNode(double rounds) {
        return bytes / rounds / plan.nodes();
    }

    /// Makes the new reports, which their nodes send in their next round.
    ///
    /// @return the time from which the reports could spread to all nodes
    private long makeNews() {
        isPartitioned = plan.upset() == SpreadPlan.Upset.CUT;
        pausedNodes = plan.upset() == SpreadPlan.Upset.PAUSE ? plan.nodes() / 10 : 0;
        while (origins.size() < plan.news()) {
            boolean right = origins.size() % 2 == 0;
            int half = plan.nodes() / 2;
            origins.add(
                    right
                            ? half + random.nextInt(plan.nodes() - half)
                            : pausedNodes + random.nextInt(half - pausedNodes));
        }
        Arrays.fill(missingReports, origins.size());
        nodesWithoutNews = plan.nodes();
        NodeCondition news = new NodeCondition(2, 1, 0, 0, 0, 0);
        origins.forEach(place -> conditions[place] = news);
        if (isPartitioned) {
            advance(PARTITION_ROUNDS);
            isPartitioned = false;
            return world.nanos();
        }
        int only = origins.first();
        NodeId origin = members.get(only);
        while (!knows(machines.get(only).table(), origin)) {
            world.runUntil(world.nanos() + World.MILLI);
        }
        return world.nanos();
    }

    /// @return rounds from `began` until at most `others` nodes lack a report
    private double untilKnown(long began, int others) {
        knownNanos = nodesWithoutNews <= others ? began : Long.MAX_VALUE;
        long limit = began + ROUNDS_MAX * ROUND_NANOS;
        while (knownNanos == Long.MAX_VALUE && world.nanos() < limit) {
            world.runUntil(world.nanos() + ROUND_NANOS / 20);
            if (nodesWithoutNews <= others) {
                knownNanos = world.nanos();
            }
        }
        return (double) (Math.min(knownNanos, limit) - began) / ROUND_NANOS;
    }

    private void tick(int place) {
        if (plan.upset() == SpreadPlan.Upset.BUSY && !origins.contains(place)) {
            conditions[place] = new NodeCondition(1, 1, random.nextLong(), 0, 0, 0);
        }
        take(place, new GossipInput.Ticked(conditions[place]));
        world.after(ROUND_NANOS, () -> happen(place, () -> tick(place)));
    }

    /// Runs the step now, or when the node's pause ends.
    private void happen(int place, Runnable step) {
        if (place < pausedNodes) {
            held.get(place).add(step);
        } else {
            step.run();
        }
    }

    private void take(int place, GossipInput input) {
        GossipMachine machine = machines.get(place);
        GossipTable before = machine.table();
        machine.on(input, new Now(world.nanos(), 0), outputs);
        for (Output<Void> output : outputs.drain()) {
            if (output instanceof Output.Send<Void>(var to, var message, _)) {
                send(place, members.indexOf(to), (GossipMessage) message);
            }
        }
        if (machine.table().hash() != before.hash() && missingReports[place] > 0) {
            learnt(place, machine.table());
        }
    }

    private void learnt(int place, GossipTable table) {
        int lacking = 0;
        for (int origin : origins) {
            lacking += knows(table, members.get(origin)) ? 0 : 1;
        }
        if (lacking == 0 && missingReports[place] > 0) {
            nodesWithoutNews--;
        }
        missingReports[place] = lacking;
    }

    private static boolean knows(GossipTable table, NodeId origin) {
        DatedReport known = table.find(origin);
        return known != null && known.report().condition().partitionMapEpoch() == 2;
    }

    private void send(int from, int to, GossipMessage message) {
        int length = GossipBytes.of(message, writer).length;
        bytes += length;
        longest = Math.max(longest, length);
        int half = plan.nodes() / 2;
        if ((isPartitioned && (from < half) != (to < half)) || random.nextInt(100) < plan.lossPercent()) {
            return;
        }
        // The message is passed on without decoding it, so that all nodes share one object for each report.
        GossipInput told = new GossipInput.Received(members.get(from), message);
        world.after(random.nextLong(DELAY_NANOS), () -> happen(to, () -> take(to, told)));
    }
}
