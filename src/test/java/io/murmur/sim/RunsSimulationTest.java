package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

/// Checks the rules of runs. Half of the seeds of the other leaderless simulations also use them.
@Execution(ExecutionMode.CONCURRENT)
class RunsSimulationTest {

    @Test
    void keepsGuaranteesUnderFaults() {
        LeaderlessSeeds.check(
                Seeds.of(20, 400),
                seed -> Simulation.run(seed < World.RUN_SEEDS ? World.RUN_SEEDS + seed : seed, Safeguards.ALL),
                Map.of("runs.ofOneKey", 10_000L, "runs.ofSeveralKeys", 100L));
    }

    @ParameterizedTest
    @EnumSource(names = {"LEAVE_RUN_ON_DIFFERENCE", "ANSWER_AFTER_W", "ANSWER_AFTER_SYNC"})
    @Full
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(LongStream.range(World.RUN_SEEDS, World.RUN_SEEDS + 200)
                .anyMatch(seed -> !Simulation.run(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }

    /// Only about one run in a thousand needs this safeguard.
    @Test
    @Full
    void detectsEventOfRunThatIsNotAdopted() {
        PinnedSeed.assertNeeds(
                Safeguard.ADOPT_EVENT_OF_RUN,
                1_195,
                (tried, safeguards) ->
                        Simulation.run(World.RUN_SEEDS + tried, safeguards).violations());
    }

    /// The power fails right after a rebuild has dropped a purged key, in a namespace that does not sync.
    @Test
    void detectsRebuildThatEndsWithoutSync() {
        PinnedSeed.assertNeeds(
                Safeguard.SYNC_BEFORE_REBUILD_ENDS,
                300_010_398,
                (tried, safeguards) ->
                        Simulation.run(World.RUN_SEEDS + tried, safeguards).violations());
    }

    @Test
    void runsSeedTheSameWayTwice() {
        assertEquals(Simulation.run(World.RUN_SEEDS, Safeguards.ALL), Simulation.run(World.RUN_SEEDS, Safeguards.ALL));
    }
}
