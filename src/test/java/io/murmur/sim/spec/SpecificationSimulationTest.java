package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.PinnedSeed;
import io.murmur.sim.SeedPool;
import io.murmur.sim.World;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Compares simulated leaderless clusters with the specification. A test runs all its seeds, and then fails with a
/// tally of the violations and the shortest history of each kind.
@Execution(ExecutionMode.CONCURRENT)
class SpecificationSimulationTest {
    private static final int BATCH_SEEDS = 500;
    private static final int FULL_SEEDS = 300;

    /// Shorter ranges of seeds may miss a rare case.
    private static final int SEEDS_PER_RARE_CASE = 300;

    @Test
    void commandsWithoutOverlapBehaveAsOnOneRedis() {
        List<String> rare = new ArrayList<>(List.of("lostDisks", "moves", "conversions"));
        for (Verb.Group missed : Verb.Group.values()) {
            Stream.of(Verb.Group.values()).forEach(next -> rare.add(SequentialClient.pairOf(missed, next)));
        }
        check(Seeds.of(40, FULL_SEEDS), SequentialRun::run, Map.of("G11", 25_000L, "G11.outdated", 2_000L), rare);
    }

    @Test
    void concurrentCommandsMergeAsSpecified() {
        check(
                Seeds.of(12, FULL_SEEDS),
                PartitionRun::run,
                Map.of("G12", 2_000L, "G14", 25_000L),
                List.of(
                        "conversions",
                        "corner." + Choices.Corner.ROWS_OF_WRITER,
                        "corner." + Choices.Corner.SERIES_OF_RENEWALS));
    }

