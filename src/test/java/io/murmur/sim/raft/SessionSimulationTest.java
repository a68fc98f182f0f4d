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
import org.junit.jupiter.params.provider.CsvSource;

/// Local sessions never go back and see their writes, and stale reads keep their bound, under faults and moves and
/// beside transactions across groups.
@Execution(ExecutionMode.CONCURRENT)
final class SessionSimulationTest {
    private static final int SEEDS_TO_NOTICE = 100;

    private static final RaftSeeds SEEDS = new RaftSeeds(
            Seeds.of(3, 12),
            seed -> ShardSimulation.runWithSessions(seed, Safeguards.ALL),
            50,
            Map.of(
                    SessionWorkload.ACCESSES, 2_200L,
                    SessionWorkload.SESSION_READS, 450L,
                    SessionWorkload.BOUNDED_READS, 160L,
                    SessionWorkload.STALE_READS, 150L,
                    SessionWorkload.MOVED_SESSIONS, 480L));

    private static final RaftSeeds WITH_PATCHES = new RaftSeeds(
            Seeds.of(4, 12),
            seed -> ShardSimulation.runWithPatchedSessions(seed, Safeguards.ALL),
            50,
            Map.of(
                    PatchWorkload.APPLIED, 700L,
                    PatchWorkload.INTERRUPTED, 5L,
                    CommitCalls.ACROSS, 320L,
                    CommitLists.ELEMENTS, 120L,
                    SessionWorkload.ACCESSES, 2_200L,
                    SessionWorkload.SESSION_READS, 450L,
                    SessionWorkload.BOUNDED_READS, 110L));

    @Test
    void keepsGuaranteesUnderFaults() {
        SEEDS.check();
    }

    @Test
    void keepsGuaranteesWithPatches() {
        WITH_PATCHES.check();
    }

    @Full
    @ParameterizedTest
    @CsvSource({
        "LOCAL_READ_AWAITS_INDEX, 0",
        "LOCAL_READ_RAISES_INDEX, 0",
        "LOCAL_READ_FOLLOWS_EARLIER, 0",
        "WRITE_FOLLOWS_LOCAL_READS, 0",
        "UNKNOWN_INDEX_NEEDS_LEADER, 0",
        "LOCAL_READ_AVOIDS_PREPARED, 0",
        "STALE_READ_PROVES_AGE, 0"
    })
    void detectsDisabledSafeguard(Safeguard off, long first) {
        assertTrue(LongStream.range(first, first + SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithSessions(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
