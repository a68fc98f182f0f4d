package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests collections whose inner pages hold elements, against a sorted list.
final class BuffersTest {

    private static final Key KEY = Key.of("key");

    private final MemoryKeys keys = new MemoryKeys();
    private final List<Value> names = new ArrayList<>();
    private final Map<Value, Value> values = new HashMap<>();

    private Elements open(Workspace workspace) {
        return Elements.of(workspace, KEY, CollectionType.SET);
    }

    static LongStream seeds() {
        return Seeds.of(1, 40).stream();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void matchesTheModelWhileItGrowsAndShrinks(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 150; round++) {
            Workspace workspace = keys.open();
            Elements elements = open(workspace);
            for (int steps = random.nextInt(random.nextBoolean() ? 4 : 1_500); steps >= 0; steps--) {
                if (random.nextInt(20) < (round % 75 < 50 ? 18 : 4) || names.isEmpty()) {
                    put(elements, random);
                } else {
                    remove(elements, random, round % 75 >= 50);
                }
                if (random.nextInt(50) == 0) {
                    checkRange(elements, random);
                }
            }
            elements.save();
            keys.commit(workspace);
            if (round % 25 == 24 && !names.isEmpty()) {
                keys.run("COPY", "key", "copy");
                keys.run("RENAME", "copy", "key");
                keys.rowsAfterExpiry();
            }
            Elements stored = open(keys.open());
            assertEquals(names.size(), stored.size());
            assertEquals(names, visit(stored, 0, names.size(), round % 2 == 0));
        }
        keys.run("DEL", "key");
        assertEquals(Set.of(HiddenKeys.LAST_PAGE), keys.rowsAfterExpiry());
    }

    private void put(Elements elements, SplittableRandom random) {
        Value name = Value.of(Integer.toString(random.nextInt(60_000)));
        Value value = Value.of("v".repeat(random.nextInt(random.nextInt(100) == 0 ? 900 : 80)));
        int at = Collections.binarySearch(names, name);
        if (at < 0 && random.nextBoolean()) {
            elements.add(name.bytes(), value.bytes());
        } else {
            assertEquals(at < 0 ? -1 - at : at, elements.rankOf(name.bytes()));
            assertArrayEquals(at < 0 ? null : values.get(name).bytes(), elements.get(name.bytes()));
            elements.put(name.bytes(), value.bytes());
        }
        values.put(name, value);
        if (at < 0) {
            names.add(-1 - at, name);
        }
    }

    private void remove(Elements elements, SplittableRandom random, boolean shrinks) {
        int from = random.nextInt(3) == 0 ? 0 : random.nextInt(names.size());
        int choice = random.nextInt(1_000);
        if (choice < 2 && shrinks) {
            int kept = random.nextInt(6);
            elements.removeMatching(from, element -> element.name()[element.name().length - 1] - '0' >= kept);
            names.subList(from, names.size()).removeIf(name -> name.bytes()[name.length() - 1] - '0' >= kept);
        } else if (choice < 300) {
            int to = Math.min(names.size(), from + 1 + random.nextInt(choice < 6 && shrinks ? 4_000 : 5));
            elements.remove(from, to);
            names.subList(from, to).clear();
        } else {
            assertTrue(elements.remove(names.remove(from).bytes()));
        }
    }

    private void checkRange(Elements elements, SplittableRandom random) {
        int from = random.nextInt(names.size() + 1);
        int to = Math.min(names.size(), from + random.nextInt(40));
        assertEquals(names.subList(from, to), visit(elements, from, to, random.nextBoolean()));
    }

    private List<Value> visit(Elements elements, int from, int to, boolean isBackward) {
        List<Value> found = new ArrayList<>();
        elements.visit(from, to, isBackward, (rank, element) -> {
            assertArrayEquals(values.get(names.get((int) rank)).bytes(), element.value());
            return found.add(Value.ofOwned(element.name()));
        });
        return isBackward ? found.reversed() : found;
    }

