package io.murmur.load.bench;

import io.murmur.load.target.ProcessCpu;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// The thread that used the most CPU time in any server of a store. More cores cannot make that thread faster, so its
/// share bounds what a node gains from them: at most 1 / `share` times the rate on one core.
///
/// @param name the name of the thread, which Linux cuts to 15 characters
/// @param share the thread's part of the CPU time of its process, from 0 to 1
public record BusiestThread(String name, double share) {

    public static final BusiestThread UNKNOWN = new BusiestThread("", Double.NaN);

    private record Used(String name, long micros, long processMicros) {}

    /// Compares two readings of the same processes. Threads that ended between the readings are not counted.
    static BusiestThread between(List<Map<ProcessCpu.Task, Long>> before, List<Map<ProcessCpu.Task, Long>> after) {
        Used most = new Used("", 0, 0);
        for (int process = 0; process < after.size(); process++) {
            Used used = busiest(before.get(process), after.get(process));
            most = used.micros() > most.micros() ? used : most;
        }
        return most.micros() == 0
                ? UNKNOWN
                : new BusiestThread(most.name(), (double) most.micros() / most.processMicros());
    }

    private static Used busiest(Map<ProcessCpu.Task, Long> before, Map<ProcessCpu.Task, Long> after) {
        long total = after.entrySet().stream()
                .mapToLong(task -> task.getValue() - before.getOrDefault(task.getKey(), 0L))
                .sum();
        return after.entrySet().stream()
                .map(task ->
                        new Used(task.getKey().name(), task.getValue() - before.getOrDefault(task.getKey(), 0L), total))
                .max(Comparator.comparingLong(Used::micros))
                .orElse(new Used("", 0, 0));
    }
}
