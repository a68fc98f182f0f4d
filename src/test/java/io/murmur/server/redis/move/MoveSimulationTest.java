package io.murmur.server.redis.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MoveSimulationTest {

    @Test
    void keepsEveryWriteAcrossSwitchesCrashesAndAborts() {
        Seeds seeds = Seeds.of(10, 300);
        long switches = 0;
        long endedPauses = 0;
        for (long seed : seeds.stream().toArray()) {
            MoveSimulation run = new MoveSimulation(seed, Safeguards.ALL).run();
            assertEquals(Set.of(), run.violations, "replay with -Dmurmur.seed=" + seed);
            switches += run.switches();
            endedPauses += run.endedPauses;
        }
        assertTrue(switches >= seeds.minimum(50), switches + " switches");
        assertTrue(endedPauses >= seeds.minimum(10), endedPauses + " pauses without a switch");
    }

    @Test
    void losesAWriteIfALateOrderSwitchesInAnotherPause() {
        Set<String> violations = Set.of();
        for (long seed = 0; seed < 100 && violations.isEmpty(); seed++) {
            violations = new MoveSimulation(seed, Safeguards.without(Safeguard.SWITCH_IN_OWN_PAUSE)).run().violations;
        }
        assertTrue(violations.toString().contains("instead of"), violations.toString());
    }
}
