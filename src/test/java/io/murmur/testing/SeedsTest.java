package io.murmur.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeedsTest {

    @ParameterizedTest
    @CsvSource({"100, 70, 70", "20, 70, 14", "150, 70, 105", "20, 1, 1", "1, 1, 1"})
    void scalesMinimumsButNeverToZero(int count, long ofHundredSeeds, long expected) {
        assertEquals(expected, new Seeds(0, count, 100, false).minimum(ofHundredSeeds));
    }

    @Test
    void refusesARunWithoutSeeds() {
        assertThrows(AssertionError.class, () -> new Seeds(0, 0, 100, false));
    }
}
