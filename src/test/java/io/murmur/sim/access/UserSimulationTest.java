package io.murmur.sim.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Checks that after faults all nodes have the same users, with the newest change of each.
final class UserSimulationTest {

    private static final Seeds SEEDS = Seeds.of(40, 200);

    @Test
    void allNodesHaveNewestChangesAfterFaults() {
        for (long seed : SEEDS.stream().toArray()) {
            assertEquals(List.of(), UserSimulation.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    @Test
    void detectsUsersThatAreCopiedWithoutMerging() {
        List<String> violations = LongStream.range(0, 10)
                .boxed()
                .flatMap(seed -> UserSimulation.run(seed, Safeguards.without(Safeguard.MERGE_USERS)).stream())
                .toList();
        assertTrue(violations.stream().anyMatch(violation -> violation.contains("went back")), violations::toString);
    }
}
