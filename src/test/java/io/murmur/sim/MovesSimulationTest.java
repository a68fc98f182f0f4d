package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.core.machine.Safeguard;
import io.murmur.core.machine.Safeguards;
import io.murmur.sim.raft.RaftSimulation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every guarantee holds while an operator moves replicas and stewards decide epochs, all under the same faults, and
/// every plan ends. Each seed is run without a leader, and with a `raft` partition.
class MovesSimulationTest {

    private static final int SEEDS = Integer.getInteger("murmur.seeds", 60);
    private static final long FIRST_SEED = Long.getLong("murmur.from", 0);

    /// What both simulations tell of a run.
    private record Run(long traceHash, int moves, List<String> violations, String report) {}

    /// The simulations.
    enum Kind {
        LEADERLESS,
        RAFT;

        private Run run(long seed, Safeguards safeguards) {
            if (this == LEADERLESS) {
                Simulation.Result result = Simulation.runWithMoves(seed, safeguards);
                return new Run(result.traceHash(), result.moves(), result.violations(), result.report());
            }
            RaftSimulation.Result result = RaftSimulation.runWithMoves(seed, safeguards);
            return new Run(result.traceHash(), result.moves(), result.violations(), result.report());
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsItsPromisesWhileReplicasMove(Kind kind) {
        Long one = Long.getLong("murmur.seed");
        LongStream seeds = one == null ? LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS) : LongStream.of(one);
        long moves = seeds.parallel()
                .mapToObj(seed -> kind.run(seed, Safeguards.ALL))
                .mapToLong(run -> {
                    assertTrue(run.violations().isEmpty(), run::report);
                    return run.moves();
                })
                .sum();
        assertTrue(one != null || moves >= SEEDS / 2, "only " + moves + " replicas have moved");
    }

    @ParameterizedTest
    @EnumSource
    void runsSeedTheSameWayTwice(Kind kind) {
        for (long seed = 0; seed < 3; seed++) {
            assertEquals(kind.run(seed, Safeguards.ALL), kind.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    /// In the first two seeds a replica adopted the clock of a node that had handed over its rows. In the third, a node
    /// was taken out of the cluster after an abort, while it still had to hand over its rows.
    @ParameterizedTest
    @ValueSource(longs = {150, 194, 567})
    void keepsItsPromisesInSeedsThatOnceBrokeThem(long seed) {
        assertEquals(List.of(), Kind.LEADERLESS.run(seed, Safeguards.ALL).violations());
    }

    /// Each seed is the first that shows it.
    @ParameterizedTest
    @CsvSource({
        "LEADERLESS, FILL_FROM_SCRATCH, 9",
        "LEADERLESS, ASK_BOTH_LISTS, 57",
        "LEADERLESS, FETCH_FROM_REPLICAS, 13",
        "RAFT, ASK_BOTH_LISTS, 11",
        "RAFT, COMMIT_WHILE_MOVING, 31"
    })
    void noticesWhenSafeguardIsOff(Kind kind, Safeguard off, long seed) {
        assertEquals(List.of(), kind.run(seed, Safeguards.ALL).violations());
        assertNotEquals(List.of(), kind.run(seed, Safeguards.without(off)).violations());
    }
}