    @Test
    void droppingExpiredValuesKeepsTheTimeOfASum() {
        Findings findings = PartitionRun.run(1_002_121_181, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    /// In this seed, a replica misses the purge of a key that has only a pending deadline.
    @Test
    void purgedDeadlineDoesNotReachALaterIncrement() {
        Findings findings = PartitionRun.run(1_008_100_269, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    /// In this seed, a delete removes a deadline while another replica removes the last element that it shows.
    @Test
    void emptiedCollectionShowsRowsThatHaveLostTheirDeadline() {
        Findings findings = PartitionRun.run(1_009_100_717, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    @Test
    void largeHashEndsWithItsLastLiveField() {
        Findings findings = PartitionRun.run(2_120_040, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    @Test
    void overlappingCommandsConserveCountsAndShowTrueTimes() {
        check(
                Seeds.of(15, FULL_SEEDS),
                OverlapRun::run,
                Map.of("G11", 7_000L, "G12", 1_200L, "G13", 600L, "G13.drains", 600L, "G13.renames", 600L),
                List.of("lostDisks", "moves"));
    }

    @Test
    void sumOfAnEarlierDeleteDoesNotStandForALaterOne() {
        PinnedSeed.assertNeeds(
                Safeguard.CONFIRM_DELETED_SUMS,
                6_010_346L,
                (seed, safeguards) ->
                        List.copyOf(OverlapRun.run(seed, safeguards).kinds()));
    }

    /// In this seed, a `RENAME` reads at a leaving replica, and the joint stage ends before its delete.
    @Test
    void sumsOfARenameSurviveAMove() {
        PinnedSeed.assertNeeds(
                Safeguard.HOLD_SUMS_AT_STAYING_REPLICA,
                10_900_523L,
                (seed, safeguards) ->
                        List.copyOf(OverlapRun.run(seed, safeguards).kinds()));
    }

    /// In this seed, the only replica with a deleted sum leaves before the continued count reaches it.
    @Test
    void deletedSumSurvivesTheMoveOfItsReplica() {
        PinnedSeed.assertNeeds(
                Safeguard.HAND_OVER_DELETED_SUMS,
                12_520_179L,
                (seed, safeguards) ->
                        List.copyOf(OverlapRun.run(seed, safeguards).kinds()));
    }

    /// In this seed, a sum has the expiry time of a `SET` that has lost to a delete, and is then incremented.
    @Test
    void incrementKeepsTheTimeOfALostValue() {
        Findings findings = OverlapRun.run(1_012_520_175, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    @Test
    void targetOfACopyIsAlwaysWhole() {
        check(
                Seeds.of(8, FULL_SEEDS),
                CopyRun::run,
                Map.of("copies.reads", 2_000L, "copies.staged", 250L, "copies.failed", 150L),
                List.of("copies.hiddenValues", "moves"));
    }

    /// In this seed, all copies fail. The target never exists, so only its purge frees their rows.
    @Test
    void rowsOfFailedCopiesToANewKeyAreFreed() {
        Findings findings = CopyRun.run(1_005_000_052L, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
        assertTrue(findings.checked().get("copies.hiddenValues") > 0, findings::report);
    }

    @Test
    void noReadShowsAPartOfAWrite() {
        check(
                Seeds.of(6, FULL_SEEDS),
                WholeWriteRun::run,
                Map.of("wholeWrites.reads", 6_000L),
                List.of("moves", "lookups"));
    }

    /// In this seed, a link fails while the deleted sums of one group arrive. `DeletedSumsTest` has the history.
    @Test
    void readsAreWholeAgainWhenAllDeletedSumsHaveArrived() {
        Findings findings = WholeWriteRun.run(900_102, Safeguards.ALL);
        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    @Test
    void findsPartsOfWritesIfLookupsDoNotWaitForThem() {
        var off = Safeguards.without(Safeguard.LOOK_UP_WHOLE_WRITES);
        assertTrue(LongStream.range(World.RUN_SEEDS, World.RUN_SEEDS + 40)
                .anyMatch(seed -> WholeWriteRun.run(seed, off).kinds().contains("a read of one field differs")));
    }

    @Test
    void findsPartsOfWritesIfReplicasDoNotHideThem() {
        var off = Safeguards.without(Safeguard.HIDE_PARTIAL_WRITES);
        assertTrue(LongStream.range(0, 40)
                .anyMatch(seed -> !WholeWriteRun.run(seed, off).kinds().isEmpty()));
    }

    @Test
    void conversionsChangeNothingForClients() {
        check(
                Seeds.of(5, FULL_SEEDS),
                ConversionRun::run,
                Map.of("G11", 8_000L, "fields", 1_500L, "conversions", 300L),
                List.of("lostDisks", "moves"));
    }

    @Test
    void anotherRegionShowsOnlyStatesThatAKeyHasHad() {
        check(
                Seeds.of(4, FULL_SEEDS),
                RegionRun::run,
                Map.of("G11", 25_000L, "regions.current", 25_000L, "regions.behind", 15_000L),
                List.of());
    }

    /// In this seed, a region reads a hash during a cut, after a field has expired that the other one has renewed.
    @Test
    void regionKeepsAFieldThatAnotherMayHaveRenewed() {
        Findings findings = RegionRun.run(11_740_299, Safeguards.ALL);

        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    /// In this seed, the simulation would stall four reads in a row after the loss of a region.
    @Test
    void survivingRegionIsReadable() {
        Findings findings = RegionRun.run(13_010_289, Safeguards.ALL);

        assertEquals(List.of(), findings.kinds(), findings::report);
    }

    @Test
    void findsPartsOfWritesInAnotherRegionIfNoSpoolHoldsThem() {
        var off = Safeguards.without(Safeguard.SPOOL_UNTIL_WHOLE);
        assertTrue(LongStream.range(0, 100)
                .anyMatch(seed -> !RegionRun.run(seed, off).kinds().isEmpty()));
    }

    @Test
    void pipelinesHaveTheEffectOfTheirCommands() {
        check(
                Seeds.of(6, FULL_SEEDS),
                TwinRun::run,
                Map.of("pipelines.programs", 8_000L, "pipelines.refused", 500L),
                List.of());
    }

    @Test
    void findsAPipelineThatDeletesItsKey() {
        var off = Safeguards.without(Safeguard.PIPELINE_KEEPS_KEYS);
        assertTrue(LongStream.range(0, 40)
                .anyMatch(seed -> !TwinRun.run(seed, off).kinds().isEmpty()));
    }

    @Test
    void runsSeedTheSameWayTwice() {
        assertEquals(
                SequentialRun.run(1, Safeguards.ALL).report(),
                SequentialRun.run(1, Safeguards.ALL).report());
    }

    /// @param fullMinimums the minimum counts for the seeds of the full tier
    /// @param rare the cases that only some seeds reach
    private static void check(
            Seeds seeds,
            BiFunction<Long, Safeguards, Findings> run,
            Map<String, Long> fullMinimums,
            List<String> rare) {
        var all = new Findings("all seeds");
        World.halfWithRuns(seeds)
                .boxed()
                .gather(Gatherers.windowFixed(BATCH_SEEDS))
                .forEach(batch -> SeedPool.get(() -> batch.parallelStream()
                                .map(seed -> findingsOf(run, seed))
                                .toList())
                        .forEach(all::addAll));
        assertTrue(all.kinds().isEmpty(), all::report);
        Map<String, Long> minimums = new TreeMap<>(fullMinimums);
        minimums.replaceAll((_, minimum) -> seeds.minimum(minimum));
        rare.forEach(name -> minimums.put(name, (long) seeds.count() / SEEDS_PER_RARE_CASE));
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
