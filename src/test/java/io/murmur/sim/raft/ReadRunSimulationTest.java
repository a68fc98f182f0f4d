package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Pipelines of reads that a local leader executes as runs are linearizable, and keep the order of their connection,
/// under faults and moves.
@Execution(ExecutionMode.CONCURRENT)
final class ReadRunSimulationTest {
    private static final int SEEDS_TO_NOTICE = 20;

    private static final RaftSeeds SEEDS = new RaftSeeds(
            Seeds.of(2, 8),
            seed -> ShardSimulation.runWithReadRuns(seed, Safeguards.ALL),
            4,
            Map.of(ReadRunWorkload.ACCESSES, 6_000L, ReadRunWorkload.RUNS, 120L));

    @Test
    void keepsGuaranteesUnderFaults() {
        SEEDS.check();
    }

    @Full
    @Test
    void detectsARunThatOvertakesAWrite() {
        Safeguards safeguards = Safeguards.without(Safeguard.READ_RUN_FOLLOWS_EARLIER);
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithReadRuns(seed, safeguards)
                        .violations()
                        .isEmpty()));
    }
}
