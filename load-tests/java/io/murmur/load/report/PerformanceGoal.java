package io.murmur.load.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A guarantee about performance, and whether this run confirms it.
record PerformanceGoal(String text, String found, boolean isKept) {

    private static final String OWN = "murmur";
    private static final double IDLE_CORES_MAX = 0.02;
    private static final double GOODPUT_SHARE_MIN = 0.8;
    /// The memory limit of a node's container.
    private static final double MEMORY_MIB_MAX = 512;

    /// Returns the guarantees that this run has measured.
    static List<PerformanceGoal> of(Curves curves, MemoryLog memory, Idleness idleness) {
        List<PerformanceGoal> promises = new ArrayList<>();
        curves.goodputShare(OWN).ifPresent(share -> promises.add(ofOverload(share)));
        memory.mostMib(OWN).ifPresent(mib -> promises.add(ofMemory(mib)));
        idleness.cores().entrySet().stream()
                .filter(entry -> entry.getKey().equals(OWN))
                .forEach(entry -> promises.add(ofIdleness(entry.getValue())));
        return promises;
    }

    static PerformanceGoal ofIdleness(double cores) {
        String found = String.format(Locale.ROOT, "%.1f %%", cores * 100);
        return new PerformanceGoal("Three idle nodes use less than 2 % of a core", found, cores < IDLE_CORES_MAX);
    }

    static PerformanceGoal ofOverload(double goodputShare) {
        String found = String.format(Locale.ROOT, "%.0f %%", goodputShare * 100);
        return new PerformanceGoal(
                "Under the greatest overload goodput is at least 80 % of the peak",
                found, goodputShare >= GOODPUT_SHARE_MIN);
    }

    static PerformanceGoal ofMemory(double mostMib) {
        String found = String.format(Locale.ROOT, "%.0f MiB", mostMib);
        return new PerformanceGoal("No node ever uses more than 512 MiB", found, mostMib <= MEMORY_MIB_MAX);
    }
}
