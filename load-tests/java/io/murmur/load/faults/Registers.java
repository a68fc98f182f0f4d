package io.murmur.load.faults;

import io.murmur.load.history.Event;
import io.murmur.load.history.HistoryClient;
import io.murmur.load.history.Load;
import io.murmur.load.history.Readback;
import io.murmur.load.history.Service;
import io.murmur.load.history.Workers;
import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Clients that set, delete and read plain keys. The workload can be started again, and then continues its history.
final class Registers implements Workload {

    private static final int FILLERS = 16;

    private final Runner runner;
    private final Load load;
    private final AtomicLong values = new AtomicLong();
    private final List<Event> history = Collections.synchronizedList(new ArrayList<>());
    private @Nullable Workers workers;

    Registers(Runner runner, Load load) {
        this.runner = runner;
        this.load = load;
    }

    String name() {
        return load.prefix() + "*";
    }

    List<Event> history() {
        return history;
    }

    /// Writes each key once.
    void fill(Fleet nodes) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, FILLERS).forEach(filler -> threads.execute(() -> fill(nodes, filler)));
        }
    }

    private void fill(Fleet nodes, int filler) {
        try (HistoryClient client = load.dialogue(nodes, filler % nodes.size())) {
            for (int key = filler; key <= load.keys(); key += FILLERS) {
                history.add(client.perform(Event.Kind.SET, key, values.incrementAndGet()));
            }
        }
    }

    @Override
    public void start(Fleet nodes) {
        workers = new Workers(nodes, load, values);
        workers.start();
    }

    @Override
    public void stop() {
        history.addAll(Objects.requireNonNull(workers).stop());
    }

    /// Returns how often each error code occurred since the last start.
    Map<String, Integer> errors() {
        return workers == null ? Map.of() : workers.errors();
    }

    /// Checks that each healthy node acknowledged writes in a period, with no pause above `gapSeconds`.
    void checkService(Service period, double gapSeconds) {
        for (int node : runner.all()) {
            if (period.killed().contains(node)) {
                continue;
            }
            double seconds = period.longestGapNanos(node, history) / 1e9;
            String gap = period.name() + ": node " + node + " acknowledged no write";
            runner.say("%s for at most %.2f s", gap, seconds);
            if (!period.wasServed(node, history)) {
                runner.findings().fault(gap + " at all");
            } else if (seconds > gapSeconds) {
                runner.findings().fault(gap + " for more than " + gapSeconds + " s");
            }
        }
        runner.say("%s: errors of clients: %s", period.name(), errors());
    }

    /// Reads every key through each of the nodes, and adds the reads to the history.
    List<Event> read(List<Integer> nodes) {
        Readback readback = new Readback(runner.fleet(), load, runner.limitMillis());
        List<Event> reads = readback.through(nodes);
        long missing = readback.missing(nodes, reads);
        if (missing > 0) {
            runner.findings().fault(name() + ": " + missing + " reads through nodes " + nodes + " got no reply");
        }
        history.addAll(reads);
        return reads;
    }

    /// Reads every key twice through each of the nodes, and checks the whole history.
    void check(List<Integer> nodes) {
        read(nodes);
        // The first pass has repaired every key, so all nodes must now return the same values.
        runner.findings().faults(Readback.disagreements(read(nodes)));
        runner.findings().history(name(), history);
    }
}
