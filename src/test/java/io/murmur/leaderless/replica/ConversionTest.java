package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.HeadConversion;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.ConvertHead;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Converts collections whose elements are all in the head, with other writes between the steps.
class ConversionTest {
    private static final Key KEY = Key.of("k");
    private static final RowLimits LIMITS = new RowLimits(1, 2, 0);
    private static final CommonFeatures BEFORE_ROWS = feature -> feature.level() < Feature.LEADERLESS_COMMANDS.level();
    private static final String HASH = "HSET k a 1 b 2 c 3";

    private List<RowLane> lanes = List.of();

    private RowLane first() {
        return lanes.getFirst();
    }

    private RowLane second() {
        return lanes.get(1);
    }

    private void start(Safeguards safeguards, String history) {
        lanes = Stream.of(1, 2, 3)
                .map(node -> new RowLane(node, LIMITS, safeguards))
                .toList();
        lanes.forEach(lane -> lane.features = BEFORE_ROWS);
        for (String command : history.split("; ", -1)) {
            second().run(command);
        }
        heal();
        lanes.forEach(lane -> lane.features = CommonFeatures.ALL);
    }

    private static Safeguards with(Safeguard safeguard, boolean isOn) {
        return isOn ? Safeguards.ALL : Safeguards.without(safeguard);
    }

    private void heal() {
        for (int round = 0; round < 2; round++) {
            lanes.forEach(to -> lanes.forEach(from -> copy(from, to)));
        }
    }

    private static void copy(RowLane from, RowLane to) {
        if (from.object(0, KEY).isKnown()) {
            to.pull(from, KEY);
        }
    }

    private static @Nullable ReplicaReply write(RowLane lane, Mutation write, @Nullable CausalPast past) {
        return lane.handle(
                new ReplicaRequest.ExecuteWrite(RowLane.ROUTING, KEY, write, past, OperationId.CLEANUP, null, false));
    }

    /// Takes one step at once, even if another replica is converting. Returns the counter of its mark.
    private static long step(RowLane lane, long confirmed) {
        var executed = assertInstanceOf(
                ReplicaReply.Executed.class, write(lane, new ConvertHead(confirmed, Long.MAX_VALUE), null));
        return WriteResult.decode(executed.result()).number();
    }

    /// Takes some steps, and lets all replicas exchange their state after each.
    private long steps(RowLane lane, long confirmed, int count) {
        long mark = confirmed;
        for (int left = count; left > 0; left--) {
            mark = step(lane, mark);
            heal();
        }
        return mark;
    }

    private void finish(RowLane lane, long confirmed) {
        heal();
        long mark = steps(lane, confirmed, 1);
        for (int left = 100; mark != 0; left--) {
            assertTrue(left > 0, "the conversion does not end");
            mark = steps(lane, mark, 1);
        }
    }

    private String shown(String reads) {
        List<String> shown = lanes.stream()
                .map(lane -> Stream.of(reads.split("; ", -1))
                        .map(read -> PlainCommands.textOf(lane.run(read)))
                        .collect(Collectors.joining("; ")))
                .distinct()
                .toList();
        assertEquals(1, shown.size(), shown::toString);
        return shown.getFirst();
    }

    private void assertConverted() {
        for (RowLane lane : lanes) {
            StoredObject head = lane.object(0, KEY);
            assertEquals(
                    List.of(),
                    head.siblings().stream()
                            .filter(event -> event.elementName() != null)
                            .toList());
            assertEquals(List.of(), head.superseded().ofElements().entries());
            assertFalse(HeadConversion.isDue(head, LIMITS.headElements(), Long.MAX_VALUE));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SADD k a b c d e f g h i, SORT_RO k ALPHA",
        "ZADD k 1.5 a 2 b 3 c; ZINCRBY k 4 a; ZINCRBY k 0.25 d; ZINCRBY k 7 e, ZRANGE k 0 -1 WITHSCORES",
        "HSET k a x b 2 c 3; HINCRBY k b 5; HINCRBY k d 6; HINCRBYFLOAT k e 0.1, HMGET k a b c d e; HLEN k",
        "HSET k a 1 b 2; EXPIRE k 100; HSET k c 3; HINCRBY k d 4, HMGET k a b c d; PEXPIRETIME k",
        "HSET k a 1 b 2 c 3; HEXPIRE k 50 FIELDS 2 a b; HINCRBY k b 4, HMGET k a b c; HPEXPIRETIME k FIELDS 3 a b c"
    })
    void readersSeeTheSameAfterEachStep(String history, String reads) {
        start(Safeguards.ALL, history);
        String before = shown(reads);
        assertTrue(HeadConversion.isDue(first().object(0, KEY), LIMITS.headElements(), 0));

        for (long mark = steps(first(), 0, 1); mark != 0; mark = steps(first(), mark, 1)) {
            assertEquals(before, shown(reads));
        }

        assertConverted();
    }

