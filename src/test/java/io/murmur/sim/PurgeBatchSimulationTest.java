package io.murmur.sim;

import io.murmur.machine.Safeguard;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shows that the simulation also needs the safeguards of purging when keys are purged in batches. [LeaderlessSeeds]
/// runs most of its seeds with batches.
class PurgeBatchSimulationTest {

    @ParameterizedTest
    @CsvSource({"PURGE_NEEDS_ALL, 119", "REFUSE_SEEN_BEFORE, 87"})
    void detectsDisabledSafeguard(Safeguard off, long seed) {
        PinnedSeed.assertNeeds(
                off,
                seed,
                (tried, safeguards) ->
                        Simulation.runWithPurgeBatches(tried, safeguards, false).violations());
    }
}
