package io.murmur.load.report;

import io.murmur.load.storage.Usage;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Records the resident memory of every node at intervals, until it is closed.
final class MemoryLog implements AutoCloseable {

    private static final int SECONDS = 2;
    private static final double NANOS_PER_MINUTE = 60e9;

    private final List<Target> targets;
    private final Map<String, Chart.Line> lines = new LinkedHashMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> noting;
    private final long beganNanos = System.nanoTime();

    MemoryLog(List<Target> targets) {
        this.targets = targets;
        noting = clock.scheduleAtFixedRate(this::note, 0, SECONDS, TimeUnit.SECONDS);
    }

    private synchronized void note() {
        double minutes = (System.nanoTime() - beganNanos) / NANOS_PER_MINUTE;
        for (Target target : targets) {
            for (int node = 0; node < target.pids().size(); node++) {
                note(target.name(), node + 1, target.pids().get(node), minutes);
            }
        }
    }

    private void note(String store, int node, long pid, double minutes) {
        try {
            long mib = Usage.memoryMib(pid, "VmRSS");
            lines.computeIfAbsent(store + " " + node, name -> new Chart.Line(store, name, new ArrayList<>()))
                    .points()
                    .add(new Chart.Point(minutes, mib));
        } catch (IOException e) {
            // The process has exited. The test that uses the process reports that.
            return;
        }
    }

    synchronized Chart chart() {
        return new Chart(
                "Memory of each node",
                new Chart.Axis("minutes since all stores ran", false, false),
                new Chart.Axis("MiB resident", false, false),
                lines.values().stream()
                        .map(line -> new Chart.Line(line.store(), line.name(), List.copyOf(line.points())))
                        .toList());
    }

    /// Returns the highest memory use of any node of a store.
    synchronized OptionalDouble mostMib(String store) {
        return lines.values().stream()
                .filter(line -> line.store().equals(store))
                .flatMap(line -> line.points().stream())
                .mapToDouble(Chart.Point::y)
                .max();
    }

    @Override
    public void close() {
        noting.cancel(false);
        clock.close();
    }
}
