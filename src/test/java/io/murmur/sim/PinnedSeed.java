package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/// Asserts that a seed which a test names still reaches its situation. Runs shift when a protocol changes, so a
/// failure searches for a seed to name instead.
public final class PinnedSeed {

    /// The number of seeds to search. `-Dmurmur.search` sets another.
    private static final int SEARCHED_SEEDS = Integer.parseInt(System.getProperty("murmur.search", "300"));

    private PinnedSeed() {}

    /// Returns the safeguards for a pinned seed whose schedule the copy of operation ids would change. Filled replicas
    /// then estimate the ids by their clocks.
    static Safeguards byClock(Safeguards safeguards) {
        return SimCluster.without(Safeguard.COPY_OPERATIONS, safeguards);
    }

    public static void assertReaches(String situation, long seed, LongPredicate reaches) {
        if (reaches.test(seed)) {
            return;
        }
        String advice = LongStream.range(0, SEARCHED_SEEDS)
                .filter(reaches)
                .mapToObj(other -> "Pin seed " + other + " instead.")
                .findFirst()
                .orElse("No seed below " + SEARCHED_SEEDS + " does. Search more seeds with -Dmurmur.search.");
        fail("Seed " + seed + " no longer shows that " + situation + ". " + advice);
    }

    /// Asserts that the run keeps all guarantees with the safeguard, and breaks one without it.
    ///
    /// @param violations runs a seed and returns the guarantees that it has broken
    public static void assertNeeds(
            Safeguard safeguard, long seed, BiFunction<Long, Safeguards, List<String>> violations) {
        assertEquals(List.of(), violations.apply(seed, Safeguards.ALL), "seed " + seed);
        Safeguards without = Safeguards.without(safeguard);
        assertReaches(
                safeguard + " is needed",
                seed,
                tried -> !violations.apply(tried, without).isEmpty());
    }
}
