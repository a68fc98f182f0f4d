package io.murmur.backup.fit;

import io.murmur.backup.load.KeyNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/// Counts keys by the reason for which they are reported, and keeps a few example names for each reason. Not
/// thread-safe.
public final class Findings {

    public static final int EXAMPLES_MAX = 20;

    /// The keys that are reported for the same reason.
    ///
    /// @param examples the names of the first few keys
    public record Finding(String reason, long count, List<String> examples) {
        public Finding {
            examples = List.copyOf(examples);
        }

        public boolean hasOmittedExamples() {
            return examples.size() == EXAMPLES_MAX && count > EXAMPLES_MAX;
        }
    }

    private final Map<String, Finding> byReason = new LinkedHashMap<>();

    /// Counts one key. An empty `name` is counted, but not kept as an example.
    public void add(String reason, String name) {
        Finding previous = byReason.getOrDefault(reason, new Finding(reason, 0, List.of()));
        List<String> examples = previous.examples();
        if (examples.size() < EXAMPLES_MAX && !name.isEmpty() && !examples.contains(name)) {
            examples = new ArrayList<>(examples);
            examples.add(name);
        }
        byReason.put(reason, new Finding(reason, previous.count() + 1, examples));
    }

    public List<Finding> all() {
        return List.copyOf(byReason.values());
    }

    public boolean isEmpty() {
        return byReason.isEmpty();
    }

    /// Returns the total number of keys over all reasons.
    public long count() {
        return byReason.values().stream().mapToLong(Finding::count).sum();
    }

    /// Prints findings under a heading. Prints nothing if the list is empty.
    public static void print(String heading, List<Finding> findings, Consumer<String> out) {
        if (!findings.isEmpty()) {
            out.accept(heading);
        }
        for (Finding finding : findings) {
            out.accept(String.format(Locale.ROOT, "  %,d x %s", finding.count(), finding.reason()));
            finding.examples().forEach(name -> out.accept("      " + KeyNames.printable(name)));
            if (finding.hasOmittedExamples()) {
                out.accept(String.format(Locale.ROOT, "      and %,d more", finding.count() - EXAMPLES_MAX));
            }
        }
    }
}
