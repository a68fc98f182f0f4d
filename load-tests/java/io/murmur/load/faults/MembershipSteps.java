package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Clients;
import io.murmur.load.drill.Findings;
import io.murmur.load.faults.Runner.Action;
import io.murmur.load.history.Load;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs these membership changes, all under load:
///
/// 1. Nodes 3 and 4 join nodes 0 to 2.
/// 2. Node 5 joins while node 0 leaves, with a network partition in the middle.
/// 3. Nodes 1 and 2 leave.
/// 4. Node 4 loses its disk and is replaced.
///
/// All replicas must agree after each plan. At the end, every key is read through every node.
final class MembershipSteps {

    /// The limit for p99 during moves, divided by p99 before them.
    private static final double RATIO_MAX = 2;
    /// The number of counters in each namespace. There are several, so that some are in partitions that move.
    private static final int COUNTERS = 16;

    private static final long OPERATIONS_PER_INCREMENT = 4;
    private static final List<Integer> FIRST = List.of(0, 1, 2);

    /// The node that receives the plan commands. It is the first to join, and never leaves.
    private static final int PLAN_NODE = 3;

    private static final int REPLACED = 4;

    /// The time for clients to connect before a stage is measured.
    private static final long SETTLE_MILLIS = 1_000;

    private static final long ACTS_NANOS = 500_000_000;

    /// The interval for polling the plan. Each poll costs a node a few milliseconds.
    private static final long POLL_MILLIS = 200;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MIB = 1 << 20;

    private final MurmurFleet fleet;
    private final AdminClient admin;
    private final Runner runner;
    private final Findings findings;
    private final double mibPerMove;
    private final List<Registers> registers = new ArrayList<>();
    private final List<Counters> counters = new ArrayList<>();
    private final List<Integer> members = new ArrayList<>();
    private final Map<String, Latency> before = new HashMap<>();

    /// @param loads the load of each namespace
    MembershipSteps(Runner runner, AdminClient admin, List<Load> loads, int partitions) {
        this.fleet = admin.nodes();
        this.admin = admin;
        this.runner = runner;
        this.findings = runner.findings();
        this.mibPerMove = loads.stream()
                        .mapToDouble(load -> load.keys() / MIB * load.valueBytes())
                        .sum()
                / partitions;
        for (Load load : loads) {
            List<String> prefixes = IntStream.range(0, COUNTERS)
                    .mapToObj(number -> load.prefix() + number + "-")
                    .toList();
            registers.add(new Registers(runner, load));
            counters.add(new Counters(runner, prefixes, OPERATIONS_PER_INCREMENT * load.thinkMicros() / 1_000));
        }
    }

    /// Runs all stages, and stops at the first one that cannot be completed.
    void run(Set<Integer> cutOff, long cutMillis) throws IOException {
        start(FIRST);
        registers.forEach(keys -> keys.fill(clients()));
        stage("warming up", false, runner::steady);
        stage("before", true, runner::steady);
        grow();
        exchange(cutOff, cutMillis);
        shrink();
        replaceDisk();
        registers.forEach(keys -> keys.check(members));
        counters.forEach(each -> each.check(new Clients(fleet, members, List.of(), false)));
    }

    private void grow() throws IOException {
        stage("3 and 4 start", false, () -> {
            start(List.of(3, 4));
            admin.succeed(PLAN_NODE, "plan", "join");
        });
        executePlan("3 to 5 nodes", true, () -> {});
    }

    private void exchange(Set<Integer> cutOff, long cutMillis) throws IOException {
        stage("5 starts", false, () -> {
            start(List.of(5));
            admin.succeed(PLAN_NODE, "plan", "join");
            admin.succeed(PLAN_NODE, "plan", "leave", MurmurFleet.name(0));
        });
        if (runner.possible(List.of(NodeFault.CUT_OFF)).isEmpty()) {
            executePlan("5 for 0", true, () -> {});
        } else {
            executePlan("5 for 0, network partition", false, () -> cutAndHeal(cutOff, cutMillis));
        }
    }

    /// Partitions and heals the network. The partition begins when the first move has ended, so that it hits other
    /// moves in all their steps.
    private void cutAndHeal(Set<Integer> cutOff, long cutMillis) throws IOException {
        awaitPlan(
                "a move ends",
                now -> now.running() == null
                        || now.running().movesLeft() < now.running().moves());
        runner.injector().begin(NodeFault.CUT_OFF, cutOff);
        Pause.millis(cutMillis);
        PlanDocument.Progress running = show().running();
        runner.injector().end(NodeFault.CUT_OFF, cutOff);
        if (running == null) {
            findings.notShown("the plan has ended before the network was healed: increase --keys, or lower --rate");
        } else {
            findings.say("nodes " + cutOff + " were cut off; at the heal " + running.movesLeft() + " of "
                    + running.moves() + " moves were left, " + running.movesUnderWay() + " of them in progress");
        }
    }

    private void shrink() throws IOException {
        admin.succeed(PLAN_NODE, "plan", "leave", MurmurFleet.name(1), MurmurFleet.name(2));
        executePlan("5 to 3 nodes", true, () -> {});
    }