    @Test
    void waitsUntilAllNodesAreUpgraded() {
        start(Safeguards.ALL, HASH);
        first().features = feature -> feature != Feature.CONVERTED_HEADS;

        assertEquals(0, step(first(), 0));
        assertEquals(second().object(0, KEY), first().object(0, KEY));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesThatDidNotKnowTheCopiesStay(boolean isOn) {
        start(with(Safeguard.SHOW_ONLY_CURRENT_COPIES, isOn), "HSET k a 1 b 2 c 3 d 4");
        long mark = step(first(), 0);
        Stream.of("HDEL k a", "HSET k b 20", "HINCRBY k c 30", "HEXPIRE k 50 FIELDS 1 d")
                .forEach(second()::run);

        finish(first(), mark);

        assertEquals(
                isOn, shown("HEXISTS k a; HMGET k b c d; HTTL k FIELDS 1 d").equals("0; 20 33 4; 50"));
        assertConverted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void changesThatAreConcurrentWithTheLastStepAlsoChangeTheCopies(boolean isOn) {
        start(with(Safeguard.CHANGE_HIDDEN_COPIES, isOn), "HSET k a 1 b 2 c 3 d 4");
        long mark = step(first(), steps(first(), 0, 2));
        Stream.of("HDEL k a", "HSET k b 20", "HINCRBY k c 30", "HEXPIRE k 50 FIELDS 1 d")
                .forEach(second()::run);

        finish(first(), mark);

        assertEquals("20 33 4; 50", shown("HMGET k b c d; HTTL k FIELDS 1 d"));
        assertEquals(isOn ? "0" : "1", PlainCommands.textOf(first().run("HEXISTS k a")));
    }

    @Test
    void keepsAWholeIncrementInARowBesideAFractionInTheHead() {
        start(Safeguards.ALL, HASH);
        second().features = BEFORE_ROWS;
        second().run("HINCRBYFLOAT k n 0.5");
        second().features = CommonFeatures.ALL;
        first().run("HINCRBY k n 2");
        heal();
        assertEquals("2.5", shown("HGET k n"));

        finish(first(), 0);

        assertEquals("1 2 3 2.5", shown("HMGET k a b c n"));
    }

    @Test
    void busyCountersEndInRows() {
        start(Safeguards.ALL, "HINCRBY k a 1; HINCRBY k b 1; HINCRBY k c 1; HEXPIRE k 50 FIELDS 1 c");
        int rounds = 0;
        long mark = 0;
        do {
            mark = step(first(), mark);
            lanes.forEach(lane -> Stream.of("a", "b", "c").forEach(field -> lane.run("HINCRBY k " + field + " 1")));
            heal();
            assertTrue(++rounds < 20, "the conversion does not end");
        } while (mark != 0);

        assertEquals("%1$d %1$d %1$d; 50".formatted(1 + 3 * rounds), shown("HMGET k a b c; HTTL k FIELDS 1 c"));
        assertConverted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeWithoutTheSealedCopiesDoesNotRemoveTheirOriginals(boolean isOn) {
        Safeguards safeguards = with(Safeguard.CHANGE_NEEDS_SEALED_COPIES, isOn);
        start(safeguards, HASH);
        long mark = steps(first(), 0, 2);
        var empty = new RowLane(3, LIMITS, safeguards);
        empty.mergeFrom(first(), KEY);
        lanes = List.of(first(), second(), empty);
        mark = step(first(), mark);

        ReplicaReply reply = write(empty, new RemoveElements(KeyType.HASH, List.of(Value.of("a"))), null);
        finish(first(), mark);

        assertEquals("1", shown("HGET k a"));
        assertEquals(isOn, reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.BEHIND);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void deleteWithHistoryThatHasTheCopiesTakesThem(int laterSteps) {
        start(Safeguards.ALL, HASH);
        long mark = steps(first(), 0, 1);
        CausalPast read = second().object(0, KEY).past();
        mark = steps(first(), mark, laterSteps);
        second().run("HINCRBY k a 10");

        second().delete(KEY, read);
        finish(first(), mark);

        assertEquals("a; 10", shown("HKEYS k; HVALS k"));
    }

    @Test
    void deleteWithEarlierHistoryWorksUntilTheCopiesAreSealed() {
        start(Safeguards.ALL, HASH);
        CausalPast read = second().object(0, KEY).past();
        long mark = steps(first(), 0, 1);

        second().delete(KEY, read);
        finish(first(), mark);

        assertEquals("0", shown("EXISTS k"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deleteWithEarlierHistoryIsRefusedAfterThat(boolean isOn) {
        start(with(Safeguard.REFUSE_HISTORY_WITHOUT_COPIES, isOn), HASH);
        CausalPast read = second().object(0, KEY).past();
        finish(first(), 0);
        StoredObject before = second().object(0, KEY);

        ReplicaReply reply = write(second(), new Mutation.Delete(), read);
        second().delete(KEY, read);

        assertEquals("3", shown("HLEN k"));
        assertEquals(isOn, reply instanceof ReplicaReply.Refused);
        assertEquals(isOn, before.equals(second().object(0, KEY)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void concurrentValueReplacesTheCollection(int earlierSteps) {
        start(Safeguards.ALL, HASH);
        long mark = steps(first(), 0, earlierSteps);
        lanes.forEach(lane -> lane.advance(10));
        second().run("SET k text");
        first().advance(10);

        finish(first(), step(first(), mark));

        assertEquals("text", shown("GET k"));
    }

    /// The last step of the failed replica has reached no other one, and arrives at any later moment, or never.
    /// If both replicas show their copies, those stay as equal siblings.
    @ParameterizedTest
    @CsvSource({"0, 99, 5", "1, 99, 5", "2, 0, 5", "2, 1, 5", "2, 2, 9", "2, 3, 5", "2, 4, 5", "2, 99, 5"})
    void anotherReplicaFinishesAbandonedConversion(int storedSteps, int arrival, int values) {
        start(Safeguards.ALL, "HINCRBY k a 1; HINCRBY k b 2; HSET k c 3 d 4 e 5");
        RowLane failed = first();
        step(failed, steps(failed, 0, storedSteps));
        lanes = lanes.subList(1, 3);

        long mark = 0;
        for (int step = 0; step < 20; step++) {
            if (step == arrival) {
                second().mergeFrom(failed, KEY);
            }
            mark = steps(first(), mark, 1);
            assertEquals("1 2 3 4 5", shown("HMGET k a b c d e"));
        }
        finish(first(), mark);

        assertConverted();
        assertEquals(values, valuesInRows(second()));
    }

    @Test
    void ofTwoConversionsThatStartTogetherOneContinues() {
        start(Safeguards.ALL, HASH);
        long earlier = step(first(), 0);
        second().advance(1);
        long later = step(second(), 0);
        heal();

        var yielded = (ReplicaReply.Executed) write(first(), new ConvertHead(earlier, 0), null);
        finish(second(), later);

        assertEquals(
                HeadConversion.DONE,
                WriteResult.decode(Objects.requireNonNull(yielded).result()));
        assertEquals("1 2 3", shown("HMGET k a b c"));
        assertConverted();
        assertEquals(3, valuesInRows(first()));
    }

    private static long valuesInRows(RowLane lane) {
        return lane.objects.entrySet().stream()
                .filter(row -> row.getKey().isElementRow())
                .flatMap(row -> row.getValue().siblings().stream())
                .filter(Sibling::isValue)
                .count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void coordinatorWaitsForReplicaThatIsCutOff(boolean isOn) {
        var nodes = new ThreeNodes(
                "passive:k", true, with(Safeguard.CONVERT_WITH_ALL, isOn), new ConversionSettings(1, 10));
        nodes.useFeatures(BEFORE_ROWS);
        nodes.run("b SADD k x y z; wait 100; wait 100; heal");
        nodes.useFeatures(CommonFeatures.ALL);
        String pause = "wait 10; ".repeat(20);

        nodes.run("cut c; c SREM k x; a SADD k y; " + pause);
        String afterHeal = nodes.shown();

        assertEquals(isOn, afterHeal.equals("{y z}"), afterHeal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"k", "passive:k"})
    void anyWriteStartsConversion(String key) {
        var nodes = new ThreeNodes(key, true, Safeguards.ALL, new ConversionSettings(1, 10));
        nodes.useFeatures(BEFORE_ROWS);
        nodes.run("b HINCRBY k x 1; b HINCRBY k y 2; b HINCRBY k z 3; wait 100; wait 100; heal");
        nodes.useFeatures(CommonFeatures.ALL);

        nodes.run("a HINCRBY k x 10; " + "wait 10; ".repeat(20));

        for (String node : List.of("a", "b", "c")) {
            assertEquals(0, nodes.objectAt(node).valueBytes());
            assertEquals("{x=11 y=2 z=3}", nodes.shownAt(node));
        }
    }

    /// The replicas refuse the rest of the step, so waiting for its deadline would only delay the conversion.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stepIsRetriedSoonAfterItsEpochHasEnded(boolean isExecuted) {
        var nodes = new ThreeNodes("k", true, Safeguards.ALL, new ConversionSettings(1, 10));
        nodes.useFeatures(BEFORE_ROWS);
        nodes.run("b HSET k x 1 y 2 z 3; wait 100; wait 100; heal");
        nodes.useFeatures(CommonFeatures.ALL);
        nodes.run("a HINCRBY k x 10");
        nodes.advance(10);
        nodes.stall(100);
        nodes.deliverUntil(message -> !isExecuted || message instanceof ReplicaReply.Executed);
        assertFalse(nodes.underWay().isEmpty());

        nodes.run("epoch; " + "wait 10; ".repeat(20));

        assertEquals(0, nodes.objectAt("c").valueBytes());
        assertEquals("{x=11 y=2 z=3}", nodes.shown());
    }

    @ParameterizedTest
    @CsvSource({"k, 3, false", "k, 100, true", "passive:k, 100, true"})
    void onlyFrequentReadsStartConversion(String key, int reads, boolean isConverted) {
        var nodes = new ThreeNodes(key, true, Safeguards.ALL, new ConversionSettings(1, 10));
        nodes.useFeatures(BEFORE_ROWS);
        nodes.run("b HSET k x 1 y 2 z 3; wait 100; wait 100; heal");
        nodes.useFeatures(CommonFeatures.ALL);

        nodes.run("a READ k; ".repeat(reads) + "wait 10; ".repeat(20));

        assertEquals(isConverted, nodes.objectAt("c").valueBytes() == 0);
        assertEquals("{x=1 y=2 z=3}", nodes.shown());
    }

    /// A replica that forgot its copies in a power failure could remove an original and leave the copy.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replicasSyncEachStepEvenWithoutFsync(boolean isOn) {
        Key key = Key.of("os:k");
        var converter = new RowLane(1, LIMITS, Safeguards.ALL);
        var other = new RowLane(2, LIMITS, with(Safeguard.SYNC_CONVERSION_STEPS, isOn));
        converter.features = BEFORE_ROWS;
        converter.run("HSET os:k a 1 b 2 c 3");
        converter.features = CommonFeatures.ALL;
        other.mergeFrom(converter, key);
        assertFalse(other.hasSynced);

        converter.handle(new ReplicaRequest.ExecuteWrite(
                RowLane.ROUTING, key, new ConvertHead(0, Long.MAX_VALUE), null, OperationId.CLEANUP, null, false));

        other.mergeFrom(converter, key);
        assertEquals(isOn, other.hasSynced);
    }
}
