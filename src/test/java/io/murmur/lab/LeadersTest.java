package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the lab counts leaders, and which groups its transactions use.
final class LeadersTest {

    @Test
    void countsTheGroupsOfEachLocation() throws Exception {
        assertEquals(
                List.of(new LabResult.Leading("Virginia", 1), new LabResult.Leading("Oregon", 2)),
                new Leaders(List.of(2, 0, 2)).countIn(Network.requireProfile("usa")));
    }

    @Test
    void pairsAGroupWithAnotherOneAndPrefersAnotherLeader() {
        assertEquals(2, Testbed.partnerOf(0, List.of(1, 1, 0, 2)));
        assertEquals(0, Testbed.partnerOf(3, List.of(1, 1, 1, 1)));
    }
}
