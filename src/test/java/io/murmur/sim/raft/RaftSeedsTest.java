package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.Verdicts;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a run must reach its situations and decide its histories, whatever its number of seeds.
final class RaftSeedsTest {

    private static final int FULL_COUNT = 100;
    private static final int SEEDS_PER_UNDECIDED = 50;
    private static final Map<String, Long> MINIMUMS = Map.of(RaftResult.MOVES, 10L);

    private static Seeds seeds(int count) {
        return new Seeds(0, count, FULL_COUNT, false);
    }

    /// Returns a run whose seeds have these totals.
    private static RaftSeeds runOf(Seeds seeds, int moves, int undecided) {
        Verdicts totals = new Verdicts();
        totals.add(RaftResult.MOVES, moves);
        totals.add(RaftWorkload.UNDECIDED, undecided);
        return new RaftSeeds(
                seeds,
                seed -> new RaftResult(seed, "", "", 0, List.of(), seed == seeds.first() ? totals : new Verdicts()),
                SEEDS_PER_UNDECIDED,
                MINIMUMS);
    }

    private static void assertFails(RaftSeeds run, String reason) {
        String message = assertThrows(AssertionError.class, run::check).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "20, 2", "99, 10", "100, 10", "150, 15"})
    void failsIfASituationIsMissedOrTooRare(int count, int minimum) {
        runOf(seeds(count), minimum, 0).check();
        assertFails(runOf(seeds(count), minimum - 1, 0), "below the minimum of " + minimum);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "20, 0", "50, 1", "100, 3", "200, 5"})
    void failsIfTooManySearchesAreUndecided(int count, int allowed) {
        runOf(seeds(count), count, allowed).check();
        assertFails(runOf(seeds(count), count, allowed + 1), "too many undecided searches");
    }

    @Test
    void replayFailsOnlyForAViolation() {
        Seeds replay = new Seeds(7, 1, FULL_COUNT, true);
        runOf(replay, 0, 1).check();

        RaftResult broken = new RaftResult(7, "", "", 0, List.of("a write was lost"), new Verdicts());
        assertFails(new RaftSeeds(replay, _ -> broken, SEEDS_PER_UNDECIDED, MINIMUMS), "a write was lost");
    }
}
