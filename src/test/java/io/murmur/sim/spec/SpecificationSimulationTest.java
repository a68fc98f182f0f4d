package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguards;
import io.murmur.sim.SeedPool;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares simulated leaderless clusters with the specification. A test runs all its seeds, and then fails with a
/// tally of the violations and the shortest history of each kind.
@Execution(ExecutionMode.CONCURRENT)
class SpecificationSimulationTest {
    private static final int BATCH_SEEDS = 500;

    @Test
    void commandsWithoutOverlapBehaveAsOnOneRedis() {
        Map<String, Long> minimums = new TreeMap<>(Map.of("G11", 1L));
        check(Seeds.of(40, 400), SequentialRun::run, minimums);
    }

    @Test
    void concurrentCommandsMergeAsSpecified() {
        check(Seeds.of(30, 300), PartitionRun::run, Map.of("G14", 1L));
    }

    @Test
    void overlappingCommandsConserveCountsAndShowTrueTimes() {
        check(Seeds.of(20, 200), OverlapRun::run, Map.of("G13", 1L));
    }

    /// @param fullMinimums the minimum counts for the seeds of the full tier
    private static void check(Seeds seeds, BiFunction<Long, Safeguards, Findings> run, Map<String, Long> fullMinimums) {
        var all = new Findings("all seeds");
        seeds.stream()
                .boxed()
                .gather(Gatherers.windowFixed(BATCH_SEEDS))
                .forEach(batch -> SeedPool.get(() -> batch.parallelStream()
                                .map(seed -> findingsOf(run, seed))
                                .toList())
                        .forEach(all::addAll));
        assertTrue(all.kinds().isEmpty(), all::report);
        Map<String, Long> minimums = new TreeMap<>(fullMinimums);
        minimums.replaceAll((_, minimum) -> seeds.minimum(minimum));
        assertEquals(List.of(), all.checked().tooFew(minimums), all.checked()::toString);
    }

    /// Reports a broken invariant with its seed, and lets the other seeds run.
    private static Findings findingsOf(BiFunction<Long, Safeguards, Findings> run, long seed) {
        try {
            return run.apply(seed, Safeguards.ALL);
        } catch (RuntimeException crash) {
            var findings = new Findings("seed " + seed);
            findings.violate(
                    "crash in " + crash.getStackTrace()[0],
                    Stream.concat(
                                    Stream.of(crash),
                                    Stream.of(crash.getStackTrace()).limit(8))
                            .map(Object::toString)
                            .toList());
            return findings;
        }
    }
}
