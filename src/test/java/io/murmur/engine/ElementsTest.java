package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keys.ListingCommands;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the tree of a collection with a plain map or list. Also tests the cost of a change, and that no page is
/// leaked.
@Execution(ExecutionMode.CONCURRENT)
final class ElementsTest {
    private static final Key KEY = Key.of("key");

    private final MemoryKeys keys = new MemoryKeys();

    private void change(Consumer<Elements> change) {
        Workspace open = keys.open();
        Elements elements = Elements.of(open, KEY, CollectionType.LIST);
        change.accept(elements);
        elements.save();
        keys.commit(open);
    }

    private static Value randomValue(Random random) {
        return Value.of(random.nextInt(20_000) + "x".repeat(random.nextInt(50) == 0 ? 2_000 : 150));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void matchesListModel(int seed) {
        Random random = new Random(seed);
        boolean isNamed = seed % 2 == 0;
        List<Value> model = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            boolean grows = round % 30 < 20;
            change(elements -> IntStream.range(0, random.nextInt(1_000))
                    .forEach(_ -> step(elements, model, isNamed, grows, random)));
            keys.rowsAfterExpiry();
            Elements stored = Elements.of(keys.open(), KEY, CollectionType.LIST);
            List<Value> backward = new ArrayList<>();
            stored.visit(
                    0,
                    stored.size(),
                    true,
                    (_, one) -> backward.add(Value.ofOwned(isNamed ? one.name() : one.value())));
            assertEquals(model, backward.reversed());
        }
        keys.run("DEL", "key");
        assertEquals(Set.of(HiddenKeys.LAST_PAGE), keys.rowsAfterExpiry());
    }

    private static void step(Elements elements, List<Value> model, boolean isNamed, boolean grows, Random random) {
        int rank = random.nextInt(model.size() + 1);
        Value value = randomValue(random);
        if (random.nextInt(10) < (grows ? 1 : 7)) {
            int to = Math.min(model.size(), rank + (random.nextInt(500) == 0 ? 1_000 : 1));
            elements.remove(rank, to);
            model.subList(rank, to).clear();
        } else if (isNamed) {
            int at = Collections.binarySearch(model, value);
            assertEquals(at < 0 ? -1 - at : at, elements.rankOf(value.bytes()));
            assertEquals(at >= 0, elements.get(value.bytes()) != null);
            elements.put(value.bytes(), new byte[1]);
            if (at < 0) {
                model.add(-1 - at, value);
            }
        } else {
            elements.insert(rank, value.bytes());
            model.add(rank, value);
        }
    }

    /// Runs go to the end of one of three sections, between single elements and removals, as in a change feed with
    /// consumer groups.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void matchesMapModelWithRuns(int seed) {
        Random random = new Random(seed);
        NavigableMap<Value, Value> model = new TreeMap<>();
        for (int round = 0; round < 150; round++) {
            String prefix = "%d/%03d/".formatted(random.nextInt(3), round);
            List<Element> run = IntStream.range(100, 101 + random.nextInt(random.nextBoolean() ? 5 : 400))
                    .mapToObj(number -> new Element(
                            Value.of(prefix + number).bytes(),
                            randomValue(random).bytes()))
                    .toList();
            run.forEach(element -> model.put(Value.ofOwned(element.name()), Value.ofOwned(element.value())));
            int from = random.nextBoolean() ? 0 : random.nextInt(model.size());
            int to = Math.min(model.size(), from + random.nextInt(random.nextInt(40) == 0 ? 5_000 : 60));
            List.copyOf(model.keySet()).subList(from, to).forEach(model::remove);
            change(elements -> {
                elements.addRun(run);
                elements.remove(from, to);
            });
        }

