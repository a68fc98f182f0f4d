package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the routing and the retries of the Java client under faults. `-Dmurmur.seeds=5000` runs more seeds, and
/// `-Dmurmur.seed=7` runs a single seed.
@Execution(ExecutionMode.CONCURRENT)
final class RoutingSimulationTest {

    private static final Seeds SEEDS = Seeds.of(8, 10);
    private static final int SEARCHED_SEEDS = 30;

    /// The kinds of retries and routes that the seeds must reach.
    private static final List<String> SITUATIONS = List.of(
            "continued ANSWERED",
            "continued UNKNOWN",
            "NOT_EXECUTED",
            "FAILED",
            "refused batch",
            "repeated batch",
            "continued batch ANSWERED",
            "refused behind an unknown outcome",
            "delayed",
            "discarded",
            "shortcut",
            "local read behind the leader",
            "replica behind the session",
            "superseded",
            "repeated with SEQ",
            "repeated without SEQ",
            "repeated leaderless");

    @Test
    void callsEndInTimeAndWritesTakeEffectAsReported() {
        Set<String> missing = new TreeSet<>(SITUATIONS);
        for (long seed : SEEDS.stream().toArray()) {
            var result = RoutingSimulation.run(seed, Sabotage.NONE);
            assertEquals(
                    List.of(),
                    result.violations().stream().limit(3).toList(),
                    "replay: mvn -q test -Dtest=RoutingSimulationTest -Dmurmur.seed=" + seed);
            missing.removeAll(result.situations());
        }
        assertTrue(missing.isEmpty() || SEEDS.isReplay(), "no seed reached " + missing);
    }

    @Full
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void detectsBrokenRule(Sabotage sabotage) {
        assertTrue(LongStream.range(0, SEARCHED_SEEDS)
                .anyMatch(seed -> RoutingSimulation.run(seed, sabotage).violations().stream()
                        .anyMatch(violation -> violation.contains(sabotage.violation))));
    }
}
