package io.murmur.sim.spec;

import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.Verdicts;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What runs have found: the number of violations of each kind, the shortest history of each kind, and the cases that
/// were checked. Not thread-safe.
final class Findings {
    /// Matches the wall clock times of a run, which the report shows as milliseconds since its start.
    private static final Pattern TIME = Pattern.compile("1700000\\d{6}");

    private record Example(int lines, String text) {}

    private final Verdicts checked = new Verdicts();
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final SortedMap<String, Example> examples = new TreeMap<>();
    private final String run;

    /// @param run the seed and the options of the run
    Findings(String run) {
        this.run = run;
    }

    void count(String name) {
        checked.add(name, 1);
    }

    Verdicts checked() {
        return checked;
    }

    /// Counts a check of a key. After a mismatch, records the key's history and retires the key.
    void check(String guarantee, TestedKey key, @Nullable Mismatch mismatch) {
        count(guarantee);
        if (mismatch != null && !key.isRetired()) {
            key.retire();
            List<String> lines = new ArrayList<>(key.lines());
            lines.add("expected " + mismatch.expected() + " for " + key.name());
            String family = mismatch.kind().startsWith(Mismatch.WRONG_REPLY) ? "" : " " + key.family();
            violate(guarantee + family + ": " + mismatch.kind(), lines);
        }
    }

    void violate(String kind, List<String> lines) {
        String text = TIME.matcher(run + "\n    " + String.join("\n    ", lines))
                .replaceAll(time -> "@" + (Long.parseLong(time.group()) - World.wallMillis(0)));
        add(kind, 1, new Example(lines.size(), text));
    }

    /// Adds what the cluster itself has recorded.
    void addFactsOf(ScriptedCluster cluster) {
        checked.add("moves", cluster.moves());
        checked.add("conversions", cluster.conversions());
        checked.add("lookups", cluster.lookups());
        cluster.violations().forEach(violation -> violate("a node has noticed a fault", List.of(violation)));
    }

    void addAll(Findings other) {
        checked.addAll(other.checked);
        other.examples.forEach((kind, example) -> add(kind, other.counts.getOrDefault(kind, 0L), example));
    }

    private void add(String kind, long count, Example example) {
        counts.merge(kind, count, Long::sum);
        examples.merge(kind, example, (known, other) -> other.lines() < known.lines() ? other : known);
    }

    /// Returns the kinds of the violations.
    List<String> kinds() {
        return List.copyOf(counts.keySet());
    }

    /// Returns the tally, followed by the shortest history of each kind.
    String report() {
        var report = new StringBuilder("Violations (replay with -Dmurmur.seed):\n");
        counts.forEach((kind, count) -> report.append("%7d %s\n".formatted(count, kind)));
        examples.forEach((kind, example) -> report.append("\n" + kind + "; " + example.text() + "\n"));
        return report + "\nChecked: " + checked;
    }
}
