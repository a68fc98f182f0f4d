package io.murmur.sim.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.SeedPool;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import io.murmur.testing.Tier;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Simulates gossip under faults. Even during faults, a node may replace another node's report only by a newer report
/// that the other node made. Some rounds after the faults, every node must know the condition of every other node.
@Execution(ExecutionMode.CONCURRENT)
class GossipSimulationTest {

    private static final Seeds SEEDS = Seeds.of(40, 200);

    @Test
    void allNodesKnowCurrentConditionsAfterFaults() {
        var broken = SeedPool.get(() -> SEEDS.stream()
                .parallel()
                .mapToObj(seed -> GossipSimulation.run(seed, Safeguards.ALL))
                .filter(result -> !result.violations().isEmpty())
                .findFirst());
        broken.ifPresent(result -> fail(result.report()));
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(4, 20); seed++) {
            assertEquals(
                    GossipSimulation.run(seed, Safeguards.ALL),
                    GossipSimulation.run(seed, Safeguards.ALL),
                    "seed " + seed);
        }
    }

    @Full
    @Test
    void detectsOlderReportsWithoutVersionCheck() {
        assertNoticed(Safeguard.NEWEST_REPORT_WINS, "went back");
    }

    @Full
    @Test
    void detectsIgnoredReportsOfRestartedNode() {
        assertNoticed(Safeguard.SUPERSEDE_OWN_OLD_REPORTS, "though it was said");
    }

    private static void assertNoticed(Safeguard off, String how) {
        List<String> violations = LongStream.range(0, 20)
                .boxed()
                .flatMap(seed -> GossipSimulation.run(seed, Safeguards.without(off)).violations().stream())
                .toList();
        assertTrue(violations.stream().anyMatch(violation -> violation.contains(how)), () -> off + ": " + violations);
    }
}
