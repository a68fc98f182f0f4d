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

/// Raft and Paxos groups count exactly and evict only what they may, under faults and moves. See [EvictionWorkload].
@Execution(ExecutionMode.CONCURRENT)
final class EvictionSimulationTest {
    private static final int SEEDS_TO_NOTICE = 30;

    private static final RaftSeeds SEEDS = new RaftSeeds(
            Seeds.of(2, 8),
            seed -> ShardSimulation.runWithEviction(seed, Safeguards.ALL),
            4,
            Map.of(
                    EvictionWorkload.EVICTED, 140L,
                    EvictionWorkload.KEPT, 390L,
                    EvictionWorkload.LISTS, 12L,
                    EvictionWorkload.RECOUNTS, 48L));

    private static final RaftSeeds PAXOS_SEEDS = new RaftSeeds(
            Seeds.of(2, 8),
            seed -> ShardSimulation.runWithPaxosEviction(seed, Safeguards.ALL),
            4,
            Map.of(EvictionWorkload.EVICTED, 250L, EvictionWorkload.KEPT, 1070L, EvictionWorkload.RECOUNTS, 48L));

    @Test
    void keepsGuaranteesInPaxos() {
        PAXOS_SEEDS.check();
    }

    @Full
    @Test
    void detectsEvictedLocksInPaxos() {
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .mapToObj(seed ->
                        ShardSimulation.runWithPaxosEviction(seed, Safeguards.without(Safeguard.EVICTION_SPARES_LOCKS)))
                .anyMatch(result -> !result.violations().isEmpty()));
    }

    @Test
    void keepsGuaranteesUnderFaults() {
        SEEDS.check();
    }

    /// The search begins at a seed that is known to detect the missing safeguard.
    @Full
    @ParameterizedTest
    @CsvSource({"EVICT_NEWEST_ROW_ONLY, 0", "EVICTION_SPARES_TRANSACTIONS, 0", "EVICTION_SPARES_LOCKS, 0"})
    void detectsDisabledSafeguard(Safeguard off, long first) {
        assertTrue(LongStream.range(first, first + SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithEviction(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
