package io.murmur.load.cost;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Compares each step at its two sizes, and formats the result as Markdown.
final class CostTable {

    private static final double RATIO_MAX = 15;

    /// A step whose work is constant gets a remark above this ratio.
    private static final double CONSTANT_RATIO_MAX = 3;

    /// The smallest divisors. CPU time is less exact: the kernel counts it in ticks, and idle work is subtracted.
    private static final double SECONDS_MIN = 0.01;

    private static final double CPU_SECONDS_MIN = 0.1;

    private final List<String> rows = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    /// Adds the steps of one item. A run that failed has fewer steps.
    void add(List<Step> small, List<Step> large) {
        for (int index = 0; index < small.size(); index++) {
            rows.add(row(small.get(index), "| |"));
            if (index < large.size()) {
                rows.add(row(large.get(index), compare(small.get(index), large.get(index))));
            }
        }
    }

    void fault(String message) {
        faults.add(message);
    }

    private String row(Step step, String comparison) {
        if (!step.second().error().isEmpty()) {
            fault(step.name() + ": the second client got: " + step.second().error());
        }
        if (!step.isComplete()) {
            fault(step.name() + ": the nodes stayed busy, so the CPU time is incomplete");
        }
        return String.format(
                Locale.ROOT,
                "| %s | %,d | %.3f | %.2f | %,.1f | %.1f | %.1f | %,d | %s |",
                step.name(),
                step.size(),
                step.spent().seconds(),
                step.spent().cpuSeconds(),
                step.spent().diskBytes() / (1 << 20),
                step.second().p99Millis(),
                step.second().maxMillis(),
                step.second().requests(),
                comparison);
    }

    private String compare(Step small, Step large) {
        double time =
                large.spent().seconds() / Math.max(SECONDS_MIN, small.spent().seconds());
        double cpu = large.spent().cpuSeconds()
                / Math.max(CPU_SECONDS_MIN, small.spent().cpuSeconds());
        double worst = Math.max(time, cpu);
        String verdict = !large.growsWithSize() && worst > CONSTANT_RATIO_MAX ? "ok, but grows with the size" : "ok";
        if (worst > RATIO_MAX) {
            verdict = "TOO COSTLY";
            fault(String.format(Locale.ROOT, "%s: ten times the size costs %.1f times as much", large.name(), worst));
        }
        return String.format(Locale.ROOT, "%.1f | %.1f | %s", time, cpu, verdict);
    }

    boolean passes() {
        return faults.isEmpty();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("| step | size | elapsed s | CPU s | disk MiB | second client: p99 ms | max ms | requests |"
                + " time ratio | CPU ratio | verdict |");
        lines.add("|---|" + "--:|".repeat(9) + "---|");
        lines.addAll(rows);
        lines.add("");
        faults.forEach(fault -> lines.add("FAILED: " + fault));
        if (passes()) {
            lines.add("All replies were right, and no step cost more than 15 times as much at ten times the size.");
        }
        return lines;
    }
}
