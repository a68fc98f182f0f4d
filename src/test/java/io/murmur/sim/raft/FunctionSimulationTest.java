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
import org.junit.jupiter.params.provider.CsvSource;

/// A call sees every acknowledged change of its function under faults: in one Raft group, across groups and with Paxos.
@Execution(ExecutionMode.CONCURRENT)
final class FunctionSimulationTest {

    private static final int SEEDS_TO_NOTICE = 20;

    @Test
    void keepsGuaranteesUnderFaults() {
        RaftSeeds.WITH_FUNCTIONS.check();
    }

    /// Even seeds have transactions across groups, and odd seeds have Paxos.
    @Full
    @ParameterizedTest
    @CsvSource({"CALL_NEEDS_LATEST_FUNCTIONS, 0", "PROPOSER_READS_FUNCTIONS_VERSION, 1"})
    void detectsDisabledSafeguard(Safeguard off, long firstSeed) {
        assertTrue(LongStream.iterate(firstSeed, seed -> seed + 2)
                .limit(SEEDS_TO_NOTICE)
                .anyMatch(seed -> ShardSimulation.runWithFunctions(seed, Safeguards.without(off)).violations().stream()
                        .anyMatch(violation -> violation.contains("was loaded"))));
    }
}
