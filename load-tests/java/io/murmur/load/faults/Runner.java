package io.murmur.load.faults;

import com.google.errorprone.annotations.FormatMethod;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Runs workloads, injects faults meanwhile, and waits for the cluster to recover.
final class Runner {

    /// How long a client waits for a reply.
    static final int REPLY_MILLIS = 5_000;

    private static final long PROBE_MILLIS = 20;

    /// Something that happens to the cluster while workloads run.
    interface Action {
        void run() throws IOException;
    }

    private final FaultInjector injector;
    private final Timing timing;
    private final Findings findings;
    private final List<Outage> outages = new ArrayList<>();
    private List<String> probes = List.of();

    Runner(FaultInjector injector, Timing timing, Findings findings) {
        this.injector = injector;
        this.timing = timing;
        this.findings = findings;
    }

    Fleet fleet() {
        return injector.fleet();
    }

    FaultInjector injector() {
        return injector;
    }

    Findings findings() {
        return findings;
    }

    long limitMillis() {
        return timing.limitMillis();
    }

    List<Integer> all() {
        return IntStream.range(0, fleet().size()).boxed().toList();
    }

    /// Returns the faults that can be injected here, and reports the others as not shown.
    List<NodeFault> possible(List<NodeFault> faults) {
        List<NodeFault> possible = new ArrayList<>();
        for (NodeFault fault : faults) {
            String obstacle = injector.obstacleTo(fault);
            if (obstacle.isEmpty()) {
                possible.add(fault);
            } else {
                findings.notShown(fault + ": " + obstacle);
            }
        }
        return possible;
    }

    /// Starts all nodes, and waits until they serve. From now on, a node serves if it can write all of `probeKeys`.
    void startAll(List<String> probeKeys) throws IOException {
        probes = probeKeys;
        start(all());
    }

    /// Starts nodes that are down, and waits until they serve.
    void start(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            fleet().start(node);
        }
        awaitService(nodes);
    }

    /// Runs the workloads on `nodes` for as long as the action takes.
    static void during(Fleet nodes, List<? extends Workload> workloads, Action action) throws IOException {
        workloads.forEach(workload -> workload.start(nodes));
        try {
            action.run();
        } finally {
            workloads.forEach(Workload::stop);
        }
    }

    /// Lets the load run undisturbed for a while.
    void steady() {
        Pause.millis(timing.steadyMillis());
    }

    /// Injects and heals a fault that is aimed at `node`. The workloads also run before and after it.
    ///
    /// @throws IOException if a node does not serve afterwards
    Outage inject(NodeFault fault, int node, Workload... workloads) throws IOException {
        during(fleet(), List.of(workloads), () -> {
            steady();
            outages.add(injectAndHeal(fault, fault.victims(node, fleet().size()), List.of(workloads)));
            List.of(workloads).forEach(workload -> workload.served(outages.getLast()));
            steady();
        });
        return outages.getLast();
    }

    private Outage injectAndHeal(NodeFault fault, Set<Integer> victims, List<Workload> workloads) throws IOException {
        String name = String.format(Locale.ROOT, "%02d-%s", outages.size() + 1, fault)
                + (victims.size() == 1 ? "-" + victims.iterator().next() : "");
        findings.say(name + ": " + fault.what());
        workloads.forEach(workload -> workload.injecting(name));
        long beginNanos = System.nanoTime();
        injector.begin(fault, victims);
        long effectNanos = System.nanoTime();
        injector.sustain(fault, victims, timing.faultMillis());
        if (fault == NodeFault.FAILING_SYNCS && !victims.stream().allMatch(injector::hasEnded)) {
            findings.fault(name + ": the node kept running");
        }
        workloads.forEach(Workload::healing);
        long healNanos = System.nanoTime();
        injector.end(fault, victims);
        Outage healed = new Outage(name, fault, victims, beginNanos, effectNanos, healNanos, healNanos);
        CompletableFuture<Void> observers = CompletableFuture.runAsync(
                () -> workloads.forEach(workload -> workload.healed(healed)), Thread::startVirtualThread);
        try {
            awaitRecovery(name);
            say("%s: all nodes served %.1f s after its end", name, secondsSince(healNanos));
            return new Outage(name, fault, victims, beginNanos, effectNanos, healNanos, System.nanoTime());
        } finally {
            observers.join();
        }
    }

    /// Waits until all nodes serve. A crash is a violation, but the node is restarted so that its data is checked.
    private void awaitRecovery(String name) throws IOException {
        try {
            awaitService(all());
        } catch (IOException unavailable) {
            List<Integer> ended = all().stream().filter(injector::hasEnded).toList();
            if (ended.isEmpty()) {
                throw unavailable;
            }
            for (int node : ended) {
                findings.fault(name + ": node " + node + " ended by itself:\n" + fleet().logTail(node));
                fleet().start(node);
            }
            awaitService(all());
        }
    }

    private void awaitService(List<Integer> nodes) throws IOException {
        List<Integer> waiting = new ArrayList<>(nodes);
        boolean isServed = poll(PROBE_MILLIS, () -> {
            waiting.removeIf(this::serves);
            return waiting.isEmpty();
        });
        if (!isServed) {
            throw new IOException("nodes " + waiting + " serve no writes after " + limitMillis() + " ms:\n"
                    + fleet().logTail(waiting.getFirst()));
        }
    }

    private boolean serves(int node) {
        try (Caller caller = fleet().caller(node, REPLY_MILLIS)) {
            for (String key : probes) {
                if (!caller.connect() || caller.call("SET", key, "probe") == null) {
                    return false;
                }
            }
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /// Waits until a condition holds, and reports the time that it took. A timeout is a violation.
    void await(String what, AdminClient.Condition condition) throws IOException {
        long beginNanos = System.nanoTime();
        // These conditions cost the nodes more than a probe does.
        if (poll(10 * PROBE_MILLIS, condition)) {
            say("%s after %.1f s", what, secondsSince(beginNanos));
        } else {
            findings.fault("not within " + limitMillis() + " ms: " + what);
        }
    }

    private boolean poll(long pauseMillis, AdminClient.Condition condition) throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis());
        while (System.nanoTime() < limitNanos) {
            if (condition.holds()) {
                return true;
            }
            Pause.millis(pauseMillis);
        }
        return false;
    }

    /// Adds a line to the report.
    @FormatMethod
    void say(String format, Object... values) {
        findings.say(String.format(Locale.ROOT, format, values));
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
