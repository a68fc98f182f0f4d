package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import io.murmur.testing.Tier;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Simulates an `active` or `passive` cache with a tiny size limit, beside a namespace without one, under faults. Every
/// eighth seed also moves replicas.
@Execution(ExecutionMode.CONCURRENT)
class LeaderlessEvictionSimulationTest {

    /// The cases that the full tier's seeds must check.
    private static final Map<String, Long> MINIMUMS = Map.ofEntries(
            Map.entry("EvictionsAreExact.evictions", 140L),
            Map.entry("EvictionsAreExact.gone", 100L),
            Map.entry("EvictionsAreExact.newerWrites", 3L),
            Map.entry("EvictionsAreExact.STRING", 120L),
            Map.entry("EvictionsAreExact.COUNTER", 12L),
            Map.entry("EvictionsAreExact.HASH", 4L),
            Map.entry("EvictionsAreExact.SET", 4L),
            Map.entry("EvictionsAreExact.SORTED_SET", 4L),
            Map.entry("EvictionsAreExact.HYPERLOGLOG", 4L),
            Map.entry("RemovalsKnowAcknowledgedWrites.evicted", 1_500L),
            Map.entry("RemovalsKnowAcknowledgedWrites.expired", 500L),
            Map.entry("VictimChecks.caughtUp", 4L),
            Map.entry("SizesFitRows.reports", 160L),
            Map.entry("SizesFitRows.limits", 40L),
            Map.entry("AcknowledgedWritesSurvive", 9_000L),
            Map.entry("ReplicasConverge.rows", 240L),
            Map.entry("moves", 14L));

    /// Only about one run in 50 reads a write that is concurrent with an eviction, and newer than the evicted value.
    private static final long SEED_WITH_NEWER_WRITE = 114;

    @Test
    void keepsGuaranteesWhileKeysAreEvicted() {
        LeaderlessSeeds.check(
                Seeds.of(30, 120),
                seed -> Simulation.runWithEviction(seed, Safeguards.ALL),
                MINIMUMS,
                SEED_WITH_NEWER_WRITE);
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(1, 3); seed++) {
            assertEquals(
                    Simulation.runWithEviction(seed, Safeguards.ALL), Simulation.runWithEviction(seed, Safeguards.ALL));
        }
    }

    /// Each seed detects the missing safeguard.
    @ParameterizedTest
    @CsvSource({
        "EVICT_AFTER_ASKING_REPLICAS, 0, evicted without knowing",
        "EVICT_ONLY_EXAMINED_OBJECT, 7, evicted though it has changed",
        "EVICTION_HIDES_NO_NEWER_WRITE, 324, hidden by an eviction"
    })
    void detectsDisabledSafeguard(Safeguard off, long seed, String violation) {
        PinnedSeed.assertReaches(
                off + " is needed",
                seed,
                tried -> Simulation.runWithEviction(tried, Safeguards.without(off)).violations().stream()
                        .anyMatch(found -> found.startsWith(violation)));
    }
}
