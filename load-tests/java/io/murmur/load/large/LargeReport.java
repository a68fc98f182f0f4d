package io.murmur.load.large;

import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Results;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Formats the results of [LargeData], and checks them against the limits.
final class LargeReport {

    private static final long MEMORY_MIB_LIMIT = 512;
    private static final int GROWTH_PERCENT_MAX = 20;

    private final List<String> lines = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    void add(String line) {
        lines.add(line);
    }

    /// Adds a table of the rounds. A failed request fails the benchmark.
    ///
    /// @param stores the names of Murmur and its peer, in that order
    void throughput(Results<Access> results, List<String> stores) {
        add("");
        add("| load | store | op/s | times the peer | p99 ms | CPU us/op | failed |");
        add("|---|---|--:|--:|--:|--:|--:|");
        for (Access access : results.steps()) {
            double peer = results.median(access, stores.getLast(), Measurement::perSecond);
            stores.forEach(store -> row(access, store, results.of(access).getOrDefault(store, List.of()), peer));
        }
    }

    private void row(Access access, String store, List<Measurement> rounds, double peerPerSecond) {
        long failures = rounds.stream().mapToLong(Measurement::failures).sum();
        double perSecond = Measurement.median(rounds, Measurement::perSecond);
        add(String.format(
                Locale.ROOT,
                "| %s | %s | %,.0f | %.2f | %.2f | %.1f | %,d |",
                access.title(),
                store,
                perSecond,
                perSecond / peerPerSecond,
                Measurement.median(rounds, Measurement::p99Millis),
                Measurement.median(rounds, Measurement::serverMicrosPerOperation),
                failures));
        if (failures > 0 || perSecond == 0) {
            faults.add(access.title() + " of " + store + " have no result: " + failures + " requests failed");
        }
    }

    /// Adds a row for the peak memory of each node of a store.
    ///
    /// @param isJudged whether the limits apply
    void memory(String store, List<Long> firstMib, List<Long> lastMib, boolean isJudged) {
        for (int node = 0; node < firstMib.size(); node++) {
            long first = firstMib.get(node);
            long last = lastMib.get(node);
            String name = store + " node " + node;
            add(String.format(Locale.ROOT, "| %s | %,d | %,d | %.2f |", name, first, last, (double) last / first));
            if (isJudged && last >= MEMORY_MIB_LIMIT) {
                faults.add(name + " used " + last + " MiB, which is not below " + MEMORY_MIB_LIMIT);
            }
            if (isJudged && last * 100 > first * (100 + GROWTH_PERCENT_MAX)) {
                faults.add(name + " grew from " + first + " to " + last + " MiB, by more than a fifth");
            }
        }
    }

    /// Adds a line that says whether the files fit into the kernel's page cache.
    ///
    /// @param readMib the amount that the servers read from disk during the rounds
    void pageCache(long filesMib, long availableMib, long readMib) {
        add(String.format(
                Locale.ROOT,
                "The files of all stores (%,d MiB) %s the page cache (%,d MiB available). During the last rounds the"
                        + " servers read %,d MiB from the disk.",
                filesMib,
                filesMib <= availableMib ? "fit into" : "do not fit into",
                availableMib,
                readMib));
    }

    boolean passes() {
        return faults.isEmpty();
    }

    List<String> lines() {
        Stream<String> verdict = passes()
                ? Stream.of("No request failed, and every node of Murmur stayed within its memory limits.")
                : faults.stream().map(fault -> "FAILED: " + fault);
        return Stream.concat(lines.stream(), Stream.concat(Stream.of(""), verdict))
                .toList();
    }
}
