package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.PinnedSeed;
import io.murmur.sim.SeedPool;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the replies of a Raft group fit one order of all commands, under any faults of nodes, disks and the
/// network. After the faults, every client must be served and all replicas must be equal.
@Execution(ExecutionMode.CONCURRENT)
class RaftSimulationTest {

    private static final int SEEDS_TO_NOTICE = 100;

    @Test
    void keepsGuaranteesUnderFaults() {
        RaftSeeds.WITHOUT_SHARD.check();
    }

    @Test
    void keepsGuaranteesWithPatches() {
        RaftSeeds.WITH_PATCHES.check();
    }

    @Full
    @Test
    void detectsPatchThatIsAppliedToWrongRows() {
        Safeguards off = Safeguards.without(Safeguard.WRONG_BASE_NEEDS_SNAPSHOT);
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed ->
                        !RaftSimulation.runWithPatches(seed, off).violations().isEmpty()));
    }

    /// Only about one run in a hundred needs this safeguard.
    @Test
    void detectsPatchThatIsAppliedBehindASnapshot() {
        PinnedSeed.assertNeeds(
                Safeguard.SKIP_PATCH_BEHIND_SNAPSHOT,
                392,
                (seed, safeguards) ->
                        RaftSimulation.runWithPatches(seed, safeguards).violations());
    }

    @Test
    @Full
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(2, 8); seed++) {
            RaftResult result = RaftSimulation.run(seed, Safeguards.ALL);
            assertEquals(result, RaftSimulation.run(seed, Safeguards.ALL), "seed " + seed);
            assertTrue(result.verdicts().get(RaftWorkload.LAST_READS) > 0, "seed " + seed);
        }
    }

    /// Switches off two safeguards, because within one term either of them is enough. `LateCommandsTest` shows why
    /// both are needed.
    @Full
    @Test
    void detectsResentCommandThatIsOvertaken() {
        Safeguards off = Safeguards.without(Safeguard.RUN_ONCE_PER_TERM, Safeguard.LOG_BEHIND_RESENT);
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .mapToObj(seed -> RaftSimulation.run(seed, off))
                .flatMap(result -> result.violations().stream())
                .anyMatch(violation -> violation.startsWith("one connection read")));
    }

    @Full
    @ParameterizedTest
    @EnumSource(
            value = Safeguard.class,
            names = {"REMEMBER_RESULTS", "KEEP_ORDER_OF_CONNECTION", "LOG_EARLIER_ANSWERS"})
    void detectsDisabledSafeguard(Safeguard off) {
        boolean isCaught = SeedPool.get(() -> LongStream.range(0, SEEDS_TO_NOTICE)
                .parallel()
                .anyMatch(seed -> !RaftSimulation.run(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
        assertTrue(isCaught, "nobody noticed in " + SEEDS_TO_NOTICE + " seeds that " + off + " was off");
    }
}
