package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlanRefused;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyMovePlansTest {

    @Test
    void refusesAMoveWhileAMemberRunsAnOlderRelease() {
        var refused = assertThrows(
                PlanRefused.class,
                () -> KeyMovePlans.proposalOf(List.of("begin"), feature -> feature != Feature.KEY_MOVES));
        assertTrue(String.valueOf(refused.getMessage()).contains("upgrade all of them first"), refused.getMessage());
    }
}
