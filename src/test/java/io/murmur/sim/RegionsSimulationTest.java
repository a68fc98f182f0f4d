package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.NodeId;
import io.murmur.sim.check.ReadsAskNearestReplicas;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs the leaderless [Simulation] over unequal links. During the faults, nodes may believe wrong link times. Every
/// guarantee must hold, and afterwards reads must ask the nearest replicas.
///
/// `-Dmurmur.seeds` and `-Dmurmur.from` choose another range, and `-Dmurmur.seed` replays one seed.
@Execution(ExecutionMode.CONCURRENT)
class RegionsSimulationTest {

    /// The cases that the full tier's seeds must check.
    private static final Map<String, Long> MINIMUMS = Map.of("ReadsAskNearestReplicas", 200L, "QuorumsAreServed", 200L);

    @Test
    void keepsGuaranteesAndReadsFromNearestReplicas() {
        LeaderlessSeeds.check(Seeds.of(20, 100), Simulation::runAcrossRegions, MINIMUMS);
    }

    /// A write keeps an expired value, which the other replicas purge before that write reaches them.
    @Test
    void writeThatCrossesAPurgeIsAcknowledged() {
        Simulation.Result result = Simulation.runAcrossRegions(12_830_184);

        assertEquals(List.of(), result.violations(), result::report);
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
