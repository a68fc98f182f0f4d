package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Leader;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that tests linearizability and failover.
@Command(
        name = "consensus",
        header = "Kills, pauses and cuts off nodes of raft and paxos (10 minutes).",
        description = """

            Three nodes have a paxos namespace, a raft namespace with one leader, and one with many. Clients send
            commands and transactions, and retry with KV.ONCE. Each fault hits every node in turn, beginning with the
            leader. It has its own keys, which are read through every node after the fault and at the end.

            Each history must be linearizable. No acknowledged write may be lost, no write applied twice, and no refused
            write applied. No transaction may execute after a watched key has changed. The limits on waits apply to the
            clients of other nodes under the default faults, and 0 means no limit. The histories stay in the directory
            "histories" under --data, for "load-tests/run check-history".
            """)
final class Consensus implements Scenario {

    @Option(names = "--faults", split = ",", description = "The faults, in order.")
    private List<NodeFault> faults = List.copyOf(EnumSet.range(NodeFault.KILLED, NodeFault.ALL_KILLED));

    @Option(names = "--rounds", description = "How often the sequence of faults runs.")
    private int rounds = 2;

    @Option(names = "--leader-only", description = "Aims each fault only at the leader.")
    private boolean leaderOnly;

    @Option(names = "--warm-up", description = "Seconds of unchecked load before the first fault.")
    private double warmUp = 20;

    @Option(names = "--clients", description = "Clients per node and protocol.")
    private int clients = 3;

    @Option(names = "--think", description = "A client's average pause between operations, in microseconds.")
    private int think = 5_000;

    @Option(names = "--wait-ended", description = "Seconds that raft clients may wait when a process exits.")
    private double waitEnded = 0.3;

    @Option(names = "--wait-silent", description = "Seconds that raft clients may wait when a node stops replying.")
    private double waitSilent = 2;

    @Option(names = "--wait-paxos", description = "Seconds that paxos clients may wait in both cases.")
    private double waitPaxos = 0.3;

    @Mixin
    private Timing timing = new Timing(2, 10, 60);

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public String settings() {
        return KeyFamily.SETTINGS;
    }

    @Override
    public List<NodeFault> faults() {
        return faults;
    }

    /// The upper bounds keep the histories small enough for the checker.
    @Override
    public void validate() {
        Scenario.require(clients >= 1 && clients <= 50, "--clients must be from 1 to 50");
        Scenario.require(rounds >= 1 && rounds <= 100, "--rounds must be from 1 to 100");
        Scenario.require(think >= 100, "--think must be at least 100");
        Scenario.require(timing.faultMillis() <= 60_000, "--seconds must be at most 60");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException {
        runner.startAll(KeyFamily.of(0).stream().map(KeyFamily::text).toList());
        // New nodes pause for hundreds of milliseconds while their code is compiled, which would count as a wait.
        Workload unchecked = new LinearizableKeys(runner, 0, clients, think);
        Runner.during(runner.fleet(), List.of(unchecked), () -> Pause.millis(Timing.millis(warmUp)));
        injectAll(runner, Leader.of(runner.fleet()), Files.createDirectories(data.resolve("histories")));
    }

    /// Injects the faults into running nodes. The histories are also checked if the cluster stops serving.
    void injectAll(Runner runner, int leader, Path histories) throws IOException {
        List<NodeFault> sequence = Collections.nCopies(rounds, runner.possible(faults)).stream()
                .flatMap(List::stream)
                .toList();
        List<LinearizableKeys> workloads = new ArrayList<>();
        try {
            for (NodeFault fault : sequence) {
                int turns = leaderOnly || fault == NodeFault.ALL_KILLED ? 1 : nodes();
                for (int turn = 0; turn < turns; turn++) {
                    LinearizableKeys keys = new LinearizableKeys(runner, workloads.size() + 1, clients, think);
                    workloads.add(keys);
                    Outage outage = runner.inject(fault, (leader + turn) % nodes(), keys);
                    checkWaits(outage, keys.clients().waits(), runner.findings());
                    runner.say(
                            "%s: errors of clients: %s",
                            outage.name(), keys.clients().errors());
                    keys.read("after");
                }
            }
            // A later fault may have undone earlier writes.
            workloads.forEach(keys -> keys.read("end"));
        } finally {
            for (LinearizableKeys keys : workloads) {
                keys.check(histories);
            }
        }
    }

    void checkWaits(Outage outage, Map<Protocol, List<Wait>> waits, Findings findings) {
        if (outage.fault() == NodeFault.ALL_KILLED) {
            return;
        }
        new TreeMap<>(waits).forEach((protocol, own) -> {
            long during = Wait.longestNanos(own, outage.victims(), outage.beginNanos(), outage.healNanos());
            long later = Wait.longestNanos(own, outage.victims(), outage.healNanos() + 1, Long.MAX_VALUE);
            long limitMillis = Timing.millis(waitSecondsMax(outage.fault(), protocol));
            String wait = outage.name() + ", " + protocol + ": a client of another node waited " + during / 1_000_000;
            findings.say(wait + " ms during the fault, and " + later / 1_000_000 + " ms afterwards");
            if (limitMillis > 0 && during > limitMillis * 1_000_000) {
                findings.fault(wait + " ms, more than " + limitMillis);
            }
        });
    }

    private double waitSecondsMax(NodeFault fault, Protocol protocol) {
        return switch (fault) {
            case KILLED -> protocol == Protocol.PAXOS ? waitPaxos : waitEnded;
            case PAUSED, CUT_OFF, CUT_FROM_ONE, MUTE, DEAF -> protocol == Protocol.PAXOS ? waitPaxos : waitSilent;
            // Other faults have no goal, but must not stop a client for their whole duration.
            default -> timing.faultMillis() / 1e3;
        };
    }
}
