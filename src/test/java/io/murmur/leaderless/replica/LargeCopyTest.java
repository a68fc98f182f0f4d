package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.ContentWrite;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.rows.DerivedRows;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the reads, writes and deletes with which large collections are copied and renamed, on two replicas.
@Execution(ExecutionMode.CONCURRENT)
class LargeCopyTest {
    private static final Key KEY = Key.of("k");
    private static final RowLimits SMALL = new RowLimits(2, 16, 0);

    private RowLane first = new RowLane(1, SMALL, Safeguards.ALL);
    private RowLane second = new RowLane(2, SMALL, Safeguards.ALL);

    private void start(Safeguard safeguard, boolean isOn) {
        first = new RowLane(1, SMALL, isOn ? Safeguards.ALL : Safeguards.without(safeguard));
        second = new RowLane(2, SMALL, isOn ? Safeguards.ALL : Safeguards.without(safeguard));
    }

    private void heal() {
        for (int round = 0; round < 2; round++) {
            first.pull(second, KEY);
            first.maintain();
            second.pull(first, KEY);
            second.maintain();
        }
    }

    private void assertBoth(Reply expected, String command) {
        heal();
        assertEquals(expected, first.run(command));
        assertEquals(expected, second.run(command));
    }

    private static String fields(int count) {
        return IntStream.range(0, count).mapToObj(i -> " f" + i + " 0").collect(Collectors.joining());
    }

    private static long sumOf(ContentPage page) {
        KeyContent content = page.content();
        return content == null
                ? 0
                : ((Content.Elements) content.content())
                        .entries().values().stream()
                                .mapToLong(value -> Long.parseLong(new String(value.bytes(), StandardCharsets.UTF_8)))
                                .sum();
    }

    private long leftIn(RowLane lane) {
        return ((Reply.Array) lane.run("HVALS k"))
                .elements().stream()
                        .mapToLong(value ->
                                Long.parseLong(new String(((Reply.Bulk) value).bytes(), StandardCharsets.UTF_8)))
                        .sum();
    }

    /// Both replicas count while either of them renames the key, with one page or with two.
    @ParameterizedTest
    @CsvSource({"10, 40, true", "1100, 3, true", "10, 40, false"})
    void renamesConserveCounts(int size, int renames, boolean isOn) {
        start(Safeguard.HOLD_MOVED_SUMS, isOn);
        var random = new Random(size);
        long counted = 0;
        long taken = 0;
        for (int round = 0; round < renames; round++) {
            RowLane renamer = random.nextBoolean() ? first : second;
            renamer.run("HSET k" + fields(size));
            counted += count(random);
            heal();
            ContentPage start = ContentPage.of((Reply.Bulk) renamer.readPage(KEY, 0, CausalPast.EMPTY));
            taken += sumOf(start);
            for (long cursor = start.next(); cursor != 0; ) {
                counted += count(random);
                ContentPage page = ContentPage.of((Reply.Bulk) renamer.readPage(KEY, cursor, start.past()));
                taken += sumOf(page);
                cursor = page.next();
            }
            counted += count(random);
            (random.nextBoolean() ? first : second).delete(KEY, start.past());
            counted += count(random);
            heal();
        }

        assertEquals(isOn, counted == taken + leftIn(first), counted + " counted, " + taken + " taken");
        assertEquals(leftIn(first), leftIn(second));
    }

    private int count(Random random) {
        int increments = 20;
        for (int i = 0; i < increments; i++) {
            RowLane lane = random.nextBoolean() ? first : second;
            lane.run("HINCRBY k n" + random.nextInt(12) + " 1");
            if (random.nextInt(8) == 0) {
                lane.pull(lane == first ? second : first, KEY);
            }
        }
        return increments;
    }

