package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.raft.RaftResult;
import io.murmur.sim.raft.RaftSeeds;
import io.murmur.sim.raft.RaftSimulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @EnumSource
    void runsSeedTheSameWayTwice(Kind kind) {
        for (long seed = 0; seed < 3; seed++) {
            assertEquals(kind.run(seed, Safeguards.ALL), kind.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    /// Each of these seeds once found a bug:
    ///
    /// - 150, 194: a replica adopted the clock of a node that had handed off its rows.
    /// - 567: a node was removed from the cluster after an abort, while it still had to hand off its rows.
    /// - 1,805: the only replica that a joining node still needed was declared lost.
    /// - 4,636: a session read older data while the write that it had seen was only on the node that left.
    /// - 14,568: a restored node kept a purged value. It waited for more replicas than its partition had.
    /// - 21,136, 31,399: a gap stayed in the clocks, because only one replica knew that nothing was missing.
    /// - 32,941: a restored node waited for an announcement.
    /// - 37,319: an increment counted a later increment, because its key had expired.
    @ParameterizedTest
    @ValueSource(longs = {150, 194, 567, 1_805, 4_636, 14_568, 21_136, 31_399, 32_941, 37_319})
    void leaderlessKeepsGuaranteesInSeedsThatOnceFailed(long seed) {
        assertEquals(List.of(), Kind.LEADERLESS.run(seed, Safeguards.ALL).violations());
    }

    /// Each of these seeds once found a bug:
    ///
    /// - 6,740: a group grew from one replica to two. The new replica got no rows until a majority without it held
    ///   an entry.
    /// - 8,049: only the joining replica could win an election.
    /// - 10,338: a write was acknowledged when the entry of a new epoch was committed, before its own entry was.
    /// - 22,042: a replica accepted a page of rows that was older than its log.
    /// - 30,747: a node left with an epoch that no other node had learned.
    @ParameterizedTest
    @ValueSource(longs = {6_740, 8_049, 10_338, 22_042, 30_747})
    void raftKeepsGuaranteesInSeedsThatOnceFailed(long seed) {
        assertEquals(List.of(), Kind.RAFT.run(seed, Safeguards.ALL).violations());
    }

    /// Each seed is the first one that detects the missing safeguard. Some cases reproduce a bug of another system.
    @ParameterizedTest
    @CsvSource({
        "LEADERLESS, FILL_FROM_SCRATCH, 9, a node that returns to a partition trusts what it once knew",
        "LEADERLESS, ASK_BOTH_LISTS, 57, scylladb 5252: writes are weakened during a move",
        "LEADERLESS, FETCH_FROM_REPLICAS, 150, a clock is adopted from a node without rows",
        "RAFT, COMMIT_WHILE_MOVING, 63, scylladb 5251: the state of consensus is left behind"
    })
    void detectsDisabledSafeguard(Kind kind, Safeguard off, long seed, String mistake) {
        assertEquals(List.of(), kind.run(seed, Safeguards.ALL).violations());
        assertNotEquals(List.of(), kind.run(seed, Safeguards.without(off)).violations(), mistake);
    }
}
