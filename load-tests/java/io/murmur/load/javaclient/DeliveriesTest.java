package io.murmur.load.javaclient;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the checker of `load-tests/run client-faults queue`.
final class DeliveriesTest {

    private static Deliveries of(String... lines) {
        return Deliveries.of(List.of(1L, 2L), List.of(lines));
    }

    @Test
    void acceptsAJobThatIsDeliveredAgain() {
        Deliveries deliveries = of("0 1 1", "1 2 1", "0 1 2");

        assertEquals(new Deliveries(0, 0, 0, 1, 1), deliveries);
        assertTrue(deliveries.isCorrect());
    }

    @Test
    void rejectsALostJobAJobAddedTwiceAndASharedAttempt() {
        assertFalse(of("0 1 1").isCorrect());
        assertFalse(of("0 1 1", "1 2 1", "1 3 1").isCorrect());
        assertFalse(of("0 1 1", "1 2 1", "1 2 1").isCorrect());
    }
}
