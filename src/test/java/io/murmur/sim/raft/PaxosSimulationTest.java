package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Paxos groups on real shards are linearizable under faults, moves and lost disks, and a healthy majority makes
/// progress.
@Execution(ExecutionMode.CONCURRENT)
final class PaxosSimulationTest {

    private static final int SEEDS_TO_NOTICE = 200;

    @Test
    void keepsGuaranteesUnderFaults() {
        RaftSeeds.WITH_PAXOS.check();
    }

    /// Shows that the checkers work. `PaxosSafeguardsTest` covers all safeguards.
    @Full
    @ParameterizedTest
    @EnumSource(
            names = {
                "READ_FROM_MAJORITY",
                "KEEP_PROMISE",
                "REMEMBER_RESULTS",
                "FENCE_AFTER_TIMEOUT",
                "EXCHANGE",
                "PAIR_HOLDS_SAME_STEP",
                "SAMPLE_PER_ATTEMPT"
            })
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithPaxos(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 1; seed < Tier.choose(2, 3); seed++) {
            assertEquals(
                    ShardSimulation.runWithPaxos(seed, Safeguards.ALL),
                    ShardSimulation.runWithPaxos(seed, Safeguards.ALL));
        }
    }
}
