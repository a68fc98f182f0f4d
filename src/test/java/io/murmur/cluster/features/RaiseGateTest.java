package io.murmur.cluster.features;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Now;
import org.junit.jupiter.api.Test;

class RaiseGateTest {

    private final RaiseGate gate = new RaiseGate(10_000);

    private boolean allows(boolean isPossible, int second) {
        return gate.allows(isPossible, new Now(second * 1_000_000_000L, 0));
    }

    @Test
    void opensWhenAllAreUpButNeverWithoutSupport() {
        assertFalse(allows(true, 0));
        gate.setAllUp(true);
        assertTrue(allows(true, 1));
        assertFalse(allows(false, 60));
    }

    @Test
    void timeLimitRestartsAfterARollback() {
        assertFalse(allows(true, 0));
        assertFalse(allows(false, 9));
        assertFalse(allows(true, 20));
        assertFalse(allows(true, 29));
        assertTrue(allows(true, 30));
    }
}
