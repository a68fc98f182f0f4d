package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.machine.Safeguard;
import java.util.List;
import org.junit.jupiter.api.Test;

class PinnedSeedTest {

    @Test
    void namesAReplacementForASeedThatHasShifted() {
        var failure = assertThrows(
                AssertionError.class, () -> PinnedSeed.assertReaches("a node crashes", 3, seed -> seed > 6));
        assertEquals("Seed 3 no longer shows that a node crashes. Pin seed 7 instead.", failure.getMessage());
    }

    @Test
    void rejectsARunThatDoesNotDependOnItsSafeguard() {
        for (List<String> violations : List.of(List.<String>of(), List.of("a write is lost"))) {
            assertThrows(
                    AssertionError.class, () -> PinnedSeed.assertNeeds(Safeguard.EXCHANGE, 3, (_, _) -> violations));
        }
    }
}
