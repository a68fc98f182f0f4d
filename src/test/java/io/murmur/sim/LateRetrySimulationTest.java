package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Simulates clients with wrong clocks that retry late, while replicas are refilled or move.
class LateRetrySimulationTest {

    @Test
    void appliesRetriesOnce() {
        LeaderlessSeeds.check(
                Seeds.of(20, 1_000),
                seed -> Simulation.runWithLateRetries(seed, Safeguards.ALL),
                Map.of("lateRetries", 1_000L));
    }

    /// The reply to a retry arrives after the reply to a newer write of its session, and shows an older version.
    @Test
    void acceptsRetryThatOverlapsWithItsSession() {
        PinnedSeed.assertReaches("requests of a session overlap", 1_005_000_111, seed -> {
            Simulation.Result result = Simulation.runWithLateRetries(seed, Safeguards.ALL);
            assertEquals(List.of(), result.violations(), result::report);
            return result.verdicts().get("SessionsAreMonotonic.overlaps") > 0;
        });
    }

    /// A node whose own clock is behind is refilled while a member runs 0.7, and is then asked for an earlier id.
    @Test
    void estimatesOperationIdsByTheTimeOfTheCluster() {
        Simulation.Result result = Simulation.runWithLateRetries(7_289, Safeguards.ALL);
        assertEquals(List.of(), result.violations(), result::report);
    }

    /// A plan raises W to all replicas, and one that has missed an increment executes the next.
    @Test
    void readsEarlierWritesWhileAPlanRaisesTheQuorum() {
        Simulation.Result result = Simulation.runWithLateRetries(1_020_001_733L, Safeguards.ALL);
        assertEquals(List.of(), result.violations(), result::report);
    }

    /// One of three replicas is refilled while N grows to 4 with R = 2, and a client's clock is behind.
    @Test
    void needsNoClockForARefillWhileReplicasAreAdded() {
        Simulation.Result result = Simulation.runWithLateRetries(1_011_300_677, Safeguards.ALL);
        assertEquals(List.of(), result.violations(), result::report);
    }

    /// A run of writes shows a node that its data directory is an old copy.
    @Test
    void nodeStopsWhileItTakesARun() {
        Simulation.Result result = Simulation.runWithLateRetries(1_012_100_550, Safeguards.ALL);

        assertEquals(List.of(), result.violations(), result::report);
    }

    @Test
    void reportsTheTestAndSeedThatReplayTheRun() {
        long seed = 1;
        String report = Simulation.runWithLateRetries(seed, Safeguards.ALL).report();
        assertTrue(report.endsWith("-Dtest=LateRetrySimulationTest -Dmurmur.seed=" + seed), report);
    }

    @Test
    void needsTheOperationIdsOfTheSources() {
        PinnedSeed.assertNeeds(
                Safeguard.COPY_OPERATIONS,
                857,
                (seed, safeguards) ->
                        Simulation.runWithLateRetries(seed, safeguards).violations());
    }
}
