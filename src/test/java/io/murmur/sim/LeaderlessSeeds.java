package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/// Runs a range of seeds of the leaderless [Simulation]. The test fails if a run breaks a guarantee, or if a checker
/// evaluated too few cases in all runs together.
///
/// `-Dmurmur.seeds` and `-Dmurmur.from` choose another range, and `-Dmurmur.seed` replays one seed. The minimums are
/// proportional to the number of seeds, and rounded up.
enum LeaderlessSeeds {
    WITHOUT_MOVES(80, 1000),
    WITH_MOVES(12, 60);

    /// The counter of the moves that reached their joint stage.
    private static final String MOVES = "moves";

    /// The number of cases of a rule that must be checked per 1,000 seeds.
    private record Minimum(String rule, long withoutMoves, long withMoves) {}

    /// Most minimums are 25 to 40 percent of the measured count. A minimum of 0 marks a rule that does not apply.
    private static final List<Minimum> MINIMUMS = List.of(
            new Minimum(MOVES, 0, 500),
            new Minimum("AcknowledgedWritesSurvive", 93_000, 53_000),
            new Minimum("AdditionsAreCounted.answers", 120, 10),
            new Minimum("AdditionsAreCounted.gone", 860, 10),
            new Minimum("AdditionsAreCounted.present", 1_400, 260),
            new Minimum("AdditionsAreCounted.refusals", 210, 10),
            new Minimum("RepliesMatchSerialOrder.changes", 56, 10),
            new Minimum("RepliesMatchSerialOrder.increments", 290, 10),
            new Minimum("ClocksMatchRows", 730_000, 490_000),
            new Minimum("CountersAreAccountedFor", 1_900, 2_100),
            new Minimum("CountsAreExact", 2_900, 3_000),
            new Minimum("CountsFitRows", 1_600, 1_700),
            new Minimum("DeletedStaysDeleted", 790, 2_200),
            new Minimum("DeletesAreForgotten", 660, 760),
            new Minimum("ElementsMatchWrites.answers", 140, 60),
            new Minimum("ElementsMatchWrites.gone", 3_300, 1_300),
            new Minimum("ElementsMatchWrites.present", 850, 290),
            new Minimum("ElementsMatchWrites.refusals", 710, 300),
            new Minimum("ElementsMatchWrites.replaced", 78, 10),
            new Minimum("IncrementsAddUp.answers", 1_500, 670),
            new Minimum("IncrementsAddUp.counted", 870, 440),
            new Minimum("IncrementsAddUp.superseded", 10_000, 3_600),
            new Minimum("LastWriterIsShown", 2_900, 2_400),
            new Minimum("OperationsTakeEffectOnce", 2_500, 1_900),
            new Minimum("PagesAreInOrder", 2_200, 1_700),
            new Minimum("PagesShowWhatReadsWould.deleted", 670, 460),
            new Minimum("PagesShowWhatReadsWould.living", 980, 480),
            new Minimum("PlainWritesSupersede", 580_000, 330_000),
            new Minimum("QuorumsAreServed", 6_900, 690),
            new Minimum("QuorumsAreServedAfterFaults.allUp", 0, 6_400),
            new Minimum("QuorumsAreServedAfterFaults.oneDown", 0, 4_300),
            new Minimum("ReadsNeverGoBack", 41_000, 23_000),
            new Minimum("RefusedMeansNotExecuted.refused", 2_600, 1_800),
            new Minimum("ReplicasAreEqual", 2_500, 2_300),
            new Minimum("ReplicasConverge.clocks", 1_400, 2_000),
            new Minimum("ReplicasConverge.rows", 1_800, 2_300),
            new Minimum("ScansShowLiveKeys", 930, 960),
            new Minimum("SessionsAreMonotonic", 1_700, 750),
            new Minimum("SupersededStaysSuperseded", 130, 73),
            new Minimum("SyncedBeforeAnswer", 13_000, 12_000),
            new Minimum("TreesFitRows", 2_900, 3_000));

    /// Rules that few runs with moves check, each with a seed that does. That seed runs if the range has no such case.
    private static final Map<String, Long> RARE_WITH_MOVES = Map.of(
            "AdditionsAreCounted.answers", 71L,
            "AdditionsAreCounted.gone", 71L,
            "AdditionsAreCounted.refusals", 71L,
            "ElementsMatchWrites.replaced", 91L,
            "ElementsMatchWrites.answers", 59L,
            "RepliesMatchSerialOrder.changes", 7L,
            "RepliesMatchSerialOrder.increments", 1L);

