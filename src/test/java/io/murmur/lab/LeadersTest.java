package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.lab.probe.Inspector.Leadership;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when the lab considers the placement settled, and which groups its transactions use.
final class LeadersTest {

    private static Leaders withSecondGroup(int leader, int preferred) {
        return new Leaders(List.of(new Leadership(1, 1), new Leadership(leader, preferred)));
    }

    @Test
    void isSettledOnlyWhenEveryGroupHasItsPreferredLeaderAtABestLocation() {
        assertTrue(withSecondGroup(1, 1).isSettledAt(List.of(1)));
        assertTrue(withSecondGroup(0, 0).isSettledAt(List.of(0, 1, 2)));
        assertFalse(withSecondGroup(0, 0).isSettledAt(List.of(1)), "the cluster has not chosen yet");
        assertFalse(withSecondGroup(0, 1).isSettledAt(List.of(0, 1, 2)), "a handover is due");
        assertFalse(withSecondGroup(-1, 1).isSettledAt(List.of(1)), "there is no leader");
    }

    @Test
    void countsTheGroupsOfEachLocation() throws Exception {
        Network usa = Network.requireProfile("usa");
        assertEquals(
                List.of(new LabResult.Leading("Ohio", 2)), withSecondGroup(1, 0).countIn(usa));
        assertEquals(
                List.of(new LabResult.Leading("Ohio", 1)),
                withSecondGroup(-1, 0).countIn(usa));
    }

    @Test
    void pairsAGroupWithAnotherOneAndPrefersAnotherLeader() {
        assertEquals(2, Testbed.partnerOf(0, List.of(1, 1, 0, 2)));
        assertEquals(0, Testbed.partnerOf(3, List.of(1, 1, 1, 1)));
    }
}
