package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguards;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Paxos groups on real shards are linearizable under faults, moves and lost disks, and a healthy majority makes
/// progress.
@Execution(ExecutionMode.CONCURRENT)
final class PaxosSimulationTest {

    @Test
    void keepsItsPromisesUnderFaults() {
        RaftSeeds.WITH_PAXOS.check();
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 1; seed < 3; seed++) {
            assertEquals(
                    ShardSimulation.runWithPaxos(seed, Safeguards.ALL),
                    ShardSimulation.runWithPaxos(seed, Safeguards.ALL));
        }
    }
}
