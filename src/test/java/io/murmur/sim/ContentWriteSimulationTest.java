package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Simulates the writes of `COPY`, `RENAME` and `RESTORE` beside other changes of the same collections.
class ContentWriteSimulationTest {
    @Test
    void keepsGuaranteesUnderFaults() {
        LeaderlessSeeds.check(
                Seeds.of(8, 200),
                seed -> Simulation.runWithContentWrites(seed, Safeguards.ALL),
                Map.of("contentWrites", 400L, "ElementsMatchWrites.gone", 400L, "ElementsMatchWrites.present", 100L));
    }

    /// A write with an empty context runs on a replica that has missed a value with a later timestamp.
    @Test
    void keepsFieldThatWriteWithContextDoesNotKnow() {
        PinnedSeed.assertReaches("a field outlasts a later write with a context", 1_010_343_028L, seed -> {
            Simulation.Result result = Simulation.runWithContentWrites(seed, Safeguards.ALL);
            assertTrue(result.violations().isEmpty(), result::report);
            return result.verdicts().get("ElementsMatchWrites.concurrentByContext") > 0;
        });
    }
}
