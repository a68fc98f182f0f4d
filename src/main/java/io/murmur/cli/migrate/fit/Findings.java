package io.murmur.cli.migrate.fit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts keys by a reason, and keeps a few names for each reason. Not thread-safe.
public final class Findings {

    private static final int EXAMPLES_MAX = 5;

    /// The keys that have one reason in common.
    ///
    /// @param examples the first few names
    public record Finding(String reason, long count, List<String> examples) {
        public Finding {
            examples = List.copyOf(examples);
        }
    }

    private final Map<String, Finding> byReason = new LinkedHashMap<>();

    public void add(String reason, String name) {
        Finding before = byReason.getOrDefault(reason, new Finding(reason, 0, List.of()));
        List<String> examples = before.examples();
        if (examples.size() < EXAMPLES_MAX && !name.isEmpty() && !examples.contains(name)) {
            examples = new ArrayList<>(examples);
            examples.add(name);
        }
        byReason.put(reason, new Finding(reason, before.count() + 1, examples));
    }

    public List<Finding> all() {
        return List.copyOf(byReason.values());
    }

    public boolean isEmpty() {
        return byReason.isEmpty();
    }
}
