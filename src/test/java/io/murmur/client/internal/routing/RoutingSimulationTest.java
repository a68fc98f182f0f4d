package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the routing and the retries of the Java client under faults. `-Dmurmur.seeds=5000` runs more seeds, and
/// `-Dmurmur.seed=7` runs a single seed.
final class RoutingSimulationTest {

    private static final int SEEDS = Integer.getInteger("murmur.seeds", 10);
    private static final int SEARCHED_SEEDS = 30;

    @Test
    void callsEndInTimeAndWritesTakeEffectAsReported() {
        Long one = Long.getLong("murmur.seed");
        (one == null ? LongStream.range(0, SEEDS) : LongStream.of(one))
                .forEach(seed -> assertEquals(
                        List.of(),
                        RoutingSimulation.run(seed, Sabotage.NONE).violations().stream()
                                .limit(3)
                                .toList(),
                        "replay: mvn -q test -Dtest=RoutingSimulationTest -Dmurmur.seed=" + seed));
    }

    @Test
    void coversEveryKindOfRetryAndRoute() {
        Set<String> missing = new TreeSet<>(List.of(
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
                "repeated leaderless"));
        for (long seed = 0; seed < SEARCHED_SEEDS && !missing.isEmpty(); seed++) {
            missing.removeAll(RoutingSimulation.run(seed, Sabotage.NONE).situations());
        }
        assertEquals(Set.of(), missing);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void detectsBrokenRule(Sabotage sabotage) {
        assertTrue(LongStream.range(0, SEARCHED_SEEDS)
                .anyMatch(seed -> RoutingSimulation.run(seed, sabotage).violations().stream()
                        .anyMatch(violation -> violation.contains(sabotage.violation))));
    }
}
