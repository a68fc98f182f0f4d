package io.murmur.sim.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.gossip.SpreadPlan.Upset;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A new report reaches all nodes in about log2(nodes) rounds and takes few bytes. The test runs a few seeds of
/// each kind.
@Execution(ExecutionMode.CONCURRENT)
class SpreadTest {

    private static final Seeds SEEDS = Seeds.of(3, 3);

    private static double meanRounds(SpreadPlan plan) {
        return SEEDS.stream()
                .mapToDouble(seed -> Spread.run(plan, seed).rounds())
                .average()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"10, NONE", "100, NONE", "100, CUT", "100, PAUSE"})
    void reachesAllNodesWithinLogarithmicRounds(int nodes, Upset upset) {
        SpreadPlan plan = new SpreadPlan(nodes, 1, 10, upset);
        double rounds = meanRounds(plan);
        assertTrue(rounds <= plan.doublings(), () -> plan + ": " + rounds + " rounds");
    }

    @Full
    @ParameterizedTest
    @CsvSource({"NONE", "CUT", "PAUSE"})
    void reachesThousandNodesWithinLogarithmicRounds(Upset upset) {
        reachesAllNodesWithinLogarithmicRounds(1_000, upset);
    }

    @Full
    @Test
    void reachesTenThousandNodesInSevenRoundsWithFanoutThree() {
        SpreadPlan plan = new SpreadPlan(10_000, 3, 10, Upset.NONE);
        Spread.Result result = Spread.run(plan, 1);
        assertTrue(result.rounds() <= 7, () -> plan + ": " + result);
    }

    @Test
    void idleTrafficPerNodeDoesNotGrowWithCluster() {
        double ten = Spread.run(new SpreadPlan(10, 1, 0, Upset.NONE), 1).idleBytes();
        double thousand = Spread.run(new SpreadPlan(1_000, 1, 0, Upset.NONE), 1).idleBytes();
        assertEquals(ten, thousand, 0.1);
        assertTrue(ten < 40, () -> ten + " bytes");
    }

    @Test
    void pausedNodesCatchUpWithinLogarithmicRounds() {
        SpreadPlan plan = new SpreadPlan(1_000, 1, 0, Upset.PAUSE);
        Spread.Result result = Spread.run(plan, 1);
        assertTrue(result.lateRounds() > 0 && result.lateRounds() <= plan.doublings(), () -> plan + ": " + result);
    }

    @Test
    void runsSeedTheSameWayTwice() {
        SpreadPlan plan = new SpreadPlan(100, 1, 10, Upset.CUT);
        assertEquals(Spread.run(plan, 5), Spread.run(plan, 5));
    }
}