    @Test
    @Full
    void bulkLoadWritesAThirdOfTheRowsAndHasTheSameContentAndSize() {
        MemoryKeys unbuffered = new MemoryKeys();
        unbuffered.correctCounts(false);
        unbuffered.storeSizes(true);
        keys.storeSizes(true);

        long rows = load(keys);
        long unbufferedRows = load(unbuffered);

        assertTrue(3 * rows < unbufferedRows, rows + " and " + unbufferedRows);
        assertEquals(
                unbuffered.open().find(KEY).pageBytes(), keys.open().find(KEY).pageBytes());
        for (String command : List.of(
                "ZRANK key m777",
                "ZPOPMIN key 500",
                "ZSCAN key 12345678 COUNT 300",
                "ZREMRANGEBYRANK key 900 50000",
                "ZRANGE key 0 3000 WITHSCORES",
                "ZCOUNT key 0 +inf")) {
            assertEquals(unbuffered.run(command.split(" ", -1)), keys.run(command.split(" ", -1)), command);
        }
    }

    @Test
    void sampledSizeCountsSmallBufferedElementsBetweenLargeOnes() {
        keys.storeSizes(true);
        for (int valueBytes : List.of(1_000, 1)) {
            Workspace workspace = keys.open();
            Elements elements = open(workspace);
            IntStream.range(0, 2_000)
                    .forEach(i -> elements.add(Value.of(i + ":" + valueBytes).bytes(), new byte[valueBytes]));
            elements.save();
            keys.commit(workspace);
        }
        assertEquals(keys.open().find(KEY).pageBytes(), open(keys.open()).bytesInPages(Integer.MAX_VALUE));
    }

    @Test
    void lastOfRepeatedMembersWinsInALargeCommand() {
        List<String> hash = new ArrayList<>(List.of("HSET", "hash"));
        List<String> ranking = new ArrayList<>(List.of("ZADD", "ranking", "CH"));
        for (int i = 0; i < 3_000; i++) {
            hash.addAll(List.of("m" + i % 1_000, "" + i));
            ranking.addAll(List.of("" + i, "m" + i % 1_000));
        }

        assertEquals(Reply.number(1_000), keys.run(hash.toArray(String[]::new)));
        assertEquals(Reply.number(3_000), keys.run(ranking.toArray(String[]::new)));
        for (int i = 0; i < 1_000; i++) {
            assertEquals(Reply.bulk("" + (2_000 + i)), keys.run("HGET", "hash", "m" + i));
            assertEquals(new Reply.Real(2_000 + i), keys.run("ZSCORE", "ranking", "m" + i));
        }
    }

    /// The buffers of this collection take more memory than one command keeps attached.
    @Test
    @Full
    void changesACollectionWhoseBuffersDoNotStayInMemory() {
        SplittableRandom random = new SplittableRandom(1);
        Value value = Value.of("v".repeat(80));
        Workspace workspace = keys.open();
        Elements elements = open(workspace);
        while (values.size() < 500_000) {
            Value name = Value.of(Integer.toString(random.nextInt()));
            values.put(name, value);
            elements.put(name.bytes(), value.bytes());
            if (values.size() % 1_000 == 0) {
                elements.save();
                keys.commit(workspace);
                workspace = keys.open();
                elements = open(workspace);
            }
        }
        names.addAll(new TreeSet<>(values.keySet()));
        assertEquals(names, visit(elements, 0, names.size(), false));
        assertEquals(0, lookupsOfSecondRead(elements, names.getFirst()), "the first buffer is attached");
        assertTrue(lookupsOfSecondRead(elements, names.getLast()) > 0, "the last buffer has left memory");

        for (int step = 0; step < 20_000; step++) {
            remove(elements, random, false);
            put(elements, random);
            checkRange(elements, random);
        }
        elements.save();
        keys.commit(workspace);

        assertEquals(names, visit(open(keys.open()), 0, names.size(), true));
        keys.run("DEL", "key");
        assertEquals(Set.of(HiddenKeys.LAST_PAGE), keys.rowsAfterExpiry());
    }

    private long lookupsOfSecondRead(Elements elements, Value name) {
        elements.rankOf(name.bytes());
        return keys.lookupsOf(() -> elements.rankOf(name.bytes()));
    }

    /// Returns the number of rows that were written.
    private static long load(MemoryKeys into) {
        SplittableRandom random = new SplittableRandom(1);
        long rows = 0;
        for (int first = 0; first < 100_000; first += 1_000) {
            List<String> words = new ArrayList<>(List.of("ZADD", "key"));
            IntStream.range(first, first + 1_000).forEach(i -> words.addAll(List.of("" + random.nextInt(), "m" + i)));
            into.run(words.toArray(String[]::new));
            rows += into.last().changes().size();
        }
        return rows;
    }
}
