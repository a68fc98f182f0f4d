package io.murmur.server.redis.leaderless.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.leaderless.value.type.collection.ElementSum;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests how scores are parsed and stored.
class ScoreTest {

    private static double parse(String text) {
        return Reals.parse(text.getBytes(StandardCharsets.UTF_8), "no score");
    }

    @Test
    void readsNumbersAsRedisDoes() {
        Map<String, Double> numbers = new LinkedHashMap<>();
        numbers.put("1", 1.0);
        numbers.put("-3.25", -3.25);
        numbers.put("+7", 7.0);
        numbers.put(".5", 0.5);
        numbers.put("5.", 5.0);
        numbers.put("1e3", 1000.0);
        numbers.put("1E-3", 0.001);
        numbers.put("0e-999", 0.0);
        numbers.put("inf", Double.POSITIVE_INFINITY);
        numbers.put("+inf", Double.POSITIVE_INFINITY);
        numbers.put("-INF", Double.NEGATIVE_INFINITY);
        numbers.put("Infinity", Double.POSITIVE_INFINITY);
        numbers.forEach((text, number) -> assertEquals(number, parse(text), text));
    }

    @Test
    void refusesInvalidNumbers() {
        for (String text : List.of(
                "",
                " 1",
                "1 ",
                "one",
                "nan",
                "-nan",
                "1d",
                "1f",
                "1e",
                "--1",
                "1e999",
                "-1e999",
                "1e-999",
                "1_0",
                "(1",
                "NaN",
                "1e99999999999",
                "9".repeat(401))) {
            var fault = assertThrows(CommandError.class, () -> parse(text), text);
            assertEquals("no score", fault.getMessage());
        }
    }

    @Test
    void storesEqualScoresAsEqualBytes() {
        assertEquals(ElementSum.scoreOf(parse("0")), ElementSum.scoreOf(parse("-0.0")));
        assertEquals(Value.ofOwned(new byte[] {0x3F, (byte) 0xF0, 0, 0, 0, 0, 0, 0}), ElementSum.scoreOf(1));
    }
}