        Elements stored = Elements.of(keys.open(), KEY, CollectionType.LIST);
        assertEquals(model.size(), stored.size());
        long rank = 0;
        for (Value name : model.keySet()) {
            assertEquals(rank, stored.rankOf(name.bytes()));
            assertEquals(model.get(name), Value.ofOwned(stored.at(rank++).value()));
        }
        keys.run("DEL", "key");
        assertEquals(Set.of(HiddenKeys.LAST_PAGE), keys.rowsAfterExpiry());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesALongRunAsOneRow(boolean isAtEnd) {
        change(elements -> elements.put(Value.of(isAtEnd ? "a" : "z").bytes(), new byte[1]));
        for (int first = 1_000; first < 2_000; first += 100) {
            List<Element> run = IntStream.range(first, first + 100)
                    .mapToObj(number -> new Element(Value.of("m" + number).bytes(), new byte[150]))
                    .toList();
            int rows = keys.rowsAfterExpiry().size();

            change(elements -> elements.addRun(run));

            // The first run turns the root into an inner page.
            assertTrue(first == 1_000 || keys.rowsAfterExpiry().size() == rows + 1);
        }
    }

    private void fill(int count) {
        change(list -> IntStream.range(0, count)
                .forEach(i -> list.insert(i, Value.of("job " + i).bytes())));
    }

    @Test
    void writesFewBytesForOneChangeInAMillionElements() {
        fill(1_000_000);
        for (String command :
                List.of("LPUSH key a", "RPOP key", "LSET key 500000 b", "RENAME key other", "DEL other")) {
            keys.run(command.split(" ", -1));
            long bytes = keys.last().changedBytes();
            assertTrue(bytes > 0 && bytes < 2_000, command + " wrote " + bytes);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET key text",
                "PEXPIREAT key 1",
                "RENAME small key",
                "COPY small key REPLACE",
                "LTRIM key 7 9",
                "SUNIONSTORE key none"
            })
    void leaksNoPagesAndLeavesCopiesIntact(String command) {
        fill(5_000);
        keys.run("SET", "small", "text");
        keys.run("COPY", "key", "copy");
        Reply all = keys.run("LRANGE", "key", "0", "-1");
        keys.run(command.split(" ", -1));
        keys.rowsAfterExpiry();
        assertEquals(all, keys.run("LRANGE", "copy", "0", "-1"));
        keys.run("DEL", "copy");
        assertEquals(
                List.of(HiddenKeys.LAST_PAGE),
                keys.rowsAfterExpiry().stream().filter(HiddenKeys::isHidden).toList());
    }

    @Test
    void scansEachStableMemberOnceDuringChanges() {
        List<String> lasting =
                IntStream.range(1_000, 2_000).mapToObj(i -> "m" + i).toList();
        lasting.forEach(member -> keys.run("ZADD", "key", "1", member));
        List<String> found = new ArrayList<>();
        String cursor = "0";
        int pages = 0;
        do {
            List<Reply> page = ((Reply.Array) keys.run("ZSCAN", "key", cursor)).elements();
            cursor = page.getFirst().toString();
            ((Reply.Array) page.getLast()).elements().forEach(one -> found.add(one.toString()));
            keys.run("ZADD", "key", "0", "other" + pages++);
            keys.run("ZREM", "key", "other" + (pages - 20));
        } while (!cursor.equals("0"));
        assertEquals(
                lasting,
                found.stream().filter(one -> one.startsWith("m")).sorted().toList());
        assertTrue(pages >= 100);
    }

    @Test
    void drawsDistinctMembersWithinMemoryLimit() {
        keys.run("SADD", "key", "a", "b", "c", "d", "e");
        Set<Set<Reply>> draws = new HashSet<>();
        IntStream.range(0, 200)
                .forEach(_ -> draws.add(Set.copyOf(((Reply.Array) keys.run("SRANDMEMBER", "key", "3")).elements())));
        assertEquals(Collections.nCopies(10, 3), draws.stream().map(Set::size).toList());
        assertThrows(Aborted.class, () -> keys.run("SRANDMEMBER", "key", "-9000000000"));
    }

