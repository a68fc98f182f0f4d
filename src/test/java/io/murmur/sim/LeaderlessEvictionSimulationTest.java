package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Simulates an `active` or `passive` cache with a tiny size limit, beside a namespace without one, under faults. Every
/// eighth seed also moves replicas.
@Execution(ExecutionMode.CONCURRENT)
class LeaderlessEvictionSimulationTest {

    private static final int SEEDS = 120;

    /// The cases that the build's seeds must check: about a third of the measured numbers.
    private static final Map<String, Long> MINIMUMS = Map.of(
            "EvictionsAreExact.evictions", 140L,
            "EvictionsAreExact.gone", 100L,
            "EvictionsAreExact.newerWrites", 3L,
            "SizesFitRows.reports", 160L,
            "SizesFitRows.limits", 40L,
            "AcknowledgedWritesSurvive", 9_000L,
            "ReplicasConverge.rows", 240L,
            "moves", 14L);

    @Test
    void keepsGuaranteesWhileKeysAreEvicted() {
        Long replayed = Long.getLong("murmur.seed");
        long first = replayed == null ? Long.getLong("murmur.from", 0) : replayed;
        int seeds = replayed == null ? Integer.getInteger("murmur.seeds", SEEDS) : 1;
        var judged = new Verdicts();
        SeedPool.run(() -> LongStream.range(first, first + seeds)
                .parallel()
                .mapToObj(seed -> Simulation.runWithEviction(seed, Safeguards.ALL))
                .forEachOrdered(result -> {
                    assertTrue(result.violations().isEmpty(), result::report);
                    judged.addAll(result.verdicts());
                    judged.add("moves", result.moves());
                }));
        assertEquals(List.of(), judged.tooFew(seeds < SEEDS ? Map.of() : MINIMUMS), judged::toString);
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < 3; seed++) {
            assertEquals(
                    Simulation.runWithEviction(seed, Safeguards.ALL), Simulation.runWithEviction(seed, Safeguards.ALL));
        }
    }

    /// Each seed is the first one that detects the missing safeguard.
    @ParameterizedTest
    @CsvSource({
        "EVICT_ONLY_EXAMINED_OBJECT, 2, evicted though it has changed",
        "EVICTION_HIDES_NO_NEWER_WRITE, 28, hidden by an eviction"
    })
    void detectsDisabledSafeguard(Safeguard off, long seed, String violation) {
        List<String> violations =
                Simulation.runWithEviction(seed, Safeguards.without(off)).violations();
        assertTrue(violations.stream().anyMatch(found -> found.startsWith(violation)), violations::toString);
    }
}
