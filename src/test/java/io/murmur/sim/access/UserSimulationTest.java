package io.murmur.sim.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that after faults all nodes have the same users, and that no revocation is undone.
final class UserSimulationTest {

    private static final Seeds SEEDS = Seeds.of(40, 200);

    @Test
    void concurrentChangesSurviveAndRevocationsHold() {
        for (long seed : SEEDS.stream().toArray()) {
            assertEquals(List.of(), UserSimulation.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MERGE_USERS, went back",
        "REVOCATION_BEATS_GRANT, was undone",
        "REPEATED_RIGHT_IS_NO_GRANT, was undone",
        "USER_CHANGE_AWAITS_MAJORITY, no majority"
    })
    void detectsMissingSafeguard(Safeguard off, String expected) {
        assertTrue(LongStream.range(0, 40)
                .anyMatch(seed -> UserSimulation.run(seed, Safeguards.without(off)).stream()
                        .anyMatch(violation -> violation.contains(expected))));
    }
}
