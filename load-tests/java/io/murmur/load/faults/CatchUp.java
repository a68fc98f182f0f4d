package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Clients;
import io.murmur.load.drill.Findings;
import io.murmur.load.generator.Tally;
import io.murmur.load.meter.Gauges;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that tests the repair of a node that has missed many writes.
@Command(name = "catch-up", header = "Lets a node catch up on a million missed writes (15 minutes).", description = """

    One of three nodes is killed. The others take new keys, overwrites and deletes, and the node returns --seconds
    later. When it has caught up, the other nodes are killed (only one with raft), and every key is read from it.
    A light load on the other nodes measures the latency in each phase.

    No request may fail, except within --grace of the kill. The node must serve, the replicas must agree, and deleted
    keys must be purged, each within --limit. Every key must have only its last value. Many millions of keys need a
    larger LOAD_HEAP.
    """)
final class CatchUp implements Scenario {

    private static final int VICTIM = 2;
    private static final int CONNECTIONS = 50;
    private static final int WINDOW = 16;
    private static final long RETRY_MILLIS_MAX = 60_000;

    @Option(names = "--protocol", description = "Protocol of the namespace: active or raft.")
    private String protocol = "active";

    @Option(names = "--keys", description = "New keys while the node is down. A tenth as many exist before.")
    private long keys = 1_000_000;

    @Option(names = "--value-bytes", description = "Size of each value.")
    private int valueBytes = 100;

    @Option(names = "--rate", description = "Requests per second of the light load.")
    private double rate = 100;

    @Option(names = "--grace", description = "Seconds after the kill in which the light load may see failures.")
    private double grace = 3;

    @Option(names = "--rss", description = "Memory limit for each node, in MiB.")
    private long rss = 512;

    @Mixin
    private Timing timing = new Timing(15, 15, 900);

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public String settings() {
        return "murmur.namespaces.default.protocol = " + protocol + "\n";
    }

    @Override
    public List<NodeFault> faults() {
        return List.of(NodeFault.KILLED);
    }

    @Override
    public void validate() {
        Scenario.require(List.of("active", "raft").contains(protocol), "--protocol must be active or raft");
        Scenario.require(keys > 0 && rate > 0, "--keys and --rate must be positive");
        Scenario.require(valueBytes >= 29 && valueBytes < 1 << 16, "--value-bytes must be from 29 to 65535");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException, InterruptedException {
        MurmurFleet fleet = admin.nodes();
        Agreement agreement = new Agreement(admin);
        WriteSchedule schedule = new WriteSchedule(keys / 10, keys, valueBytes);
        ScriptClients before = writers(schedule, fleet, fleet.size());
        ScriptClients during = writers(schedule, fleet, VICTIM);
        Phases phases = new Phases(runner, fleet, new LightLoad(valueBytes, rate), rss);

        runner.startAll(List.of("probe"));
        before.write(writer -> schedule.before(writer, CONNECTIONS));
        phases.light().fill(fleet);
        phases.check("warm-up", () -> {
            runner.await("the replicas agree before the kill", agreement::isReached);
            runner.steady();
        });
        phases.check("before", runner::steady);
        phases.measure("kill", () -> {
            fleet.kill(VICTIM);
            Pause.millis(Timing.millis(grace));
        });
        phases.check("absence, writing", () -> during.write(writer -> schedule.during(writer, CONNECTIONS)));
        phases.check("absence, quiet", () -> Pause.millis(timing.faultMillis()));
        phases.check("restart", () -> runner.start(List.of(VICTIM)));
        phases.check("catch-up", () -> {
            runner.await(
                    "the node has all keys", () -> sum(fleet, "murmur_keys", VICTIM) == sum(fleet, "murmur_keys", 0));
            runner.await("the replicas agree again", agreement::isReached);
        });
        phases.check("after", () -> {
            runner.steady();
            runner.await("deleted keys are purged", () -> sum(fleet, "murmur_purge_waiting", 0, 1, VICTIM) == 0);
        });
        // With raft, the leader answers the reads below, so only this check sees the rows of the returned node.
        agreement.check("after", runner);
        checkData(runner, schedule, before, during);
    }

    private static ScriptClients writers(WriteSchedule schedule, Fleet fleet, int nodes) {
        List<InetSocketAddress> addresses =
                IntStream.range(0, nodes).mapToObj(fleet::address).toList();
        return new ScriptClients(schedule, new ScriptClients.Style(addresses, CONNECTIONS, WINDOW, RETRY_MILLIS_MAX));
    }

    private static long sum(MurmurFleet fleet, String metric, int... nodes) throws IOException {
        long sum = 0;
        for (int node : nodes) {
            sum += Gauges.of(fleet.httpServer(node)).sum(metric);
        }
        return sum;
    }

    /// @param before the writers of the old keys, which may retry because the nodes have not warmed up
    private void checkData(Runner runner, WriteSchedule schedule, ScriptClients before, ScriptClients during)
            throws IOException {
        runner.say("%d writes were acknowledged during the absence", during.acknowledged());
        if (!during.failed().isEmpty()) {
            runner.findings().fault("writes failed during the absence: " + during.failed());
        }
        long givenUp = before.givenUp() + during.givenUp();
        if (givenUp > 0) {
            runner.findings().fault(givenUp + " writes were never acknowledged");
        }
        boolean usesRaft = protocol.equals("raft");
        IntStream.range(0, usesRaft ? 1 : VICTIM).forEach(runner.fleet()::kill);
        Set<Long> doubtful = new TreeSet<>(before.doubtful());
        doubtful.addAll(during.doubtful());
        KeyCheck check = new KeyCheck(schedule, doubtful, usesRaft);
        check.checkAll(runner.fleet().address(VICTIM), CONNECTIONS, WINDOW, RETRY_MILLIS_MAX);
        runner.say("%d keys were read from the node that was down", check.judged());
        runner.findings().faults(check.faults());
    }

    static void checkMemory(long peakMib, long limitMib, Findings findings) {
        if (peakMib > limitMib) {
            findings.fault("a node took " + peakMib + " MiB of memory, " + limitMib + " are allowed");
        }
    }

    /// Runs each phase under the light load, and checks the memory of the nodes after it.
    private record Phases(Runner runner, MurmurFleet fleet, LightLoad light, long limitMib) {

        /// Runs a phase in which no request may fail.
        void check(String name, Runner.Action action) throws IOException {
            long failed = measure(name, action);
            if (failed > 0) {
                runner.findings()
                        .fault(name + ": " + failed + " requests failed "
                                + light.tally().refusal());
            }
        }

        /// Runs a phase, and returns the number of failed requests.
        long measure(String name, Runner.Action action) throws IOException {
            long beginNanos = System.nanoTime();
            Runner.during(new Clients(fleet, List.of(0, 1), List.of(), false), List.of(light), action);
            long peakMib = 0;
            for (int node : runner.all()) {
                peakMib = Math.max(peakMib, fleet.isRunning(node) ? Usage.memoryMib(fleet.pid(node), "VmHWM") : 0);
            }
            Tally tally = light.tally();
            long failed = tally.refused() + tally.missing() + tally.unanswered();
            runner.say(
                    "%s: %.0f s, p50 %.1f ms, p99 %.1f ms, %d failed, peak memory %d MiB",
                    name,
                    Runner.secondsSince(beginNanos),
                    tally.latencyMillis(50),
                    tally.latencyMillis(99),
                    failed,
                    peakMib);
            checkMemory(peakMib, limitMib, runner.findings());
            return failed;
        }
    }
}
