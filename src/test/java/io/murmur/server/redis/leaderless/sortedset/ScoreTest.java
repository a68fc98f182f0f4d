package io.murmur.server.redis.leaderless.sortedset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests how scores are parsed, stored and ordered.
class ScoreTest {

    private static double parse(String text) {
        return Reals.parse(text.getBytes(StandardCharsets.UTF_8), "no score");
    }

    private static Sibling member(Value value) {
        Dot dot = new Dot(new ActorId(new NodeId(1), 1), 1);
        Element element = new Element(KeyType.SORTED_SET, Value.of("m"));
        return new Sibling(dot, 0, new OperationId(1, 1), value, null, element);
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
        assertEquals(Score.encode(parse("0")), Score.encode(parse("-0.0")));
        assertEquals(Value.ofOwned(new byte[] {0x3F, (byte) 0xF0, 0, 0, 0, 0, 0, 0}), Score.encode(1));
        for (double score : new double[] {0, 1, -1, 0.1, 1e300, Double.MIN_VALUE, Double.NEGATIVE_INFINITY}) {
            assertEquals(score, Score.decode(member(Score.encode(score))));
        }
    }

    @Test
    void rejectsStoredValueThatIsNotAScore() {
        assertThrows(MalformedBytes.class, () -> Score.decode(member(Value.of("short"))));
    }

    @Test
    void ordersByScoreThenByMember() {
        List<ScoredMember> ordered = List.of(
                new ScoredMember(Value.of("z"), Double.NEGATIVE_INFINITY),
                new ScoredMember(Value.of("a"), 0),
                new ScoredMember(Value.of("b"), 0),
                new ScoredMember(Value.of("A"), 0.5));
        assertEquals(ordered, ordered.reversed().stream().sorted().toList());
    }
}