    private void replaceDisk() throws IOException {
        String name = MurmurFleet.name(REPLACED);
        stage("4 is killed", false, () -> {
            fleet.kill(REPLACED);
            Path data = fleet.dataDirectory(REPLACED);
            Files.move(data, data.resolveSibling("lost-disk"));
            Files.createDirectory(data);
            awaitPlan(name + " is down", now -> now.nodes().stream().anyMatch(node -> !node.reachable()));
            admin.succeed(PLAN_NODE, "plan", "replace", name);
        });
        members.remove(Integer.valueOf(REPLACED));
        PlanDocument.Draft draft = Objects.requireNonNull(show().draft());
        stage("4 starts", false, () -> {
            admin.succeed(PLAN_NODE, "plan", "commit", "--no-watch");
            admin.succeed(PLAN_NODE, "plan", "pause");
            start(List.of(REPLACED));
        });
        executePlan("4 is replaced", true, draft, "resume", () -> {});
    }

    private void start(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            fleet.list(node, members.isEmpty() ? FIRST : List.of(members.getFirst()));
            fleet.start(node);
        }
        for (int node : nodes) {
            admin.awaitReady(node);
        }
        members.addAll(nodes);
    }

    /// Commits the draft under load, and waits until the plan has finished. Then stops the nodes that have left,
    /// and compares all replicas.
    private void executePlan(String name, boolean isJudged, Action meanwhile) throws IOException {
        executePlan(name, isJudged, Objects.requireNonNull(show().draft()), "commit", meanwhile);
    }

    /// @param action the subcommand of `murmur plan` that starts the plan
    private void executePlan(String name, boolean isJudged, PlanDocument.Draft draft, String action, Action meanwhile)
            throws IOException {
        if (isJudged) {
            // More nodes on the same cores already raise p99. This stage separates that effect from the cost of
            // moves.
            stage(name + ", nothing moves yet", false, runner::steady);
        }
        double seconds = stage(name, isJudged, () -> admin.succeed(PLAN_NODE, "plan", action, "--no-watch"), () -> {
            meanwhile.run();
            awaitPlan(name + ": the plan ends", now -> now.running() == null);
        });
        PlanDocument ended = show();
        if (!ended.succeeded()) {
            throw new IOException(name + ": " + ended.outcome());
        }
        double mib = mibPerMove * draft.moves();
        runner.say(
                "%s: %d moves of about %.0f MiB in %.1f s, %.1f MiB/s",
                name, draft.moves(), mib, seconds, mib / seconds);
        List<String> names = ended.nodes().stream().map(PlanDocument.Node::name).toList();
        List<Integer> left = members.stream()
                .filter(node -> !names.contains(MurmurFleet.name(node)))
                .toList();
        left.forEach(fleet::stop);
        members.removeAll(left);
        findings.say(name + ": members " + members + "; " + admin.awaitAgreement(PLAN_NODE));
    }

    /// Runs and measures one stage under load.
    ///
    /// @param isJudged whether the stage's p99 is limited. The first such stage is the baseline for the others
    /// @return the duration in seconds
    private double stage(String name, boolean isJudged, Action work) throws IOException {
        return stage(name, isJudged, () -> {}, work);
    }

    /// @param command an operator's command. Only its last moment is measured, in which it acts, and not the start
    ///     of its JVM
    private double stage(String name, boolean isJudged, Action command, Action work) throws IOException {
        List<Workload> workloads = new ArrayList<>(registers);
        workloads.addAll(counters);
        AtomicLong fromNanos = new AtomicLong();
        AtomicLong untilNanos = new AtomicLong();
        Runner.during(clients(), workloads, () -> {
            Pause.millis(SETTLE_MILLIS);
            long beginNanos = System.nanoTime();
            command.run();
            fromNanos.set(Math.max(beginNanos, System.nanoTime() - ACTS_NANOS));
            work.run();
            untilNanos.set(System.nanoTime());
        });
        Map<String, Integer> errors = new TreeMap<>();
        Stream.concat(
                        registers.stream().map(Registers::errors),
                        counters.stream().map(Counters::errors))
                .forEach(own -> own.forEach((error, count) -> errors.merge(error, count, Integer::sum)));
        findings.errors(name, errors);
        for (Registers keys : registers) {
            judge(name, isJudged, keys.name(), Latency.of(keys.history(), fromNanos.get(), untilNanos.get()));
        }
        return (untilNanos.get() - fromNanos.get()) / NANOS_PER_SECOND;
    }

    private void judge(String stage, boolean isJudged, String keys, Latency latency) {
        if (isJudged) {
            before.putIfAbsent(keys, latency);
        }
        Latency first = before.get(keys);
        if (first != null) {
            findings.say(stage + ", " + keys + ": " + latency.beside(first) + (isJudged ? "" : "; not judged"));
            if (isJudged && !latency.isWithin(RATIO_MAX, first)) {
                findings.fault(stage + ", " + keys + ": p99 is more than " + RATIO_MAX + " times that before");
            }
        }
    }

    /// Returns a constant number of clients, spread over the members. A client whose node is gone fails over to the
    /// next node.
    private Clients clients() {
        List<Integer> firstNodes = IntStream.range(0, fleet.size())
                .mapToObj(client -> members.get(client % members.size()))
                .toList();
        return new Clients(fleet, firstNodes, List.of(), true);
    }

    private void awaitPlan(String what, Predicate<PlanDocument> condition) throws IOException {
        try {
            admin.await(what, () -> {
                Pause.millis(POLL_MILLIS);
                return condition.test(show());
            });
        } catch (IOException failed) {
            throw new IOException(
                    failed.getMessage() + "\n"
                            + admin.command(PLAN_NODE, "plan").output(),
                    failed);
        }
    }

    private PlanDocument show() throws IOException {
        return admin.plan(PLAN_NODE);
    }
}
