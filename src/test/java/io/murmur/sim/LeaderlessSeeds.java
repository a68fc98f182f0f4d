package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Runs a range of seeds of the leaderless [Simulation]. The test fails if a run breaks a guarantee, or if a checker
/// evaluated too few cases in all runs together.
///
/// `-Dmurmur.seeds` and `-Dmurmur.from` choose another range, and `-Dmurmur.seed` replays one seed. The minimums grow
/// with the number of seeds. They do not apply when fewer seeds run than in the build, because rare cases may then
/// not occur.
enum LeaderlessSeeds {
    WITHOUT_MOVES(1000),
    WITH_MOVES(60);

    /// The number of cases of a rule that must be checked per 1,000 seeds.
    private record Minimum(String rule, long withoutMoves, long withMoves) {}

    /// Most minimums are 25 to 40 percent of the measured count. A minimum of 10 marks a case that is too rare to be
    /// required of the build's 60 seeds with moves.
    private static final List<Minimum> MINIMUMS = List.of(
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
            new Minimum("RefusedMeansNotExecuted.takenBack", 210, 10),
            new Minimum("ReplicasAreEqual", 2_500, 2_300),
            new Minimum("ReplicasConverge.clocks", 1_400, 2_000),
            new Minimum("ReplicasConverge.rows", 1_800, 2_300),
            new Minimum("ScansShowLiveKeys", 930, 960),
            new Minimum("SessionsAreMonotonic", 1_700, 750),
            new Minimum("SupersededStaysSuperseded", 130, 73),
            new Minimum("SyncedBeforeAnswer", 13_000, 12_000),
            new Minimum("TreesFitRows", 2_900, 3_000));

    /// The number of seeds per batch. It limits the results in memory and the delay before a failing seed is
    /// reported.
    private static final int BATCH_SEEDS = 1000;

    /// One in this number of seeds purges each key separately.
    private static final int SEEDS_PER_RUN_WITHOUT_BATCHES = 4;

    private final int buildSeeds;

    LeaderlessSeeds(int buildSeeds) {
        this.buildSeeds = buildSeeds;
    }

    void check() {
        Long replayed = Long.getLong("murmur.seed");
        long first = replayed == null ? Long.getLong("murmur.from", 0) : replayed;
        int seeds = replayed == null ? Integer.getInteger("murmur.seeds", buildSeeds) : 1;
        long end = first + seeds;
        var judged = new Verdicts();
        long moves = 0;
        for (long from = first; from < end; from += BATCH_SEEDS) {
            for (Simulation.Result result : run(from, Math.min(from + BATCH_SEEDS, end))) {
                assertTrue(result.violations().isEmpty(), result::report);
                judged.addAll(result.verdicts());
                moves += result.moves();
            }
        }
        if (this == WITH_MOVES && replayed == null) {
            assertTrue(moves >= seeds / 2, "only " + moves + " replicas have moved");
        }
        assertEquals(List.of(), judged.tooFew(minimums(seeds)), () -> seeds + " seeds judged " + judged);
    }

    private List<Simulation.Result> run(long from, long end) {
        return SeedPool.get(
                () -> LongStream.range(from, end).parallel().mapToObj(this::run).toList());
    }

    private Simulation.Result run(long seed) {
        if (seed % SEEDS_PER_RUN_WITHOUT_BATCHES != 0) {
            return Simulation.runWithPurgeBatches(seed, Safeguards.ALL, this == WITH_MOVES);
        }
        return this == WITH_MOVES
                ? Simulation.runWithMoves(seed, Safeguards.ALL)
                : Simulation.run(seed, Safeguards.ALL);
    }

    private Map<String, Long> minimums(int seeds) {
        if (seeds < buildSeeds) {
            return Map.of();
        }
        return MINIMUMS.stream()
                .collect(Collectors.toMap(
                        Minimum::rule,
                        minimum -> (this == WITH_MOVES ? minimum.withMoves() : minimum.withoutMoves()) * seeds / 1000));
    }
}
