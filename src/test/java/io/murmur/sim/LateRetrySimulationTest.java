package io.murmur.sim;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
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

    @Test
    void needsTheOperationIdsOfTheSources() {
        PinnedSeed.assertNeeds(
                Safeguard.COPY_OPERATIONS,
                189,
                (seed, safeguards) ->
                        Simulation.runWithLateRetries(seed, safeguards).violations());
    }
}
