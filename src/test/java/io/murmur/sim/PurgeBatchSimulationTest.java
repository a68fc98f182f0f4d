package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shows that the simulation also needs the safeguards of purging when keys are purged in batches. [LeaderlessSeeds]
/// runs most of its seeds with batches.
class PurgeBatchSimulationTest {

    private static final int SEEDS_MAX = 1_000;

    /// The known seed is tried first, which saves time as long as it still detects the fault.
    @ParameterizedTest
    @CsvSource({"PURGE_NEEDS_ALL, 49", "REFUSE_SEEN_BEFORE, 87"})
    void detectsDisabledSafeguard(Safeguard off, long knownSeed) {
        assertTrue(LongStream.concat(LongStream.of(knownSeed), LongStream.range(0, SEEDS_MAX))
                .anyMatch(seed -> !Simulation.runWithPurgeBatches(seed, Safeguards.without(off), false)
                        .violations()
                        .isEmpty()));
    }
}
