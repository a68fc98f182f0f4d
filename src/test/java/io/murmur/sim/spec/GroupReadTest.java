package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupReadTest {
    @Test
    void acceptsHiddenOrLowFieldsThatLackTheirSums() {
        assertTrue(isWhole("2 2 2"));
        assertTrue(isWhole("2 2 nil", "c"));
        assertTrue(isWhole("2 0 0", "b", "c"));
    }

    @Test
    void rejectsFieldThatIsTooHighOrShouldBeAbsent() {
        assertFalse(isWhole("2 2 3", "c"));
        assertFalse(isWhole("nil nil 0", "c"));
    }

    @Test
    void rejectsDifferenceThatNoLackingSumExplains() {
        assertFalse(isWhole("2 2 0"));
        assertFalse(isWhole("2 0 0", "c"));
        assertFalse(isWhole("2 1 0", "b", "c"));
    }

    private static boolean isWhole(String reply, String... lacking) {
        return new GroupRead(List.of("a", "b", "c"), reply).isWholeExcept(Set.of(lacking));
    }
}
