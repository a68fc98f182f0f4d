package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Shows that the simulation also needs the safeguards of purging when keys are purged in batches. [LeaderlessSeeds]
/// runs most of its seeds with batches.
class PurgeBatchSimulationTest {

    private static final int SEEDS_MAX = 1_000;

    @ParameterizedTest
    @EnumSource(names = {"PURGE_NEEDS_ALL", "REFUSE_SEEN_BEFORE"})
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(LongStream.range(0, SEEDS_MAX)
                .anyMatch(seed -> !Simulation.runWithPurgeBatches(seed, Safeguards.without(off), false)
                        .violations()
                        .isEmpty()));
    }
}
