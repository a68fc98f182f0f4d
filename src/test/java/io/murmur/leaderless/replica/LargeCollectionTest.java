package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.testing.Full;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the rules of large collections on two replicas. A test with a parameter also shows what its safeguard
/// prevents.
@Execution(ExecutionMode.CONCURRENT)
class LargeCollectionTest {
    private static final Key KEY = Key.of("k");
    private static final RowLimits SMALL = new RowLimits(1, 16, 0);

    private RowLane first = new RowLane(1, SMALL, Safeguards.ALL);
    private RowLane second = new RowLane(2, SMALL, Safeguards.ALL);

    private void start(RowLimits limits, Safeguards safeguards) {
        first = new RowLane(1, limits, safeguards);
        second = new RowLane(2, limits, safeguards);
    }

    private void start(Safeguard safeguard, boolean isOn) {
        start(SMALL, isOn ? Safeguards.ALL : Safeguards.without(safeguard));
    }

    private static String words(String pattern, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> pattern.replace("#", Integer.toString(i)))
                .collect(Collectors.joining(" "));
    }

    private void share(String command) {
        first.run(command);
        second.pull(first, KEY);
    }

    private void heal() {
        first.pull(second, KEY);
        second.pull(first, KEY);
        first.pull(second, KEY);
    }

    private void assertBoth(Reply expected, String command) {
        assertEquals(expected, first.run(command));
        assertEquals(expected, second.run(command));
    }

    @ParameterizedTest
    @CsvSource({"SADD, m#", "HSET, f# v#", "ZADD, # m#"})
    void costFollowsTheChange(String command, String element) {
        start(RowLimits.DEFAULT, Safeguards.ALL);
        first.run(command + " k " + words(element, 0, 60));
        share(command + " k " + words(element, 60, 10_500));
        first.run(command + " k " + words(element, 20_000, 20_001));
        assertTrue(first.writtenBytes() < 8 << 10, first.writtenBytes() + " bytes");
        RowDelta missed = second.pull(first, KEY).getFirst();
        assertEquals(1, missed.rows().size());
        assertTrue(missed.encodedBytes() < 512, missed.encodedBytes() + " bytes");
    }

    @Test
    void keepsTheChangesOfBothSides() {
        share("SADD k " + words("m#", 0, 300));
        first.run("SREM k " + words("m#", 0, 100));
        first.run("SADD k " + words("a#", 0, 100));
        second.run("SREM k " + words("m#", 50, 200));
        second.run("SADD k m0");
        heal();
        assertBoth(Reply.number(201), "SCARD k");
        assertBoth(Reply.array(Reply.number(1), Reply.number(0), Reply.number(0)), "SMISMEMBER k m0 m1 m199");
    }

    @Test
    void sendsACollectionOfModerateSizeInOneStep() {
        start(new RowLimits(1, 16, 100), Safeguards.ALL);
        first.run("HSET k " + words("f# 1", 0, 100));
        assertEquals(1, second.pull(first, KEY).size());
        first.run("HSET k " + words("f# 2", 0, 101));
        assertEquals(7, second.pull(first, KEY).size());
    }

    /// Other clients of the lane wait for each step.
    @Test
    void sendsThousandsOfElementsInSteps() {
        start(RowLimits.DEFAULT, Safeguards.ALL);
        first.run("SADD k " + words("m#", 0, 2_000));
        assertEquals(4, second.pull(first, KEY).size());
        assertBoth(Reply.number(2_000), "SCARD k");
    }

    @Test
    void freesDeletedRowsInSteps() {
        first.run("ZADD k " + words("# m#", 0, 500));
        first.run("DEL k");
        assertTrue(first.objects.size() > 500 - SMALL.stepRows());
        assertEquals(Reply.number(0), first.run("ZCARD k"));
        first.maintain();
        assertEquals(Set.of(KEY), first.objects.keySet());
        assertEquals(Map.of(), first.local);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void addsTheElementsOfAReleasedCollectionToTheTreeInSteps(boolean hasKey) {
        var released = new RowLane(3, RowLimits.above(0), Safeguards.ALL);
        released.run("SADD k " + words("m#", 0, 1_000));
        first.mergeFrom(released, KEY);
        if (hasKey) {
            second.mergeFrom(released, KEY);
        }
        second.merge(KEY, first.write("SADD k new"));
        int bytesAfterOneStep = bytesOf(second.local);
        second.merge(KEY, first.write("SREM k m0 m999"));
        second.maintain();
        assertTrue(bytesAfterOneStep < bytesOf(second.local) / 5, bytesAfterOneStep + " bytes");
        assertBoth(Reply.number(999), "SCARD k");
        assertBoth(Reply.array(Reply.number(0), Reply.number(1), Reply.number(0)), "SMISMEMBER k m0 m998 m999");
    }

    @Test
    @Full
    void removingACountOfAReleasedCollectionReadsFewRows() {
        var released = new RowLane(3, RowLimits.above(0), Safeguards.ALL);
        IntStream.range(0, 1_000).forEach(number -> released.run("ZINCRBY k 1 m" + number));
        first.mergeFrom(released, KEY);
        first.run("ZADD k 1 new");
        first.maintain();
        first.reads = 0;
        first.run("ZREM k m7");
        assertTrue(first.reads < 20, first.reads + " objects read");
        assertEquals(Reply.number(1_000), first.run("ZCARD k"));
    }

    @Test
    void renamingMovesTheElementsOfAReleasedCollectionIntoRows() {
        var released = new RowLane(3, RowLimits.above(0), Safeguards.ALL);
        released.run("SADD {k}old " + words("m#", 0, 1_000));
        first.mergeFrom(released, Key.of("{k}old"));
        first.run("RENAME {k}old k");
        first.maintain();
        first.run("SADD k new");
        assertTrue(first.writtenBytes() < 8 << 10, first.writtenBytes() + " bytes");
        assertEquals(Reply.number(1_001), first.run("SCARD k"));
    }

    private static int bytesOf(Map<Value, Value> rows) {
        return rows.values().stream().mapToInt(Value::length).sum();
    }

    @Test
    void additionsSurviveAConcurrentDelete() {
        share("SADD k " + words("old#", 0, 200));
        second.run("DEL k");
        first.run("SADD k old0 " + words("new#", 0, 100));
        heal();
        assertBoth(Reply.number(101), "SCARD k");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIncrementBesideADeleteCountsAlone(boolean isOn) {
        start(Safeguard.KEEP_DELETED_SUMS, isOn);
        first.run("HSET k a 1 b 2");
        share("HINCRBY k n 10");
        second.run("DEL k");
        first.run("HINCRBY k n 1");
        heal();
        assertBoth(Reply.bulk(isOn ? "1" : "0"), "HGET k n");
    }

    /// Only `second` knows the sum that it deletes, because `first` has replaced that sum with its next increment.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredRowKeepsItsDeletedSum(boolean isOn) {
        start(Safeguard.RESTORE_DELETED_SUMS, isOn);
        Key row = ElementRows.keyOf(KEY, Value.of("n"));
        first.run("HSET k a 1 b 2");
        share("HINCRBY k n 10");
        second.damage(row);
        second.run("DEL k");
        first.run("HINCRBY k n 1");
        second.mergeFrom(first, KEY);
        second.restoreFrom(first, row);
        heal();
        assertBoth(Reply.bulk(isOn ? "1" : "0"), "HGET k n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRowThatIsDamagedAfterItsSweepKeepsItsDeletedSum(boolean isOn) {
        start(Safeguard.RESTORE_DELETED_SUMS, isOn);
        Key row = ElementRows.keyOf(KEY, Value.of("n"));
        first.run("HSET k a 1 b 2");
        share("HINCRBY k n 10");
        second.run("DEL k");
        second.maintain();
        second.damage(row);
        first.run("HINCRBY k n 1");
        second.mergeFrom(first, KEY);
        second.restoreFrom(first, row);
        heal();
        assertBoth(Reply.bulk(isOn ? "1" : "0"), "HGET k n");
    }

    @Test
    void addsIncrementsInTheHeadAndInARow() {
        first.run("HSET k a 1 b 2");
        first.run("HINCRBY k n 10");
        second.run("HINCRBY k n 5");
        heal();
        share("HINCRBYFLOAT k n 0.5");
        assertBoth(Reply.bulk("15.5"), "HGET k n");
        share("HSET k n 1");
        assertBoth(Reply.bulk("1"), "HGET k n");
    }

    @Test
    void anUnseenExpirySparesOnlyLaterElements() {
        share("SADD k a b");
        second.run("PEXPIRE k 100");
        first.run("SADD k before");
        first.advance(200);
        second.advance(200);
        first.run("SADD k after");
        heal();
        assertBoth(new Reply.Set(List.of(Reply.bulk("after"))), "SMEMBERS k");
    }

    @Test
    void theHeadEndsWithTheLastField() {
        first.run("HSET k a 1 b 2");
        first.run("HPEXPIRE k 100 FIELDS 1 a");
        assertEquals(Expiry.NEVER, first.object(0, KEY).expiresAt());
        first.run("HDEL k b");
        assertEquals(TestLane.WALL + 100, first.object(0, KEY).expiresAt());
    }

    @Test
    void theHeadEndsAfterConcurrentRemovals() {
        share("SADD k a b");
        first.run("SREM k a");
        second.run("SREM k b");
        heal();
        assertFalse(first.object(0, KEY).isAlive());
        assertFalse(second.object(0, KEY).isAlive());
    }

    @Test
    void theHeadStatesTheSizeAfterAMerge() {
        first.run("SADD k " + words("a#", 1_000, 1_500));
        second.run("SADD k " + words("b#", 1_000, 1_500));
        heal();
        assertEquals(5_000, second.object(0, KEY).bytesWithRows());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeadThatArrivesFirstLosesNoRows(boolean isOn) {
        start(Safeguard.END_ONLY_COMPLETE_COLLECTION, isOn);
        share("ZADD k 1 a 2 b");
        first.run("ZADD k 3 c");
        second.mergeFrom(first, KEY);
        second.run("ZPOPMIN k 10");
        heal();
        assertBoth(Reply.number(isOn ? 1 : 0), "ZCARD k");
    }

    @Test
    void renameDeletesOnlyTheRowsThatItHasRead() {
        share("SADD k a b");
        first.run("SADD k c");
        second.mergeFrom(first, KEY);
        second.run("RENAME k other");
        heal();
        assertBoth(new Reply.Set(List.of(Reply.bulk("c"))), "SMEMBERS k");
    }

    /// The field `inHead` is written after the row of `missed`, which has not arrived and must survive the delete.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionDeletesWhatItHasReadBehindAMissingRow(boolean isOn) {
        // Only a sloppy namespace, or one that has lost the row, runs a transaction in this state.
        Safeguard hiding = Safeguard.HIDE_PARTIAL_WRITES;
        start(
                SMALL,
                isOn
                        ? Safeguards.without(hiding)
                        : Safeguards.without(hiding, Safeguard.DELETE_ELEMENTS_BEHIND_MISSING_ROWS));
        first.run("HSET k inHead old");
        share("HSET k inRow old");
        first.run("HSET k missed new");
        first.run("HSET k inHead new");
        second.mergeFrom(first, KEY);
        assertEquals(
                Reply.array(Reply.bulk("new"), Reply.number(1)),
                second.run(TestLane.WALL, List.of(Request.of("HGET", "k", "inHead"), Request.of("DEL", "k"))));
        heal();
        assertBoth(
                Reply.array(isOn ? Replies.NULL : Reply.bulk("new"), Replies.NULL, Reply.bulk("new")),
                "HMGET k inHead inRow missed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRowWaitsForItsHead(boolean isOn) {
        start(Safeguard.ROW_NEEDS_HEAD, isOn);
        share("HSET k a 1 b 2");
        second.run("HSET k a 3");
        first.mergeFrom(second, ElementRows.keyOf(KEY, Value.of("a")));
        assertEquals(isOn ? Reply.bulk("1") : Replies.NULL, first.run("HGET k a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLaterWriteDoesNotHideAMissedOne(boolean isOn) {
        start(Safeguard.ROWS_NEED_BASE, isOn);
        share("SADD k a b");
        first.run("SADD k missed");
        second.merge(KEY, first.write("SADD k later"));
        second.pull(first, KEY);
        assertEquals(Reply.number(isOn ? 1 : 0), second.run("SISMEMBER k missed"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeadIsPurgedAfterItsRows(boolean isOn) {
        start(Safeguard.PURGE_ROWS_BEFORE_HEAD, isOn);
        first.run("SADD k " + words("m#", 0, 100));
        first.run("DEL k");
        first.purge(KEY);
        first.purge(KEY);
        assertEquals(isOn, first.objects.isEmpty());
    }

    /// The first byte of a local key is 1 for the summary, and 2 for a page.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void rebuildsDamagedLocalRows(int kind) {
        share("ZADD k " + words("# m#", 0, 300));
        second.local.replaceAll((key, value) -> key.bytes()[0] == kind ? Value.of("damaged") : value);
        share("ZADD k 0.5 late");
        assertEquals(first.run("ZRANGE k 0 -1 WITHSCORES"), second.run("ZRANGE k 0 -1 WITHSCORES"));
        second.maintain();
        assertFalse(second.local.containsValue(Value.of("damaged")));
    }

    @Test
    void combinesSeveralTreesAndLongNames() {
        String name = "n".repeat(300) + "#";
        first.run("SADD k " + words(name, 0, 200));
        first.run("SADD other " + words(name, 150, 400));
        assertEquals(Reply.number(50), first.run("SINTERSTORE both k other"));
        first.run("RENAME other k");
        assertEquals(Reply.number(50), first.run("SINTERCARD 2 k both"));
        assertEquals(Reply.number(250), first.run("SCARD k"));
    }

    @Test
    void anOlderValueReturnsWhenTheNewerOneExpires() {
        share("HSET k " + words("f# 1", 0, 100));
        first.run("HSET k f0 lasting");
        second.advance(1);
        second.run("HSETEX k PX 100 FIELDS 1 f0 brief");
        heal();
        assertBoth(Reply.bulk("brief"), "HGET k f0");
        first.advance(200);
        second.advance(200);
        assertBoth(Reply.bulk("lasting"), "HGET k f0");
    }

    @Test
    void boundsTheBytesThatSmallRemovalsLoad() {
        String value = "v".repeat(1_000_000);
        IntStream.range(0, 40).forEach(field -> second.merge(KEY, first.write("HSET k f" + field + " " + value)));
        List<Value> names =
                IntStream.range(0, 39).mapToObj(field -> Value.of("f" + field)).toList();
        assertEquals(
                new ReplicaReply.Refused(1, Refusal.TOO_MANY_ELEMENTS),
                first.handle(new ReplicaRequest.ExecuteWrite(
                        RowLane.ROUTING,
                        KEY,
                        new RemoveElements(KeyType.HASH, names),
                        null,
                        new OperationId(9, 1),
                        null,
                        true)));
        Map<Key, StoredObject> removals = new TreeMap<>();
        names.forEach(name -> removals.putAll(first.write("HDEL k " + name).rows()));
        var missed = new RowDelta(
                first.object(0, KEY),
                removals,
                List.of(),
                VersionVector.EMPTY,
                first.version(KEY).newest(),
                false);
        assertEquals(new ReplicaReply.Refused(1, Refusal.BEHIND), second.merge(KEY, missed));
        assertInstanceOf(ReplicaReply.RowsHeld.class, second.merge(KEY, missed));

        assertBoth(Reply.number(1), "HLEN k");
    }

    /// `RENAME` would otherwise split the elements of one write between two keys.
    @Test
    void pageReportsRowsThatHaveNotArrived() {
        share("SADD k a b");
        first.run("SADD k c d");
        second.mergeFrom(first, KEY);
        assertTrue(second.readContent(KEY).lacksRows());
        second.pull(first, KEY);
        assertFalse(second.readContent(KEY).lacksRows());
    }

    @ParameterizedTest
    @CsvSource({"SADD k c d, c, true", "SREM k a b, a, true", "SADD k c d, c, false"})
    void programWaitsForRestOfAWrite(String write, String arrived, boolean isOn) {
        start(Safeguard.AWAIT_WHOLE_WRITES, isOn);
        share("SADD k a b z");
        first.run(write);
        second.mergeFrom(first, KEY);
        second.mergeFrom(first, ElementRows.keyOf(KEY, Value.of(arrived)));
        var read = new ReplicaRequest.Execute(
                RowLane.ROUTING, List.of(KEY), ContentPage.programFor(0, 0), OperationId.NONE, true);
        assertEquals(isOn, second.handle(read) instanceof ReplicaReply.NeedsRows);
        second.pull(first, KEY);
        assertInstanceOf(ReplicaReply.Executed.class, second.handle(read));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commandsAskForTheDeletedSumOfAContinuedCount(boolean isOn) {
        start(Safeguard.FETCH_DELETED_SUMS, isOn);
        first.run("HSET k a 1 b 2");
        share("HINCRBY k n 10");
        second.run("DEL k");
        first.run("HINCRBY k n 1");
        first.pull(second, KEY);
        Key row = ElementRows.keyOf(KEY, Value.of("n"));
        var read = new ReplicaRequest.Execute(
                RowLane.ROUTING, List.of(KEY), ContentPage.programFor(0, 0), OperationId.NONE, true);
        if (first.handle(read) instanceof ReplicaReply.NeedsRows needed) {
            assertEquals(List.of(row), needed.lackingSums());
            assertEquals(
                    needed,
                    first.handle(new ReplicaRequest.ExecuteWrite(
                            RowLane.ROUTING,
                            KEY,
                            new AddToElement(KeyType.HASH, Value.of("n"), 1),
                            null,
                            new OperationId(7, 1),
                            null,
                            true)));
            first.mergeFrom(second, row);
            assertEquals(Reply.bulk("1"), first.run("HGET k n"));
            assertEquals(needed, first.handle(read), "the sum is not confirmed yet");
            second.pull(first, KEY);
            first.mergeFrom(second, row);
        }
        assertInstanceOf(ReplicaReply.Executed.class, first.handle(read));
        assertEquals(Reply.bulk(isOn ? "1" : "0"), first.run("HGET k n"));
    }

    /// `first` shows the count as 0, because only `second` has its deleted sum.
    @ParameterizedTest
    @CsvSource({
        "DEL k, true",
        "HDEL k n, true",
        "HSET k n 0, true",
        "page, true",
        "HSET k a 2, false",
        "HGET k n, false"
    })
    void takesACountWithoutItsDeletedSumOnlyAfterAskingAllReplicas(String command, boolean takes) {
        Value program = command.equals("page")
                ? ContentPage.programFor(0, 0, CausalPast.EMPTY)
                : TestRunners.programOf(List.of(Request.of(command.split(" ", -1))))
                        .encode();
        var id = command.equals("page") ? OperationId.NONE : new OperationId(7, 1);
        for (boolean isOn : List.of(false, true)) {
            start(Safeguard.TAKE_ONLY_KNOWN_COUNTS, isOn);
            first.run("HSET k a 1 b 2");
            share("HINCRBY k n 10");
            second.run("DEL k");
            first.run("HINCRBY k n 1");
            first.pull(second, KEY);

            ReplicaReply reply =
                    first.handle(new ReplicaRequest.Execute(RowLane.ROUTING, List.of(KEY), program, id, false));

            if (isOn && takes) {
                assertEquals(
                        List.of(ElementRows.keyOf(KEY, Value.of("n"))),
                        assertInstanceOf(ReplicaReply.NeedsRows.class, reply).lackingSums());
                reply = first.handle(new ReplicaRequest.Execute(
                        RowLane.ROUTING, List.of(KEY), program, id, false, null, false, true));
            }
            assertInstanceOf(ReplicaReply.Executed.class, reply);
        }
    }
}
