package io.murmur.load.javaclient;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run client-faults`. It counts increments through Murmur's Java client and through Lettuce
/// while nodes fail, join and leave.
@Command(
        name = "load-tests/run client-faults",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Increments counters through Murmur's Java client and through Lettuce, while nodes are killed, paused, cut"
                    + " off, added and removed. Checks how often each increment was applied.",
            "Network partitions need root, iproute2 and iptables, and are not shown without them."
        },
        footer = {
            "",
            "Exit code 0: Murmur's client met all guarantees; 1: it did not; 2: invalid options; 3: incomplete."
        })
public final class ClientFaults implements Callable<Integer> {

    private static final long CALM_MILLIS = 2_000;
    private static final String ROW = "%-9s %-8s %12s %12s %8s %6s %5s %8s %10s";

    private final boolean hasNetworks;
    private final Findings findings = new Findings();
    private final List<Increments> loads = new ArrayList<>();
    private volatile String stage = "warm-up";

    @Option(
            names = "--increments",
            description = "The faults are repeated until Murmur's client has sent this number of increments in "
                    + "each namespace (default: ${DEFAULT-VALUE}).")
    private int increments = 100_000;

    @Option(names = "--rate", description = "Increments per second, client and namespace (default: ${DEFAULT-VALUE}).")
    private int rate = 350;

    @Option(names = "--seconds", description = "How long each fault lasts (default: ${DEFAULT-VALUE}).")
    private double faultSeconds = 4;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/client-faults.txt");

    /// A fault or a membership change.
    private interface Event {
        void run() throws IOException;
    }

    private ClientFaults(boolean hasNetworks) {
        this.hasNetworks = hasNetworks;
    }

    /// Runs the command, in an [Enclosure] of private Linux namespaces if the machine allows it.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("No network partitions: " + obstacle);
            System.exit(new CommandLine(new ClientFaults(false)).execute(arguments));
        }
        System.exit(Enclosure.run("1g", Inside.class, List.of(arguments)));
    }

    /// The main class inside the enclosure.
    public static final class Inside {
        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(new CommandLine(new ClientFaults(true)).execute(arguments));
        }
    }

    @Override
    public Integer call() throws IOException {
        long faultMillis = options.checked(this::faultMillis);
        Path data = options.newFolder();
        findings.say(Machine.description());
        if (!hasNetworks) {
            findings.notShown("network partitions: they need root, iproute2 and iptables");
        }
        try (Cluster cluster = new Cluster(hasNetworks, options.program(), data, MurmurFleet.SHORT_LIVED)) {
            cluster.start();
            load(cluster, faultMillis);
            cluster.awaitAgreement();
            judge(cluster);
        } catch (IOException failed) {
            findings.fault(stage + ": " + failed.getMessage());
        }
        options.writeReport(findings.report());
        return findings.exitCode();
    }

    private long faultMillis() {
        if (increments < 1 || rate < 1 || faultSeconds <= 0) {
            throw new IllegalArgumentException("--increments, --rate and --seconds must be positive");
        }
        return (long) (faultSeconds * 1000);
    }

    private void load(Cluster cluster, long faultMillis) throws IOException {
        List<Driver> lettuces = new ArrayList<>();
        try (Driver murmur = new Driver.Murmur(cluster.addresses(), 0)) {
            for (Namespace namespace : Namespace.values()) {
                // On a shared connection, the slowest namespace would hold up the others.
                Driver lettuce = new Driver.Lettuce(cluster.addresses());
                lettuces.add(lettuce);
                loads.add(new Increments(murmur, namespace, rate, () -> stage));
                loads.add(new Increments(lettuce, namespace, rate, () -> stage));
            }
            try {
                during("warm-up", () -> Pause.millis(faultMillis));
                do {
                    applyFaults(cluster, faultMillis);
                } while (leastSent() < increments);
                during("a node joins", cluster::addSpare);
                during("the leader leaves", () -> cluster.remove(cluster.leader()));
            } finally {
                loads.forEach(Increments::stop);
            }
        } finally {
            lettuces.forEach(Driver::close);
        }
    }

    /// Injects the faults. Only one node is affected at a time, so a majority is always reachable.
    private void applyFaults(Cluster cluster, long millis) throws IOException {
        during("leader killed", () -> cluster.hit(NodeFault.KILLED, cluster.leader(), millis));
        during("leader paused", () -> cluster.hit(NodeFault.PAUSED, cluster.leader(), millis));
        during("follower killed", () -> cluster.hit(NodeFault.KILLED, cluster.follower(), millis));
        during("follower paused", () -> cluster.hit(NodeFault.PAUSED, cluster.follower(), millis));
        if (cluster.canPartition()) {
            during("leader cut off from the nodes", () -> cluster.hit(NodeFault.CUT_OFF, cluster.leader(), millis));
            during("leader cut off from nodes and clients", () -> cluster.isolate(cluster.leader(), millis));
            during("leader deaf", () -> cluster.hit(NodeFault.DEAF, cluster.leader(), millis));
            during("follower mute", () -> cluster.hit(NodeFault.MUTE, cluster.follower(), millis));
        }
    }

    private void during(String name, Event event) throws IOException {
        stage = name;
        long startNanos = System.nanoTime();
        event.run();
        Pause.millis(CALM_MILLIS);
        String line = String.format(
                Locale.ROOT,
                "%s: %.0f s, until increment %,d",
                name,
                (System.nanoTime() - startNanos) / 1e9,
                leastSent());
        System.err.println(line);
        findings.say(line);
    }

    private int leastSent() {
        return loads.stream()
                .filter(load -> load.driver() instanceof Driver.Murmur)
                .mapToInt(Increments::sent)
                .min()
                .orElseThrow();
    }

    private void judge(Cluster cluster) throws IOException {
        findings.say(String.format(
                Locale.ROOT,
                ROW,
                "namespace",
                "client",
                "acknowledged",
                "not executed",
                "unknown",
                "twice",
                "lost",
                "phantom",
                "longest s"));
        for (Increments load : loads) {
            Ledger.Verdict verdict = load.judge(cluster.addresses().getFirst());
            findings.say(String.format(
                    Locale.ROOT,
                    ROW,
                    load.namespace(),
                    load.driver().name(),
                    verdict.acknowledged(),
                    verdict.notExecuted(),
                    verdict.unknown(),
                    verdict.twice(),
                    verdict.lost(),
                    verdict.phantom(),
                    String.format(Locale.ROOT, "%.1f", load.longestSeconds())));
            boolean hasWrongErrors =
                    load.namespace() == Namespace.ACTIVE ? verdict.acknowledged() == 0 : verdict.errors() > 0;
            if (load.driver() instanceof Driver.Murmur && (!verdict.isExact() || hasWrongErrors)) {
                findings.fault(load.namespace() + ": " + verdict);
            }
        }
        findings.say("A phantom was applied although the client reported that it was not executed.");
        for (Increments load : loads) {
            load.errors()
                    .forEach(line -> findings.say(
                            "errors of " + load.driver().name() + " in " + load.namespace() + ", " + line));
        }
    }
}
