package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CombinedWriteTest {

    private static final Key KEY = Key.of("key");

    private static ClientOperation.Put put(KeyType type, String... names) {
        List<PutElements.Entry> entries = Stream.of(names)
                .map(name -> new PutElements.Entry(Value.of(name), Value.of("value")))
                .toList();
        return new ClientOperation.Put(
                KEY, new PutElements(type, entries), null, new OperationId(7, 1), AttemptCount.ONLY, 0);
    }

    @Test
    void givesEachWriteTheNumberOfItsOwnNewElements() {
        CombinedWrite combined = new CombinedWrite();
        assertTrue(combined.add(put(KeyType.HASH, "d", "a")));
        assertTrue(combined.add(put(KeyType.HASH, "c")));
        assertTrue(combined.add(put(KeyType.HASH, "b", "e", "f")));

        long number =
                ((PutElements) combined.operation().mutation()).replyNumber(List.of(Value.of("c"), Value.of("e")));

        assertEquals(
                List.of(
                        new Outcome.Written(CausalPast.EMPTY, false, 2),
                        new Outcome.Written(CausalPast.EMPTY, true, 0),
                        new Outcome.Written(CausalPast.EMPTY, true, 2)),
                combined.split(new Outcome.Written(CausalPast.EMPTY, false, number)));
        assertNotEquals(new OperationId(7, 1), combined.operation().operation());
    }

    @Test
    void refusesAnotherTypeARepeatedElementAndMoreElementsThanTheReplyHasBits() {
        CombinedWrite combined = new CombinedWrite();
        assertTrue(combined.add(put(KeyType.HASH, "a")));

        assertFalse(combined.add(put(KeyType.SORTED_SET, "b")));
        assertFalse(combined.add(put(KeyType.HASH, "b", "a")));
        assertEquals(
                62,
                IntStream.range(0, 100)
                        .filter(number -> combined.add(put(KeyType.HASH, "n" + number)))
                        .count());
    }

    @Test
    void retriesTheWritesAloneOnlyIfTogetherTheyExceedALimit() {
        CombinedWrite combined = new CombinedWrite();
        assertTrue(combined.add(put(KeyType.HASH, "a")) && combined.add(put(KeyType.HASH, "b")));
        Outcome unknown = new Outcome.Failed(Failure.UNKNOWN);

        assertEquals(List.of(unknown, unknown), combined.split(unknown));
        assertEquals(List.of(), combined.split(new Outcome.Failed(Failure.TOO_MANY_ELEMENTS)));
    }
}