    @Test
    void listsFieldsInInsertionOrder() {
        keys.run("HSET", "key", "z", "1", "a", "2", "m", "3", "z", "4");
        assertEquals(Reply.texts(List.of("4", "2", "3")), keys.run("HVALS", "key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RPUSH key", "LPUSH key", "HSET key f#", "XADD key * f"})
    void doesNotRewriteLongNeighbours(String command) {
        for (int i = 0; i < 20; i++) {
            int length = i < 10 ? 100_000 : 1;
            keys.run((command.replace("#", "" + i) + " " + "x".repeat(length)).split(" ", -1));
            // The second element moves the first one out of the row of the key.
            assertTrue(i == 1 || keys.last().changedBytes() < length + 2_000, "element " + i);
        }
    }

    /// With halved leaves, these lists would need at least 160 rows.
    @ParameterizedTest
    @ValueSource(strings = {"LPUSH", "RPUSH"})
    void fillsTheLeavesOfAListThatGrowsAtOneEnd(String command) {
        IntStream.range(0, 1_000).forEach(_ -> keys.run(command, "key", "x".repeat(100)));
        int rows = keys.rowsAfterExpiry().size();
        assertTrue(rows < 140, rows + " rows");
    }

    @Test
    void countsRepeatedlyChangedPageOnce() {
        fill(1_000);
        Workspace open = keys.open();
        long room = open.availableMemoryBytes();
        for (int i = 0; i < 100; i++) {
            new Engine(1).run(Request.of("LSET", "key", "500", "x"), open, Client.forDatabase(0));
        }
        assertEquals(room, open.availableMemoryBytes());
        assertEquals(2, open.changes().size(), "the root and one leaf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "5"})
    void estimatesTheBytesOfAllPages(String samples) {
        fill(10_000);
        assertEquals(
                100_000, (double) ((Reply.Int) keys.run("MEMORY", "USAGE", "key", "SAMPLES", samples)).value(), 10_000);
    }

    @Test
    void writesNoInnerPageForAReplacedValue() {
        IntStream.range(0, 5_000).forEach(i -> keys.run("HSET", "key", "field" + i, "old"));
        keys.run("HSET", "key", "field7", "new");
        assertEquals(2, keys.last().changes().size(), "the root and one leaf");
    }

    /// Many members share a score, so ranges end between equal scores.
    @ParameterizedTest
    @CsvSource({"0, 4989", "10, 4999", "1001, 3000", "2500, 2700", "2500, 2510"})
    void removesARangeOfMembersFromBothHalves(int first, int last) {
        List<String> members = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            members.add("m" + (10_000 + i));
            keys.run("ZADD", "key", "" + (i / 7 - 100), members.getLast());
        }
        assertEquals(Reply.number(last - first + 1), keys.run("ZREMRANGEBYRANK", "key", "" + first, "" + last));
        keys.rowsAfterExpiry();
        for (int i = 0; i < members.size(); i++) {
            assertEquals(
                    i >= first && i <= last,
                    keys.run("ZSCORE", "key", members.get(i)).equals(Replies.NULL));
        }
        members.subList(first, last + 1).clear();
        assertEquals(Reply.texts(members), keys.run("ZRANGE", "key", "0", "-1"));
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    @Test
    void flushesOneDatabasePageByPage() {
        fill(5_000);
        IntStream.range(0, 2_500).forEach(i -> keys.run("SET", "key" + i, "value"));
        keys.run(Request.of("SET", "stays", "value"), Client.forDatabase(1));
        long deleted = 0;
        List<Reply> reply = List.of(Replies.ZERO, Replies.ZERO);
        while (reply.size() == 2) {
            String hash = "" + ((Reply.Int) reply.getLast()).value();
            reply = ((Reply.Array) keys.run(ListingCommands.FLUSH_PAGE, hash)).elements();
            deleted += ((Reply.Int) reply.getFirst()).value();
            assertEquals(List.of(), keys.last().notices());
        }
        assertEquals(2_501, deleted);
        assertEquals(
                Set.of(HiddenKeys.LAST_PAGE, Key.inDatabase(1, Value.of("stays").bytes())), keys.rowsAfterExpiry());
    }
}
