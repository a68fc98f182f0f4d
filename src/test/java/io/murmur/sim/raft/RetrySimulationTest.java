package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A sequenced operation takes effect exactly once under faults: in one Raft group, across groups and with Paxos.
@Execution(ExecutionMode.CONCURRENT)
final class RetrySimulationTest {

    private static final int SEEDS_TO_NOTICE = 20;

    @Test
    void keepsGuaranteesUnderFaults() {
        RaftSeeds.WITH_RETRIES.check();
    }

    @Full
    @ParameterizedTest
    @EnumSource(names = {"REFUSE_SUPERSEDED", "REMEMBER_WITHOUT_EFFECT"})
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithRetries(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
