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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Reads that a local leader or follower executes as runs are linearizable, and keep the order of their connection,
/// under faults and moves.
@Execution(ExecutionMode.CONCURRENT)
final class ReadRunSimulationTest {
    private static final int SEEDS_TO_NOTICE = 20;

    private static final RaftSeeds SEEDS = new RaftSeeds(
            Seeds.of(2, 8),
            seed -> ShardSimulation.runWithReadRuns(seed, Safeguards.ALL),
            4,
            Map.of(ReadRunWorkload.ACCESSES, 6_000L, ReadRunWorkload.RUNS, 120L, ReadRunWorkload.COMBINED, 380L));

    @Test
    void keepsGuaranteesUnderFaults() {
        SEEDS.check();
    }

    @Full
    @ParameterizedTest
    @EnumSource(names = {"READ_RUN_FOLLOWS_EARLIER", "FOLLOWER_RUN_CHECKS_LOG", "READ_INDEX_COVERS_EARLY_REPLIES"})
    void detectsAMissingRule(Safeguard rule) {
        Safeguards safeguards = Safeguards.without(rule);
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithReadRuns(seed, safeguards)
                        .violations()
                        .isEmpty()));
    }
}
