package io.murmur.load.kill;

import io.murmur.load.history.Event;
import io.murmur.load.history.HistoryClient;
import io.murmur.load.history.Readback;
import io.murmur.load.history.Service;
import io.murmur.load.history.Workers;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs the steps of the kill test.
///
/// Under load, the drill kills each node in turn, then all nodes at once, and then one node for a longer time.
/// Without load, it then reads every key three ways: through every node, with each pair of nodes running alone, and
/// through every node again.
///
/// The node that was down longest restarts after the load has ended, and the reads follow immediately. In the first
/// pair, this node runs with only one other node, and must get its missed writes from that node.
final class KillDrill {

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /// A key that the load does not use.
    private static final int PROBE = -1;
    private static final long PROBE_VALUE = 1;

    private final Fleet fleet;
    private final Plan plan;
    private final Consumer<String> progress;
    private final List<Service> outages = new ArrayList<>();
    private final List<Event> reads = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    KillDrill(Fleet fleet, Plan plan, Consumer<String> progress) {
        this.fleet = fleet;
        this.plan = plan;
        this.progress = progress;
    }

    /// Runs the whole test. All nodes are running afterwards.
    ///
    /// @throws IOException if a node does not start or does not serve
    Findings run() throws IOException {
        List<Integer> all = IntStream.range(0, fleet.size()).boxed().toList();
        start(all);
        List<Event> history;
        try (Workers workers = new Workers(fleet, plan.load())) {
            workers.start();
            Pause.millis(plan.steadyMillis());
            for (int node : all) {
                long killedNanos = kill("node " + node + " down", List.of(node), plan.downMillis());
                start(List.of(node));
                outages.add(new Service("node " + node + " down", List.of(node), killedNanos, System.nanoTime()));
                Pause.millis(plan.steadyMillis());
            }
            kill("all down", all, 0);
            start(all);
            Pause.millis(plan.steadyMillis());
            String name = "node " + all.getLast() + " away";
            long killedNanos = kill(name, List.of(all.getLast()), plan.awayMillis());
            outages.add(new Service(name, List.of(all.getLast()), killedNanos, System.nanoTime()));
            history = workers.stop();
        }
        start(List.of(all.getLast()));
        progress.accept("load stopped after " + history.size() + " operations; reading");
        readInPairs(all);
        readEverything(all, "all nodes");
        // Every key has been read and repaired at this point, so all nodes must return the same values.
        faults.addAll(Readback.disagreements(readEverything(all, "all nodes again")));
        return Findings.of(plan, fleet.size(), new Findings.Evidence(history, reads, outages, faults));
    }

    /// Kills nodes, and lets the others run for `millis`.
    ///
    /// @return the time of the kill
    private long kill(String name, List<Integer> nodes, long millis) {
        long fromNanos = System.nanoTime();
        nodes.parallelStream().forEach(fleet::kill);
        progress.accept(name);
        Pause.millis(millis);
        return fromNanos;
    }

    private void start(List<Integer> nodes) throws IOException {
        long fromNanos = System.nanoTime();
        for (int node : nodes) {
            fleet.start(node);
        }
        for (int node : nodes) {
            awaitService(node);
        }
        double seconds = (System.nanoTime() - fromNanos) / 1e9;
        progress.accept(String.format(Locale.ROOT, "nodes %s serve %.1f s after their start", nodes, seconds));
    }

    private void awaitService(int node) throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(plan.readyMillis());
        try (HistoryClient dialogue = plan.load().dialogue(fleet, node)) {
            while (!dialogue.perform(Event.Kind.SET, PROBE, PROBE_VALUE).isAcknowledged()) {
                if (System.nanoTime() > limitNanos) {
                    throw new IOException("node " + node + " serves no writes " + plan.readyMillis()
                            + " ms after its start:\n" + fleet.logTail(node));
                }
                LockSupport.parkNanos(STEP_NANOS);
            }
        }
    }

    /// Kills each node in turn and reads through the other two, starting with a pair that includes the node
    /// that was down longest.
    private void readInPairs(List<Integer> all) throws IOException {
        for (int node : all) {
            fleet.kill(node);
            List<Integer> pair = all.stream().filter(other -> other != node).toList();
            readEverything(pair, "nodes " + pair + " alone");
            start(List.of(node));
        }
    }

    private List<Event> readEverything(List<Integer> nodes, String name) {
        Readback readback = new Readback(fleet, plan.load(), plan.readyMillis());
        List<Event> pass = readback.through(nodes);
        long unread = readback.missing(nodes, pass);
        if (unread > 0) {
            faults.add(unread + " reads were not answered with " + name);
        }
        progress.accept(pass.size() + " reads with " + name);
        reads.addAll(pass);
        return pass;
    }
}