    @Test
    void anotherReplicaDoesNotGuessTheSumsOfARename() {
        first.run("HSET k" + fields(1_100));
        IntStream.range(0, 50).forEach(i -> first.run("HINCRBY k f" + i + " 1"));
        ContentPage start = ContentPage.of((Reply.Bulk) first.readPage(KEY, 0, CausalPast.EMPTY));
        IntStream.range(0, 50).forEach(i -> first.run("HINCRBY k f" + i + " 1"));
        heal();

        assertRetry(second.readPage(KEY, start.next(), start.past()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletedIncrementsDoNotCountWhileTheirSumIsMissing(boolean isOn) {
        start(Safeguard.NEW_COUNT_AFTER_DELETE, isOn);
        first.run("HSET k" + fields(3));
        first.run("HINCRBY k n 10");
        heal();
        second.run("DEL k");
        first.run("HINCRBY k n 1");
        first.pull(second, KEY);
        first.run("HINCRBY k n 100");

        assertEquals(Reply.bulk(isOn ? "100" : "0"), first.run("HGET k n"));
        assertBoth(Reply.bulk("101"), "HGET k n");
    }

    private static KeyContent pageOf(String... names) {
        SequencedMap<Value, Value> entries = new TreeMap<>();
        Arrays.stream(names).forEach(name -> entries.put(Value.of(name), Value.of("5")));
        return new KeyContent(new Content.Elements(KeyType.HASH, entries), Lifetime.PLAIN);
    }

    private Value stage(KeyContent page, Value progress) {
        Reply reply = first.write(KEY, new ContentWrite(page, progress, false, false));
        return Value.ofOwned(assertInstanceOf(Reply.Bulk.class, reply).bytes());
    }

    private Reply publish(KeyContent page, Value progress) {
        return first.write(KEY, new ContentWrite(page, progress, true, false));
    }

    private static void assertRetry(Reply reply) {
        assertEquals("TRYAGAIN", assertInstanceOf(Reply.Failure.class, reply).code());
    }

    private List<Reply> shownBy(RowLane lane) {
        return Stream.of(
                        "TYPE k",
                        "PEXPIRETIME k",
                        "GET k",
                        "LRANGE k 0 -1",
                        "SMEMBERS k",
                        "HLEN k",
                        "HMGET k a b c d e")
                .map(lane::run)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEL k",
                "SET k old PX 900000",
                "RPUSH k old",
                "HSET k a 1",
                "HSET k x 1 y 1 a 1 c 1",
                "SADD k a b c x"
            })
    void theTargetChangesOnlyWithTheLastPage(String old) {
        first.run(old);
        List<Reply> before = shownBy(first);
        stage(pageOf("a", "failed"), Value.EMPTY);
        Value progress = stage(pageOf("c", "d"), stage(pageOf("a", "b"), Value.EMPTY));
        heal();
        assertEquals(before, shownBy(first));
        assertEquals(before, shownBy(second));
        assertEquals(!old.startsWith("DEL"), second.object(0, KEY).isAlive());

        assertEquals(Replies.OK, publish(new KeyContent(pageOf("e").content(), TestLane.WALL + 500), progress));

        assertBoth(Reply.number(5), "HLEN k");
        assertBoth(Reply.array(Collections.nCopies(5, Reply.bulk("5")).toArray(Reply[]::new)), "HMGET k a b c d e");
        assertBoth(Reply.number(500), "PTTL k");
        assertEquals(List.of(), RowStage.allIn(second.object(0, KEY)));
        assertEquals(
                5,
                second.objects.values().stream()
                        .filter(row -> !row.hasRows() && row.isAlive())
                        .count());
    }

    @Test
    void copyThatHasExpiredOnItsWayStillReplacesTheTarget() {
        first.run("SET k old");
        assertEquals(Replies.OK, publish(new KeyContent(pageOf("a").content(), 1), Value.EMPTY));
        assertEquals(Replies.ZERO, first.run("EXISTS k"));
    }

    @Test
    void writesDuringTheCopySurviveIt() {
        first.run("HSET k x 1 y 1 z 1");
        first.run("HINCRBY k a 100");
        Value progress = stage(pageOf("a", "b"), Value.EMPTY);
        heal();
        assertEquals(Reply.number(101), first.run("HINCRBY k a 1"));
        first.run("HSET k mine 1");
        assertEquals(Reply.number(2), second.run("HINCRBY k b 2"));
        progress = stage(pageOf("c"), progress);
        assertBoth(Reply.number(6), "HLEN k");
        publish(pageOf("d"), progress);

        assertBoth(
                Reply.array(Reply.bulk("6"), Reply.bulk("7"), Reply.bulk("5"), Reply.bulk("1"), Replies.NULL),
                "HMGET k a b c mine x");
    }

    @ParameterizedTest
    @CsvSource({"DEL k, 0", "HDEL k x y z, 0", "SET k text, 1"})
    void aCopyFailsIfItsPagesAreDeleted(String write, int exists) {
        first.run("HSET k x 1 y 1 z 1");
        Value progress = stage(pageOf("a"), Value.EMPTY);
        heal();
        second.run(write);
        progress = stage(pageOf("b"), progress);
        heal();

        assertRetry(publish(pageOf("c"), progress));
        assertBoth(Reply.number(exists), "EXISTS k");
        assertEquals(exists == 1, first.object(0, KEY).isAlive());
    }

    @Test
    void theCopyIsReadableWithoutARebuild() {
        first.run("HSET k x 1 y 1 z 1");
        Value progress = Value.EMPTY;
        for (int page = 0; page < 5; page++) {
            progress = stage(
                    pageOf(IntStream.range(100 * page, 100 * page + 100)
                            .mapToObj(i -> "f" + i)
                            .toArray(String[]::new)),
                    progress);
            first.run("HINCRBY k f" + 100 * page + " 1");
            heal();
        }
        second.reads = 0;

        publish(pageOf("last"), progress);

        assertBoth(Reply.number(501), "HLEN k");
        assertTrue(second.reads < 100, second.reads + " objects read");
        assertBoth(Reply.array(Reply.bulk("6"), Reply.bulk("5"), Replies.NULL), "HMGET k f300 f301 x");
    }

    /// Copies are begun, continued and abandoned between other writes. The replicas exchange rows in any order.
    @Test
    void treesMatchTheirRowsAfterRandomCopies() {
        // The writes must also run beside rows that have arrived alone.
        start(Safeguard.HIDE_PARTIAL_WRITES, false);
        var random = new Random(1);
        List<String> writes =
                List.of("HSET k # 1", "HINCRBY k # 1", "HDEL k #", "HSET k # 2", "HINCRBY k # 2", "DEL k");
        Value progress = Value.EMPTY;
        int copies = 0;
        for (int step = 0; step < 1_500; step++) {
            RowLane lane = random.nextBoolean() ? first : second;
            String name = "f" + random.nextInt(12);
            int action = random.nextInt(12);
            if (action < 5) {
                boolean isLast = progress.length() > 0 && action == 0;
                Reply reply =
                        first.write(KEY, new ContentWrite(pageOf("p" + step % 50, name), progress, isLast, false));
                progress = reply instanceof Reply.Bulk next && random.nextInt(15) > 0
                        ? Value.ofOwned(next.bytes())
                        : Value.EMPTY;
                copies += reply.equals(Replies.OK) ? 1 : 0;
            } else if (action < 8) {
                lane.run(writes.get(random.nextInt(writes.size())).replace("#", name));
            } else if (action < 10) {
                lane.pull(lane == first ? second : first, KEY);
            } else if (action < 11) {
                second.mergeFrom(first, random.nextBoolean() ? KEY : ElementRows.keyOf(KEY, Value.of(name)));
            } else {
                heal();
                assertEquals(first.run("HGETALL k"), second.run("HGETALL k"));
                List<Key> rows =
                        lane.objects.keySet().stream().filter(Key::isElementRow).toList();
                assertEquals(List.of(), DerivedRows.flawsOf(lane, KEY, rows, ConflictRule.SIBLINGS, TestLane.WALL));
            }
        }
        assertTrue(copies > 30, copies + " copies");
    }

    @Test
    void theLaterOfTwoCopiesWins() {
        Value earlier = stage(pageOf("a"), Value.EMPTY);
        Value later = stage(pageOf("b"), Value.EMPTY);

        assertRetry(publish(pageOf("c"), earlier));
        assertEquals(Replies.OK, publish(pageOf("d"), later));
        assertBoth(Reply.array(Replies.NULL, Reply.bulk("5"), Replies.NULL, Reply.bulk("5")), "HMGET k a b c d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewTargetIsNotPurgedDuringTheCopy(boolean isOn) {
        start(Safeguard.PURGE_SPARES_COPY, isOn);
        Value progress = stage(pageOf("a"), Value.EMPTY);
        first.purge(KEY);

        assertEquals(isOn, publish(pageOf("b"), progress).equals(Replies.OK));
    }

    @Test
    void anAbandonedCopyIsPurged() {
        stage(pageOf("a", "b"), Value.EMPTY);
        first.advance(61_000);
        first.purge(KEY);
        first.purge(KEY);

        assertEquals(Map.of(), first.objects);
        assertEquals(Map.of(), first.local);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k old", "HSET k a 1", "HSET k x 1 y 1 a 1 c 1", "SADD k a b c x"})
    void theWriterFreesTheRowsOfAbandonedCopies(String old) {
        first.run(old);
        List<Reply> before = shownBy(first);
        Value progress = stage(pageOf("a", "b"), Value.EMPTY);
        first.run("SET {k}other 1");
        stage(pageOf(IntStream.range(0, 40).mapToObj(i -> "f" + i).toArray(String[]::new)), progress);
        stage(pageOf("c", "d"), Value.EMPTY);
        heal();
        assertEquals(44, hiddenValuesOf(second));

        second.advance(61_000);
        heal();
        assertEquals(44, hiddenValuesOf(second));

        first.advance(61_000);
        first.maintain();
        second.mergeFrom(first, KEY);
        assertEquals(before, shownBy(second));
        heal();
        for (RowLane lane : List.of(first, second)) {
            assertEquals(before, shownBy(lane));
            assertEquals(0, hiddenValuesOf(lane));
            assertTrue(lane.local.values().stream()
                    .noneMatch(row ->
                            new String(row.bytes(), StandardCharsets.ISO_8859_1).contains("f39") && row.length() > 3));
        }
        assertEquals(Replies.OK, publish(pageOf("e"), stage(pageOf("a"), Value.EMPTY)));
        assertBoth(Reply.number(2), "HLEN k");
    }

    /// Returns the replicas after the first has lost its disk, and with it a copy that the others have in part.
    private List<RowLane> afterLosingTheWriter(RowLane third) {
        List<RowLane> lanes = List.of(new RowLane(1, 2, SMALL, Safeguards.ALL), second, third);
        lanes.getFirst().pull(second, KEY);
        lanes.forEach(lane -> lane.learnOfNewDisks(_ -> true));
        lanes.forEach(lane -> lane.advance(61_000));
        return lanes;
    }

    private static void heal(List<RowLane> lanes) {
        for (int round = 0; round < 4; round++) {
            for (RowLane lane : lanes) {
                lane.maintain();
                lanes.stream().filter(other -> !other.equals(lane)).forEach(other -> other.pull(lane, KEY));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCopyOfALostWriterIsFreedUnlessAReplicaHasItsLastPage(boolean hasLastPage) {
        var third = new RowLane(3, SMALL, Safeguards.ALL);
        first.run("HSET k x 1 y 1 a 1");
        Value progress =
                stage(pageOf(IntStream.range(0, 40).mapToObj(i -> "f" + i).toArray(String[]::new)), Value.EMPTY);
        heal();
        if (hasLastPage) {
            publish(pageOf("last"), progress);
        }
        third.pull(first, KEY);
        List<RowLane> lanes = afterLosingTheWriter(third);

        heal(lanes.subList(0, 2));
        assertEquals(40, hiddenValuesOf(second));
        heal(lanes);

        for (RowLane lane : lanes) {
            assertEquals(0, hiddenValuesOf(lane));
            assertEquals(Reply.number(hasLastPage ? 41 : 3), lane.run("HLEN k"));
        }
    }

    private static long hiddenValuesOf(RowLane lane) {
        List<Sibling> stages = RowStage.allIn(lane.object(0, KEY));
        return lane.objects.values().stream()
                .flatMap(row -> row.siblings().stream())
                .filter(event -> RowStage.hides(stages, event))
                .count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyDoesNotContinueWithoutItsFreedRows(boolean isOn) {
        start(Safeguard.END_FREED_COPY, isOn);
        first.run("HSET k x 1 y 1 z 1");
        Value progress = stage(pageOf("a"), Value.EMPTY);
        first.advance(61_000);
        first.maintain();

        assertEquals(isOn, publish(pageOf("b"), progress) instanceof Reply.Failure);

        assertBoth(Reply.number(isOn ? 3 : 1), "HLEN k");
    }

    @Test
    void aHiddenFieldExpiresOnlyInTheCopy() {
        first.run("HSET k x 1 y 1 a 1");
        var fields = (Content.Elements) pageOf("a").content();
        var expiring = new Content.ExpiringHash(fields.entries(), Map.of(Value.of("a"), TestLane.WALL + 100));
        Value progress = stage(new KeyContent(expiring, Lifetime.PLAIN), Value.EMPTY);
        first.advance(200);
        first.purge(ElementRows.keyOf(KEY, Value.of("a")));
        assertEquals(Reply.bulk("1"), first.run("HGET k a"));

        publish(pageOf("b"), progress);
        assertEquals(Reply.array(Reply.bulk("b")), first.run("HKEYS k"));
    }
}
