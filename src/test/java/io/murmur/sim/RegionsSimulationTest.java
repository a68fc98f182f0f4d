package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.NodeId;
import io.murmur.sim.check.ReadsAskNearestReplicas;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Runs the leaderless [Simulation] over unequal links. During the faults, nodes may believe wrong link times. Every
/// guarantee must hold, and afterwards reads must ask the nearest replicas.
///
/// `-Dmurmur.seeds` and `-Dmurmur.from` choose another range, and `-Dmurmur.seed` replays one seed.
class RegionsSimulationTest {

    private static final int SEEDS = 100;

    @Test
    void keepsGuaranteesAndReadsFromNearestReplicas() {
        Long replayed = Long.getLong("murmur.seed");
        long first = replayed == null ? Long.getLong("murmur.from", 0) : replayed;
        int seeds = replayed == null ? Integer.getInteger("murmur.seeds", SEEDS) : 1;
        var judged = new Verdicts();
        SeedPool.run(() -> LongStream.range(first, first + seeds)
                .parallel()
                .mapToObj(Simulation::runAcrossRegions)
                .forEachOrdered(result -> {
                    assertTrue(result.violations().isEmpty(), result::report);
                    judged.addAll(result.verdicts());
                }));
        if (seeds >= SEEDS) {
            Map<String, Long> minimums = Map.of("ReadsAskNearestReplicas", 2L * seeds, "QuorumsAreServed", 2L * seeds);
            assertEquals(List.of(), judged.tooFew(minimums), () -> seeds + " seeds judged " + judged);
        }
    }

    @Test
    void runsSeedTheSameWayTwice() {
        assertEquals(
                Simulation.runAcrossRegions(1).traceHash(),
                Simulation.runAcrossRegions(1).traceHash());
    }

    @Test
    void checkerRejectsFarAndHedgedReads() {
        assertTrue(isAccepted(11_000L));
        assertTrue(isAccepted(12_000L));
        assertFalse(isAccepted(73_000L));
        assertFalse(isAccepted(11_000L, 12_000L));
    }

    private static boolean isAccepted(Long... askedMicros) {
        History history = new History(new Partitions(1));
        history.note(new Fact.Asked(new NodeId(1), 1, List.of(askedMicros), List.of(73_000L, 12_000L, 11_000L)));
        new ReadsAskNearestReplicas().check(history);
        return history.violations().isEmpty();
    }
}
