package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs two and three linked regions under faults ([LinkedRun]).
@Execution(ExecutionMode.CONCURRENT)
class LinkedSimulationTest {

    private static final int DETECTION_SEEDS = 40;

    private static final Map<String, Long> MINIMUMS = Map.ofEntries(
            Map.entry("links.reads", 1_000L),
            Map.entry("links.removals", 4_000L),
            Map.entry("links.survivals", 8_000L),
            Map.entry("links.sums", 400L),
            Map.entry("links.sessions", 200L),
            Map.entry("links.waits", 400L),
            Map.entry("links.losses", 20L),
            Map.entry("links.rebuilds", 15L),
            Map.entry("links.resets", 10L),
            Map.entry("links.oneWayCuts", 10L),
            Map.entry("links.brokenNodes", 10L),
            Map.entry("links.refusals", 10L),
            Map.entry("links.PurgeBatch", 2_000L),
            Map.entry("links.DeltasSent", 10_000L));

    @Test
    void regionsAgreeAndKeepTheirWrites() {
        Seeds seeds = Seeds.of(12, 150);
        List<LinkedRun.Result> results = SeedPool.get(() -> World.halfWithRuns(seeds)
                .parallel()
                .mapToObj(seed -> LinkedRun.run(seed, Safeguards.ALL))
                .toList());
        Verdicts verdicts = new Verdicts();
        results.forEach(result -> verdicts.addAll(result.verdicts()));
        Map<String, Long> minimums = new TreeMap<>(MINIMUMS);
        minimums.replaceAll((_, minimum) -> seeds.minimum(minimum));

        assertEquals(
                "",
                results.stream()
                        .filter(result -> !result.violations().isEmpty())
                        .map(LinkedRun.Result::report)
                        .collect(Collectors.joining("\n")));
        assertEquals(List.of(), verdicts.tooFew(minimums), verdicts::toString);
    }

    @Test
    void regionsKeepValuesThatMove() {
        Seeds seeds = Seeds.of(3, 60);
        List<LinkedRun.Result> results = SeedPool.get(() -> seeds.stream()
                .parallel()
                .mapToObj(seed -> LinkedRun.runWithMoves(seed, Safeguards.ALL))
                .toList());
        Verdicts verdicts = new Verdicts();
        results.forEach(result -> verdicts.addAll(result.verdicts()));
        results.forEach(result -> assertEquals(List.of(), result.violations(), result::report));
        assertEquals(List.of(), verdicts.tooFew(Map.of("links.movedValues", seeds.minimum(3_000))));
    }

    /// A rebuild undoes a `RENAME`. If the client went on, it would overwrite the tokens under their old name.
    @Test
    @Full
    void movingClientStopsWhenItsRegionIsRebuilt() {
        LinkedRun.Result result = SeedPool.get(() -> LinkedRun.runWithMoves(11_520_081, Safeguards.ALL));
        assertEquals(List.of(), result.violations(), result::report);
    }

    /// A node is backed up between the snapshot of its region and the reset, and loses its disk afterwards.
    @Test
    @Full
    void resetOfRegionIncludesItsBackups() {
        LinkedRun.Result result = SeedPool.get(() -> LinkedRun.run(11_600_057, Safeguards.ALL));

        assertEquals(List.of(), result.violations(), result::report);
    }

    /// Only a leaving replica merges a spool, and the link is cut before the gateway learns that it has a quorum.
    @Test
    @Full
    void gatewayMergesASpoolWhoseHeadArrivesThroughRepair() {
        LinkedRun.Result result = SeedPool.get(() -> LinkedRun.run(1_012_600_254, Safeguards.ALL));

        assertEquals(List.of(), result.violations(), result::report);
    }

    @Test
    @Full
    void detectsSourceOfMoveThatOvertakesItsTarget() {
        assertDetected(Safeguard.MOVE_WAITS_FOR_TARGET, 8, LinkedRun::runWithMoves);
    }

    @ParameterizedTest
    @CsvSource({
        "PURGE_ASKS_LINKED, 6",
        "COPY_BEFORE_SERVING, 1",
        "SESSION_WAITS_FOR_LINK, 6",
        "REBUILD_FENCES_OLD_DATA, 11",
        "REBUILD_RENEWS_INCARNATION, 8",
        "SPOOL_UNTIL_WHOLE, 10",
        "REFUSE_REGION_THAT_WENT_BACK, 2",
        "LINK_MESSAGES_SHOW_PROGRESS, 19",
        "GATEWAY_NEEDS_LINK, 3"
    })
    @Full
    void detectsMissingSafeguard(Safeguard safeguard, long seed) {
        assertDetected(safeguard, seed, LinkedRun::run);
    }

    /// A change of the protocols changes the schedule of each seed, so the following seeds are tried too.
    private static void assertDetected(
            Safeguard safeguard, long firstSeed, BiFunction<Long, Safeguards, LinkedRun.Result> run) {
        Safeguards without = Safeguards.without(safeguard);
        long seed = LongStream.range(firstSeed, firstSeed + DETECTION_SEEDS)
                .filter(next -> !SeedPool.get(() -> run.apply(next, without))
                        .violations()
                        .isEmpty())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no seed needs " + safeguard));
        assertEquals(
                List.of(), SeedPool.get(() -> run.apply(seed, Safeguards.ALL)).violations());
    }
}
