package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.fake.FakeNode;
import io.murmur.load.faults.KeyCheck.Verdict;
import io.murmur.testing.Full;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the writing clients and [KeyCheck] against a node in memory that refuses writes or returns wrong
/// values.
@Timeout(60)
@Full
final class ScriptClientsTest {

    private static final int CONNECTIONS = 5;
    private static final int WINDOW = 8;
    private static final long LONG_MILLIS = 30_000;
    private static final WriteSchedule STORY = new WriteSchedule(30, 300, 60);

    private final Map<String, String> stored = new ConcurrentHashMap<>();
    private final AtomicInteger asked = new AtomicInteger();

    /// Replies to a command. Rejects every `refuseEvery`-th command with `error`, or none if `refuseEvery` is 0.
    private String answer(List<String> words, int refuseEvery, String error) {
        if (refuseEvery > 0 && asked.incrementAndGet() % refuseEvery == 0) {
            return "-" + error + "\r\n";
        }
        return switch (words.getFirst()) {
            case "SET" -> {
                stored.put(words.get(1), words.get(2));
                yield "+OK\r\n";
            }
            case "DEL" -> stored.remove(words.get(1)) == null ? ":0\r\n" : ":1\r\n";
            default -> shown(stored.get(words.get(1)));
        };
    }

    private static String shown(@Nullable String value) {
        String values = value == null ? "*0\r\n" : "*1\r\n$" + value.length() + "\r\n" + value + "\r\n";
        return "*4\r\n$6\r\nvalues\r\n" + values + "$7\r\ncontext\r\n$1\r\nx\r\n";
    }

    private static ScriptClients.Style style(FakeNode node, long timeoutMillis) {
        return new ScriptClients.Style(List.of(node.address()), CONNECTIONS, WINDOW, timeoutMillis);
    }

    private ScriptClients writeAll(FakeNode node) throws IOException {
        ScriptClients writers = new ScriptClients(STORY, style(node, LONG_MILLIS));
        writers.write(writer -> STORY.before(writer, CONNECTIONS));
        writers.write(writer -> STORY.during(writer, CONNECTIONS));
        return writers;
    }

    private static KeyCheck keyCheck(FakeNode node, Set<Long> doubtful) throws IOException {
        KeyCheck keyCheck = new KeyCheck(STORY, doubtful);
        keyCheck.checkAll(node.address(), CONNECTIONS, WINDOW, LONG_MILLIS);
        return keyCheck;
    }

    @Test
    void findsAllKeysOnCorrectNode() throws IOException {
        try (FakeNode node = new FakeNode(0, words -> answer(words, 0, ""))) {
            ScriptClients writers = writeAll(node);
            assertEquals(30 + 300 + 20 + 30, writers.acknowledged());
            assertEquals(Set.of(), writers.failed().keySet());
            KeyCheck keyCheck = keyCheck(node, writers.doubtful());
            assertEquals(List.of(), keyCheck.examples());
            assertEquals(25, keyCheck.count(Verdict.RIGHTLY_GONE));
            assertEquals(305, keyCheck.count(Verdict.RIGHT));
        }
    }

    @Test
    void retriesAndCountsRefusedWrites() throws IOException {
        try (FakeNode node = new FakeNode(0, words -> answer(words, 10, "OVERLOADED try later"))) {
            ScriptClients writers = writeAll(node);
            assertEquals(30 + 300 + 20 + 30, writers.acknowledged());
            assertEquals(0, writers.givenUp());
            assertEquals(Set.of("OVERLOADED"), writers.failed().keySet());
            assertEquals(Set.of(), writers.doubtful());
            assertEquals(0, keyCheck(node, writers.doubtful()).count(Verdict.UNREAD));
        }
    }

    @Test
    void marksKeysWithUnknownWritesAsDoubtful() throws IOException {
        try (FakeNode node = new FakeNode(0, words -> answer(words, 10, "UNKNOWN maybe"))) {
            ScriptClients writers = writeAll(node);
            assertEquals(Set.of("UNKNOWN?"), writers.failed().keySet());
            assertTrue(!writers.doubtful().isEmpty());
        }
    }

    @Test
    void givesUpWritesThatAreAlwaysRefused() throws IOException {
        try (FakeNode node = new FakeNode(0, words -> answer(words, 1, "DISKFULL"))) {
            ScriptClients writers = new ScriptClients(STORY, style(node, 1));
            writers.write(writer -> STORY.before(writer, CONNECTIONS));
            assertEquals(0, writers.acknowledged());
            assertEquals(30, writers.givenUp());
        }
    }

    @Test
    void keyCheckFindsEachKindOfWrongValue() throws IOException {
        try (FakeNode node = new FakeNode(0, words -> answer(words, 0, ""))) {
            writeAll(node);
            stored.remove(WriteSchedule.name(2));
            stored.put(WriteSchedule.name(0), STORY.value(0, WriteSchedule.FIRST));
            stored.put(WriteSchedule.name(1), STORY.value(1, WriteSchedule.FIRST));
            stored.put(WriteSchedule.name(5), STORY.value(2, WriteSchedule.FIRST));
            KeyCheck keyCheck = keyCheck(node, Set.of());
            assertEquals(1, keyCheck.count(Verdict.LOST));
            assertEquals(1, keyCheck.count(Verdict.STALE));
            assertEquals(1, keyCheck.count(Verdict.CAME_BACK));
            assertEquals(1, keyCheck.count(Verdict.INVENTED));
            assertEquals(4, keyCheck.examples().size());
        }
    }

    @Test
    void allowsOldSiblingOnlyAfterUnknownWrite() {
        Set<String> both = Set.of(STORY.value(0, WriteSchedule.FIRST), STORY.value(0, WriteSchedule.SECOND));
        assertEquals(Verdict.STALE, new KeyCheck(STORY, Set.of()).judge(0, both));
        assertEquals(Verdict.EXPLAINED, new KeyCheck(STORY, Set.of(0L)).judge(0, both));
        assertEquals(
                Verdict.CAME_BACK, new KeyCheck(STORY, Set.of()).judge(1, Set.of(STORY.value(1, WriteSchedule.FIRST))));
    }

    @Test
    void reportsLostKeyEvenAfterUnknownWrite() {
        for (int generation : List.of(WriteSchedule.FIRST, WriteSchedule.SECOND)) {
            long key = generation == WriteSchedule.FIRST ? 2 : 0;
            assertEquals(generation, STORY.lastGeneration(key));
            assertEquals(Verdict.LOST, new KeyCheck(STORY, Set.of(key)).judge(key, Set.of()));
        }
    }
}