    /// The number of seeds per batch. It limits the results in memory and the delay before a failing seed is
    /// reported.
    private static final int BATCH_SEEDS = 1000;

    /// One in this number of seeds purges each key separately.
    private static final int SEEDS_PER_RUN_WITHOUT_BATCHES = 4;

    private final int standardCount;
    private final int fullCount;

    LeaderlessSeeds(int standardCount, int fullCount) {
        this.standardCount = standardCount;
        this.fullCount = fullCount;
    }

    void check() {
        Seeds seeds = Seeds.of(standardCount, fullCount);
        Verdicts judged = runAll(seeds, this::run);
        if (this == WITH_MOVES && !seeds.isReplay()) {
            addRareCases(judged);
        }
        assertCovers(judged, minimums(seeds));
    }

    /// Checks another variant of the simulation.
    ///
    /// @param fullMinimums the minimum counts for the seeds of the full tier
    /// @param rareSeeds seeds that reach a case which a short range can miss. They run only if a count is too low
    static void check(
            Seeds seeds,
            LongFunction<Simulation.Result> simulation,
            Map<String, Long> fullMinimums,
            long... rareSeeds) {
        Map<String, Long> minimums = new TreeMap<>(fullMinimums);
        minimums.replaceAll((_, minimum) -> seeds.minimum(minimum));
        Verdicts judged = runAll(seeds, simulation);
        for (long rare : rareSeeds) {
            if (!judged.tooFew(minimums).isEmpty() && seeds.stream().noneMatch(seed -> seed == rare)) {
                judged.addAll(verdictsOfPassed(simulation.apply(rare)));
            }
        }
        assertCovers(judged, minimums);
    }

    private static void assertCovers(Verdicts judged, Map<String, Long> minimums) {
        assertEquals(List.of(), judged.tooFew(minimums), judged::toString);
    }

    private static Verdicts runAll(Seeds seeds, LongFunction<Simulation.Result> simulation) {
        var judged = new Verdicts();
        LongStream.concat(
                        LongStream.concat(seeds.stream(), World.halfWithRuns(seeds)), World.someWithLateRetries(seeds))
                .distinct()
                .boxed()
                .gather(Gatherers.windowFixed(BATCH_SEEDS))
                .forEach(batch -> {
                    List<Simulation.Result> results = SeedPool.get(() -> batch.parallelStream()
                            .map(seed -> run(simulation, seed))
                            .toList());
                    for (Simulation.Result result : results) {
                        judged.addAll(verdictsOfPassed(result));
                        judged.add(MOVES, result.moves());
                    }
                });
        return judged;
    }

    private static Simulation.Result run(LongFunction<Simulation.Result> simulation, long seed) {
        try {
            return simulation.apply(seed);
        } catch (RuntimeException crash) {
            throw new AssertionError("the simulation has crashed in seed " + seed, crash);
        }
    }

    private static Verdicts verdictsOfPassed(Simulation.Result result) {
        assertTrue(result.violations().isEmpty(), result::report);
        return result.verdicts();
    }

    private void addRareCases(Verdicts judged) {
        RARE_WITH_MOVES.forEach((rule, seed) -> {
            if (judged.get(rule) == 0) {
                PinnedSeed.assertReaches(
                        rule + " is checked",
                        seed,
                        tried -> verdictsOfPassed(run(tried)).get(rule) > 0);
                judged.add(rule, 1);
            }
        });
    }

    private Simulation.Result run(long seed) {
        if (seed % SEEDS_PER_RUN_WITHOUT_BATCHES != 0) {
            return Simulation.runWithPurgeBatches(seed, Safeguards.ALL, this == WITH_MOVES);
        }
        return this == WITH_MOVES
                ? Simulation.runWithMoves(seed, Safeguards.ALL)
                : Simulation.run(seed, Safeguards.ALL);
    }

    private Map<String, Long> minimums(Seeds seeds) {
        return MINIMUMS.stream().collect(Collectors.toMap(Minimum::rule, minimum -> {
            long perThousand = this == WITH_MOVES ? minimum.withMoves() : minimum.withoutMoves();
            return Math.ceilDiv(seeds.minimum(perThousand * fullCount), 1000);
        }));
    }
}
