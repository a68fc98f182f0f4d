package io.murmur.load.report;

import io.murmur.load.target.Pause;
import io.murmur.load.target.ProcessCpu;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The CPU time that the stores use without load.
///
/// @param cores the number of cores that all nodes of a store keep busy, by store
record Idleness(Map<String, Double> cores) {

    /// Measures for `seconds`. Waits for half that time first, so that the stores become idle.
    static Idleness of(List<Target> targets, double seconds) throws IOException {
        Pause.millis((long) (seconds * 500));
        Map<String, Double> cores = new LinkedHashMap<>();
        for (Target target : targets) {
            cores.put(target.name(), -ProcessCpu.ofProcesses(target.pids()) / 1e6 / seconds);
        }
        Pause.millis((long) (seconds * 1_000));
        for (Target target : targets) {
            cores.merge(target.name(), ProcessCpu.ofProcesses(target.pids()) / 1e6 / seconds, Double::sum);
        }
        return new Idleness(cores);
    }

    Findings.Section section() {
        List<String> notes = cores.entrySet().stream()
                .map(entry ->
                        String.format(Locale.ROOT, "%s: %.1f %% of a core", entry.getKey(), entry.getValue() * 100))
                .toList();
        return new Findings.Section("An idle cluster", """
            The CPU time of each store's three nodes without load, after all curves, as a fraction of one core.\
            """, List.of(), notes);
    }
}
