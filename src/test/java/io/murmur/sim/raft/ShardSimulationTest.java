package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.PinnedSeed;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that real shards keep the guarantees of Raft groups under faults, and that a healthy majority makes
/// progress.
@Execution(ExecutionMode.CONCURRENT)
final class ShardSimulationTest {

    private static final int SEEDS_TO_NOTICE = 30;

    @Test
    void keepsGuaranteesUnderFaults() {
        RaftSeeds.ON_SHARDS.check();
    }

    @Test
    void keepsGuaranteesWithLongCommands() {
        RaftSeeds.WITH_LONG_COMMANDS.check();
    }

    @Test
    void keepsGuaranteesWithPatches() {
        RaftSeeds.WITH_PATCHES_ON_SHARDS.check();
    }

    /// Only about one run in thirty gets there.
    @Test
    void keepsGuaranteesWhenASnapshotOvertakesPatches() {
        PinnedSeed.assertReaches("a snapshot overtakes a patch", 10, seed -> {
            RaftResult result = ShardSimulation.runWithPatches(seed, Safeguards.ALL);
            assertEquals(List.of(), result.violations(), result::report);
            return result.verdicts().get(PatchWorkload.SKIPPED) > 0;
        });
    }

    @Test
    void keepsGuaranteesWithBulkLoads() {
        RaftSeeds.WITH_BULK_LOADS.check();
    }

    @Test
    void keepsGuaranteesWhileCompactionsLag() {
        RaftSeeds.WITH_LAGGING_COMPACTIONS.check();
    }

    @Test
    void writesSlowDownWhileCompactionsLag() {
        long paced = ShardSimulation.runWithLaggingCompactions(1, Safeguards.ALL)
                .verdicts()
                .get(PatchWorkload.WRITES);
        long free = ShardSimulation.runWithPatches(1, Safeguards.ALL).verdicts().get(PatchWorkload.WRITES);

        assertTrue(paced > 0 && 2 * paced < free, paced + " and " + free);
    }

    @Test
    @Full
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(1, 3); seed++) {
            assertEquals(ShardSimulation.run(seed, Safeguards.ALL), ShardSimulation.run(seed, Safeguards.ALL));
        }
    }

    @Full
    @ParameterizedTest
    @EnumSource(names = {"APPEND_IS_SYNCED", "REMEMBER_RESULTS", "RELEASE_AFTER_FLUSH", "CHECKPOINT_AFTER_SYNC"})
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.run(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
