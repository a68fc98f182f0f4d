package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Simulates sloppy quorums with repeated outages, so that fallback nodes write keys that they have handed off.
@Execution(ExecutionMode.CONCURRENT)
class FallbackSimulationTest {

    /// The cases that the full tier's seeds must check.
    private static final Map<String, Long> MINIMUMS = Map.of("fallback.writers", 10L);

    @Test
    void keepsGuaranteesThroughRepeatedOutages() {
        LeaderlessSeeds.check(Seeds.of(5, 60), seed -> Simulation.runWithOutages(seed, Safeguards.ALL), MINIMUMS);
    }

    /// In 0.7, a command in this seed saw a write that was then refused.
    @Test
    void showsNoRefusedWrite() {
        Simulation.Result result = Simulation.runWithOutages(1_000_051, Safeguards.ALL);
        assertEquals(List.of(), result.violations(), result::report);
    }
}
