package io.murmur.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the parsers for integers and scores with those of the JDK.
final class NumberArgumentsTest {

    private static double score(String text) {
        return Reals.parse(Request.of(text).bytesAt(0), "not a float");
    }

    @Test
    void acceptsExactlyTheIntegersOf64Bits() {
        for (int bit = 0; bit < 70; bit++) {
            for (int distance = -11; distance <= 11; distance++) {
                BigInteger number = BigInteger.ONE.shiftLeft(bit).add(BigInteger.valueOf(distance));
                assertParses(number);
                assertParses(number.negate());
            }
        }
    }

    private static void assertParses(BigInteger number) {
        Request request = Request.of(number.toString());
        if (number.bitLength() < Long.SIZE) {
            assertEquals(number.longValue(), request.number(0));
        } else {
            assertThrows(CommandError.class, () -> request.number(0), number::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "+1", "01", "00", "-0", "-01", "--1", " 1", "1 ", "1.0", "1/", "1:", "\u0661"})
    void rejectsOtherFormsOfIntegers(String text) {
        assertThrows(CommandError.class, () -> Request.of(text).number(0));
    }

    @Test
    void roundsDecimalScoresCorrectly() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(18), 0, 10).forEach(text::append);
            text.insert(random.nextInt(text.length() + 1), random.nextBoolean() ? "." : "");
            text.insert(0, random.nextBoolean() ? "-" : "");
            assertEquals(Double.parseDouble(text.toString()) + 0.0, score(text.toString()), text::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", ".", "-.", "1..", "1.2.3", "--1", "1-", " 1", "1d", "nan"})
    void rejectsOtherFormsOfScores(String text) {
        assertThrows(CommandError.class, () -> score(text));
    }
}
