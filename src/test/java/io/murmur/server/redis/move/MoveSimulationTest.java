package io.murmur.server.redis.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class MoveSimulationTest {

    @Test
    void keepsEveryWriteAcrossSwitchesCrashesAndAborts() {
        Seeds seeds = Seeds.of(10, 300);
        long switches = 0;
        long endedPauses = 0;
        for (long seed : seeds.stream().toArray()) {
            MoveSimulation run = new MoveSimulation(seed, Safeguards.ALL, Set.of()).run();
            assertEquals(Set.of(), run.violations, "replay with -Dmurmur.seed=" + seed);
            switches += run.switches();
            endedPauses += run.endedPauses;
        }
        assertTrue(switches >= seeds.minimum(50), switches + " switches");
        assertTrue(endedPauses >= seeds.minimum(10), endedPauses + " pauses without a switch");
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCH_IN_OWN_PAUSE", "MOVE_HOLDS_COMMANDS", "MOVE_REPORTS_LOST_NAMES"})
    void losesAWriteWithoutASafeguard(Safeguard safeguard) {
        assertLosesAWrite(Safeguards.without(safeguard), Set.of());
    }

    @ParameterizedTest
    @EnumSource
    void losesAWriteWithoutAStep(MoveSimulation.Step step) {
        assertLosesAWrite(Safeguards.ALL, Set.of(step));
    }

    private static void assertLosesAWrite(Safeguards safeguards, Set<MoveSimulation.Step> omitted) {
        Set<String> violations = Set.of();
        for (long seed = 0; seed < 100 && violations.isEmpty(); seed++) {
            violations = new MoveSimulation(seed, safeguards, omitted).run().violations;
        }
        assertTrue(violations.toString().contains("instead of"), violations.toString());
    }
}
