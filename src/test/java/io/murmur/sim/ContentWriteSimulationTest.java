package io.murmur.sim;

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
}
