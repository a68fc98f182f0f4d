package io.murmur.load.moves;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Clients;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Network;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs these membership changes, all under load:
///
/// 1. Nodes 3 and 4 join nodes 0 to 2.
/// 2. Node 5 joins while node 0 leaves, with a network partition in the middle.
/// 3. Nodes 1 and 2 leave.
/// 4. Node 4 loses its disk and is replaced.
///
/// All replicas must agree after each plan. At the end, every key is read through every node.
final class MovesDrill {

    static final int NODES = 6;

    static final String SETTINGS = """
        murmur.cluster.join-token = moves
        murmur.namespaces {
          together { protocol = raft }
          spread { protocol = raft, together = off }
        }
        """;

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
    private final AdminClient questions;
    private final @Nullable Network network;
    private final MovesPlan plan;
    private final Consumer<String> progress;
    private final Findings findings = new Findings();
    private final List<Traffic> traffics;
    private final List<Integer> members = new ArrayList<>();
    private final Map<String, Latency> before = new LinkedHashMap<>();
    /// The latencies of the last stage, by namespace.
    private final Map<String, Latency> last = new LinkedHashMap<>();

    /// The work of a stage.
    private interface Work {
        void run() throws IOException;
    }

    /// @param questions the access to the nodes, which must not be started yet
    /// @param network null if this machine cannot partition the network
    MovesDrill(AdminClient questions, @Nullable Network network, MovesPlan plan, Consumer<String> progress) {
        this.fleet = questions.nodes();
        this.questions = questions;
        this.network = network;
        this.plan = plan;
        this.progress = progress;
        this.traffics = Stream.of("active", "together", "spread")
                .map(name -> new Traffic(name, plan.load()))
                .toList();
    }

    /// Runs all stages, and stops at the first one that cannot be completed.
    Findings run() {
        try {
            start(FIRST);
            progress.accept("filling");
            traffics.forEach(traffic -> traffic.fill(clients()));
            stage("warming up", false, () -> Pause.millis(plan.steadyMillis()));
            stage("before", true, () -> Pause.millis(plan.steadyMillis()));
            grow();
            exchange();
            shrink();
            replaceDisk();
            progress.accept("reading");
            Clients each = new Clients(fleet, members, List.of(), false);
            traffics.forEach(traffic -> traffic.judge(each, questions.limitMillis(), findings));
        } catch (IOException failed) {
            findings.fault(String.valueOf(failed.getMessage()));
        }
        return findings;
    }

    private void grow() throws IOException {
        stage("3 and 4 start", false, () -> {
            start(List.of(3, 4));
            questions.succeed(PLAN_NODE, "plan", "join");
        });
        executePlan("3 to 5 nodes", true, () -> {});
    }

    private void exchange() throws IOException {
        stage("5 starts", false, () -> {
            start(List.of(5));
            questions.succeed(PLAN_NODE, "plan", "join");
            questions.succeed(PLAN_NODE, "plan", "leave", MurmurFleet.name(0));
        });
        if (network == null) {
            findings.notShown("network partitions: they need root, iproute2 and iptables");
            executePlan("5 for 0", true, () -> {});
        } else {
            executePlan("5 for 0, network partition", false, () -> cutAndHeal(network));
        }
    }

    /// Partitions and heals the network. The partition begins when the first move has ended, so that it hits other
    /// moves in all their steps.
    private void cutAndHeal(Network cut) throws IOException {
        awaitPlan(
                "a move ends",
                now -> now.running() == null
                        || now.running().movesLeft() < now.running().moves());
        Set<Integer> others = new TreeSet<>(members);
        others.removeAll(plan.cutOff());
        cut.divide(List.of(plan.cutOff(), others));
        Pause.millis(plan.cutMillis());
        PlanDocument.Progress running = show().running();
        cut.heal();
        if (running == null) {
            findings.fault("the plan has ended before the network was healed: increase --keys");
        } else {
            findings.say("nodes " + plan.cutOff() + " were cut off; at the heal " + running.movesLeft() + " of "
                    + running.moves() + " moves were left, " + running.movesUnderWay() + " of them in progress");
        }
    }

