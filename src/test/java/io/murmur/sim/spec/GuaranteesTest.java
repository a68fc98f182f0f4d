package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Gives the specifications of G11 to G13 histories that they must reject.
class GuaranteesTest {
    private static final List<Command> INCREMENT = List.of(new Command(Verb.INCRBY, List.of(), 1, 0));

    @Test
    void rejectsCounterThatLosesItsTime() {
        var key = new SequentialKey(text(5, 100));
        assertNull(key.write(INCREMENT, 10, 20, List.of("6")::equals));
        assertNull(key.read(30, 40, text(6, 100)));
        assertKind("expires late", key.read(50, 60, text(6, View.NEVER)));
    }

    @Test
    void rejectsIncrementOfExpiredValue() {
        assertKind(
                "wrong reply to INCRBY",
                new SequentialKey(text(5, 100)).write(INCREMENT, 100, 110, List.of("6")::equals));
    }

    @Test
    void holdsCommandThatSpansExpiryToItsReply() {
        var key = new SequentialKey(text(5, 100));
        assertNull(key.write(INCREMENT, 90, 110, List.of("1")::equals));
        assertKind("key is missing", key.read(120, 130, View.ABSENT));
    }

    @Test
    void rejectsKeyThatDoesNotEndAtItsTime() {
        var promise = new TruthfulExpiry(text(5, 100));
        assertNull(promise.read(90, 110, View.ABSENT, false));
        assertKind("key outlives its TTL", promise.read(100, 110, text(1, View.NEVER), false));
        assertKind("key ends before its TTL", promise.read(80, 90, View.ABSENT, false));
        assertKind("TTL changes", promise.read(80, 90, text(5, 200), false));
    }

    @Test
    void rejectsIncrementThatIsLostOrCountsTwice() {
        var counts = new ConservedCounts();
        counts.acknowledge(1);
        counts.noteUnknown(4);
        assertKind("increment is lost", counts.check());
        counts.add(text(1, View.NEVER));
        assertNull(counts.check());
        counts.add(text(4, View.NEVER));
        assertNull(counts.check());
        counts.add(text(4, View.NEVER));
        assertKind("increment counts too often", counts.check());
    }

    @Test
    void rejectsRefusedIncrementThatCounts() {
        var counts = new ConservedCounts();
        counts.noteUnknownDrain();
        counts.add(text(16, View.NEVER));
        assertKind("increment counts too often", counts.check());
    }

    private static void assertKind(String kind, @Nullable Mismatch mismatch) {
        assertEquals(kind, mismatch == null ? "accepted" : mismatch.kind());
    }

    private static View text(long value, long expiresAt) {
        return new View("string", new TreeMap<>(Map.of("", Long.toString(value))), expiresAt, new TreeMap<>());
    }
}
