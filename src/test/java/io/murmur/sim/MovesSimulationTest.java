package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.raft.RaftResult;
import io.murmur.sim.raft.RaftSeeds;
import io.murmur.sim.raft.RaftSimulation;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates an operator who moves replicas while stewards decide epochs, all under the same faults. Every guarantee
/// must hold, and every plan must finish. Each seed runs once with leaderless replication and once with a Raft group.
@Execution(ExecutionMode.CONCURRENT)
class MovesSimulationTest {

    /// The part of a run's result that both simulations report.
    private record Run(long traceHash, List<String> violations) {}

    /// The two simulations that this test runs.
    enum Kind {
        LEADERLESS,
        RAFT;

        private Run run(long seed, Safeguards safeguards) {
            if (this == LEADERLESS) {
                Simulation.Result result = Simulation.runWithMoves(seed, safeguards);
                return new Run(result.traceHash(), result.violations());
            }
            RaftResult result = RaftSimulation.runWithMoves(seed, safeguards);
            return new Run(result.traceHash(), result.violations());
        }
    }

    @Test
    void leaderlessKeepsGuaranteesWhileReplicasMove() {
        LeaderlessSeeds.WITH_MOVES.check();
    }

    @Test
    void raftKeepsGuaranteesWhileReplicasMove() {
        RaftSeeds.WITH_MOVES.check();
    }

    @Test
    void raftKeepsGuaranteesWhileReplicasMoveAndLeadersArePlaced() {
        RaftSeeds.WITH_PLACEMENTS.check();
    }

    /// The node is restored from a copy that was made between its handoff and its return.
    @Test
    void refillsOldCopyOfFormerReplica() {
        PinnedSeed.assertNeeds(
                Safeguard.CLEAR_CLOCK_AFTER_HANDOFF,
                7_000_351,
                (seed, safeguards) ->
                        Simulation.runWithPurgeBatches(seed, safeguards, true).violations());
    }

    @ParameterizedTest
    @EnumSource
    @Full
    void runsSeedTheSameWayTwice(Kind kind) {
        for (long seed = 0; seed < Tier.choose(1, 3); seed++) {
            assertEquals(kind.run(seed, Safeguards.ALL), kind.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    /// Each seed detects the missing safeguard. Some cases reproduce a bug of another system.
    @ParameterizedTest
    @CsvSource({
        "LEADERLESS, FILL_FROM_SCRATCH, 9, a node that returns to a partition trusts what it once knew",
        "LEADERLESS, ASK_BOTH_LISTS, 493, scylladb 5252: writes are weakened during a move",
        "LEADERLESS, FETCH_FROM_REPLICAS, 150, a clock is adopted from a node without rows",
        "LEADERLESS, FETCH_FROM_REPLICAS, 65, a clock is adopted from a node without rows",
        "RAFT, COMMIT_WHILE_MOVING, 63, scylladb 5251: the state of consensus is left behind"
    })
    @Full
    void detectsDisabledSafeguard(Kind kind, Safeguard off, long seed, String mistake) {
        assertAll(
                mistake,
                () -> PinnedSeed.assertNeeds(
                        off,
                        seed,
                        (tried, safeguards) ->
                                kind.run(tried, PinnedSeed.byClock(safeguards)).violations()));
    }
}