    private void shrink() throws IOException {
        questions.succeed(PLAN_NODE, "plan", "leave", MurmurFleet.name(1), MurmurFleet.name(2));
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
            questions.succeed(PLAN_NODE, "plan", "replace", name);
        });
        members.remove(Integer.valueOf(REPLACED));
        PlanDocument.Draft draft = Objects.requireNonNull(show().draft());
        stage("4 starts", false, () -> {
            questions.succeed(PLAN_NODE, "plan", "commit", "--no-watch");
            questions.succeed(PLAN_NODE, "plan", "pause");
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
            questions.awaitReady(node);
        }
        members.addAll(nodes);
    }

    /// Commits the draft under load, and waits until the plan has finished. Then stops the nodes that have left,
    /// and compares all replicas.
    private void executePlan(String name, boolean isJudged, Work meanwhile) throws IOException {
        executePlan(name, isJudged, Objects.requireNonNull(show().draft()), "commit", meanwhile);
    }

    /// @param action the subcommand of `murmur plan` that starts the plan
    private void executePlan(String name, boolean isJudged, PlanDocument.Draft draft, String action, Work meanwhile)
            throws IOException {
        if (isJudged) {
            // More nodes on the same cores already raise p99. This stage separates that effect from the cost of
            // moves.
            stage(name + ", nothing moves yet", false, () -> Pause.millis(plan.steadyMillis()));
        }
        double seconds = stage(name, isJudged, () -> questions.succeed(PLAN_NODE, "plan", action, "--no-watch"), () -> {
            meanwhile.run();
            awaitPlan(name + ": the plan ends", now -> now.running() == null);
        });
        PlanDocument ended = show();
        if (!ended.succeeded()) {
            throw new IOException(name + ": " + ended.outcome());
        }
        double storedMib =
                (double) traffics.size() * plan.load().keys() * plan.load().valueBytes() / MIB;
        double mib = storedMib * draft.moves() / plan.partitions();
        findings.say(String.format(
                Locale.ROOT,
                "%s: %d moves of about %.0f MiB of values in %.1f s: %.1f moves/s, %.1f MiB/s",
                name,
                draft.moves(),
                mib,
                seconds,
                draft.moves() / seconds,
                mib / seconds));
        List<String> names = ended.nodes().stream().map(PlanDocument.Node::name).toList();
        List<Integer> left = members.stream()
                .filter(node -> !names.contains(MurmurFleet.name(node)))
                .toList();
        left.forEach(fleet::stop);
        members.removeAll(left);
        findings.say(name + ": members " + members + "; " + questions.awaitAgreement(PLAN_NODE));
    }

    /// Runs and measures one stage under load.
    ///
    /// @param isJudged whether the stage's p99 is limited. The first such stage is the baseline for the others
    /// @return the duration in seconds
    private double stage(String name, boolean isJudged, Work work) throws IOException {
        return stage(name, isJudged, () -> {}, work);
    }

    /// @param command an operator's command. Only its last moment is measured, in which it acts, and not the start
    ///     of its JVM
    private double stage(String name, boolean isJudged, Work command, Work work) throws IOException {
        progress.accept(name);
        traffics.forEach(traffic -> traffic.start(clients()));
        Pause.millis(SETTLE_MILLIS);
        long fromNanos = System.nanoTime();
        long untilNanos;
        try {
            command.run();
            fromNanos = Math.max(fromNanos, System.nanoTime() - ACTS_NANOS);
            work.run();
        } finally {
            untilNanos = System.nanoTime();
            for (Traffic traffic : traffics) {
                judge(
                        name + ", " + traffic.name(),
                        isJudged,
                        traffic,
                        Latency.of(traffic.stop(), fromNanos, untilNanos));
            }
        }
        return (untilNanos - fromNanos) / NANOS_PER_SECOND;
    }

    private void judge(String name, boolean isJudged, Traffic traffic, Latency latency) {
        if (isJudged) {
            before.putIfAbsent(traffic.name(), latency);
        }
        Latency first = before.get(traffic.name());
        Latency justBefore = Objects.requireNonNullElse(last.put(traffic.name(), latency), latency);
        if (first != null) {
            String remark = isJudged
                    ? String.format(
                            Locale.ROOT,
                            "; p99 is %.2f times that just before",
                            latency.p99Millis() / justBefore.p99Millis())
                    : "; not judged";
            findings.say(name + ": " + latency.beside(first) + (latency.equals(first) ? "" : remark));
            if (isJudged && !latency.isWithin(plan.ratio(), first)) {
                findings.fault(name + ": p99 is more than " + plan.ratio() + " times that before");
            }
        }
        if (!traffic.errors().isEmpty()) {
            findings.errors(name, traffic.errors());
        }
    }

    /// Returns a constant number of clients, spread over the members. A client whose node is gone fails over to the
    /// next node.
    private Clients clients() {
        List<Integer> firstNodes = IntStream.range(0, NODES)
                .mapToObj(client -> members.get(client % members.size()))
                .toList();
        return new Clients(fleet, firstNodes, List.of(), true);
    }

    private void awaitPlan(String what, Predicate<PlanDocument> condition) throws IOException {
        try {
            questions.await(what, () -> {
                Pause.millis(POLL_MILLIS);
                return condition.test(show());
            });
        } catch (IOException failed) {
            throw new IOException(
                    failed.getMessage() + "\n"
                            + questions.command(PLAN_NODE, "plan").output(),
                    failed);
        }
    }

    private PlanDocument show() throws IOException {
        return questions.plan(PLAN_NODE);
    }
}
