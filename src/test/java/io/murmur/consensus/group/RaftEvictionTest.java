package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Usage;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.size.DatabaseSizes;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Counting and eviction in one group of three replicas.
final class RaftEvictionTest {

    private static final int TWO_DATABASES = 0b11;
    private static final long STEP_NANOS = 100_000_000;
    private static final int STEPS = 200;

    private List<TestGroup> all = List.of();
    private TestGroup leader;

    RaftEvictionTest() {
        leader = start(Safeguards.ALL);
    }

    private TestGroup start(Safeguards safeguards) {
        all = TestGroup.three(safeguards);
        all.getFirst().lead(all.get(1), all.get(2));
        return all.getFirst();
    }

    private void startWith(Safeguard safeguard, boolean isOn) {
        leader = start(isOn ? Safeguards.ALL : Safeguards.without(safeguard));
    }

    private Reply run(String... command) {
        return Objects.requireNonNull(leader.ask(new GroupOperation.Command(Request.of(command)), all));
    }

    private void fill(String prefix, int count) {
        IntStream.range(0, count).forEach(i -> run("SET", prefix + i, "0123456789"));
    }

    private void limit(int databases, long bytes) {
        for (TestGroup replica : all) {
            replica.capacity.limitedDatabases = databases;
            replica.capacity.limitBytes = bytes;
        }
    }

    /// Lets time pass, and runs a step of the leader without committing it.
    private void step() {
        leader.nanos += STEP_NANOS;
        leader.keepLimits();
    }

    private void settle() {
        TestGroup.settle(all.toArray(TestGroup[]::new));
    }

    private void work() {
        for (int i = 0; i < STEPS; i++) {
            step();
            settle();
        }
    }

    private void count() {
        limit(TWO_DATABASES, Long.MAX_VALUE);
        work();
    }

    private Usage recount(int database) {
        return leader.allRows().entrySet().stream()
                .filter(row -> row.getKey().database() == database)
                .map(row -> new Usage(1, row.getValue().item().size(row.getKey())))
                .reduce(Usage.NONE, Usage::plus);
    }

    private void assertCountsAreExact() {
        assertEquals(recount(0), leader.capacity.usage(0));
        assertEquals(recount(1), leader.capacity.usage(1));
    }

    @Test
    void countsEveryKindOfChange() {
        count();
        for (String command : List.of(
                "SET a 123",
                "SET a 123456",
                "MSET b 1 c 22",
                "RENAME b longer",
                "RENAME c a",
                "MOVE a 1",
                "COPY longer copy",
                "HSET hash field " + "v".repeat(3_000) + " other " + "w".repeat(30_000),
                "HDEL hash field",
                "SET hash plain",
                "SET brief v PX 10",
                "DEL copy missing")) {
            assertFalse(run(command.split(" ", -1)) instanceof Reply.Failure, command);
            assertCountsAreExact();
        }
        leader.wallMillis += 20;
        leader.expire();
        settle();
        assertEquals(new Usage(2, "longer1hashplain".length()), leader.capacity.usage(0));
        assertEquals(new Usage(1, "a22".length()), leader.capacity.usage(1));
    }

    @Test
    void countsAFlush() {
        fill("key", 20);
        count();
        long token = ((Reply.Int) leader.ask(new FlushStep(FlushStep.Kind.BEGIN, 0, 1), all)).value();
        leader.ask(new FlushStep(FlushStep.Kind.MARK, token, 0), all);
        run("SET", "key1", "new");
        leader.ask(new FlushStep(FlushStep.Kind.PAGE, token, 0), all);
        assertEquals(new Usage(1, "key1new".length()), leader.capacity.usage(0));
    }

    @Test
    void countsExistingKeysWhileClientsWriteAndLeadersChange() {
        fill("key", 200);
        all.forEach(replica -> replica.stepRows = 2);
        limit(TWO_DATABASES, Long.MAX_VALUE);
        for (int i = 0; i < 15; i++) {
            // The scan must see these changes although they are not committed.
            leader.submit(1, 2L * i + 1, "DEL", "key" + i, "key" + (100 + i));
            leader.submit(1, 2L * i + 2, "MSET", "new" + i, "v", "key" + (50 + i), "longer than before");
            step();
            settle();
        }
        assertTrue(leader.capacity.usage(0).keys() < recount(0).keys());
        leader = all.get(1);
        // Otherwise the new leader would hand the group back.
        leader.unreachable.add(all.getFirst().node);
        leader.winWithoutSyncingFirstEntry(all.get(2));
        leader.nanos += STEP_NANOS;
        leader.tick();
        work();
        assertTrue(leader.isLeader());
        assertCountsAreExact();
    }

    @Test
    void removesTheRowWithTheLimit() {
        count();
        assertTrue(leader.allRows().containsKey(HiddenKeys.SIZES));
        limit(0, Long.MAX_VALUE);
        work();
        assertEquals(Map.of(), leader.allRows());
    }

    @Test
    void readsTheReplacedRowOnlyUnderALimit() {
        leader.onDisk.add(Key.of("cold"));
        assertEquals(Replies.OK, run("SET", "cold", "1"));
        count();
        leader.submit(1, 1, "SET", "cold", "123");
        settle();
        assertNull(leader.answer(1, 1));
        leader.loaded();
        settle();
        assertEquals(Replies.OK, leader.answer(1, 1));
        assertCountsAreExact();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void countsWhileTheLeaderHasAnOlderEpoch(boolean isSafeguardOn) {
        startWith(Safeguard.COUNT_STORED_DATABASES, isSafeguardOn);
        count();
        limit(0, Long.MAX_VALUE);
        run("SET", "key", "v");
        count();
        assertEquals(isSafeguardOn, recount(0).equals(leader.capacity.usage(0)));
    }

    @Test
    void evictsTheLeastRecentlyUsedKeysDownToTheLimit() {
        count();
        fill("hot", 50);
        fill("old", 450);
        IntStream.range(0, 50).forEach(i -> leader.capacity.touch(Key.of("hot" + i)));
        long limitBytes = recount(0).bytes() / 2;
        limit(TWO_DATABASES, limitBytes);
        work();
        assertCountsAreExact();
        long bytes = recount(0).bytes();
        assertTrue(bytes <= limitBytes && bytes > limitBytes * 0.95, bytes + " of " + limitBytes);
        assertEquals(500 - recount(0).keys(), leader.capacity.evictions());
        assertTrue(IntStream.range(0, 50).allMatch(i -> leader.has("hot" + i)));
    }

    @Test
    void aLargeCollectionStopsCountingBeforeItsPagesAreFreed() {
        count();
        IntStream.range(0, 300).forEach(_ -> run("RPUSH", "large", "v".repeat(4_000)));
        fill("key", 3);
        limit(TWO_DATABASES, 1_000);
        work();
        assertTrue(leader.allRows().keySet().stream().anyMatch(HiddenKeys::isPage));
        assertFalse(leader.has("large"));
        assertEquals(1, leader.capacity.evictions());
    }

    @Test
    void anEvictionIsADeletionForWatchersCachesAndSubscribers() {
        count();
        run("SET", "key", "v");
        Reply versions = leader.ask(new GroupOperation.Watch(Request.of("WATCH", "key")), all);
        long version = ((Reply.Int) ((Reply.Array) versions).elements().getFirst()).value();
        leader.invalidated.clear();
        limit(TWO_DATABASES, 1);
        work();
        leader.transact(1, 1, new Watched(Key.of("key"), version), Request.of("PING"));
        settle();
        assertEquals(Replies.NULL_ARRAY, leader.answer(1, 1));
        assertEquals(0, leader.invalidated.get(Key.of("key")));
        assertEquals(
                List.of(new Notice.KeyEvent(Notice.EVICTED, "evicted", Key.of("key"))),
                leader.announced.getLast().notices());
    }

    /// The leader evicts more keys than it remembers.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void abortsTheWatchOfAMissingKeyOnlyIfItWasWritten(boolean isWritten) {
        count();
        fill("key", 600);
        Reply versions = leader.ask(new GroupOperation.Watch(Request.of("WATCH", "watched")), all);
        long version = ((Reply.Int) ((Reply.Array) versions).elements().getFirst()).value();
        if (isWritten) {
            run("SET", "watched", "v");
        }
        leader.capacity.idleTimes = key -> key.equals(Key.of("watched")) ? 1 : 0;
        limit(TWO_DATABASES, 1);
        work();
        assertEquals(Usage.NONE, recount(0));
        leader.transact(1, 1, new Watched(Key.of("watched"), version), Request.of("PING"));
        settle();
        assertNotNull(leader.answer(1, 1));
        assertEquals(isWritten, Replies.NULL_ARRAY.equals(leader.answer(1, 1)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sparesAKeyThatHasANewerVersion(boolean isSafeguardOn) {
        startWith(Safeguard.EVICT_NEWEST_ROW_ONLY, isSafeguardOn);
        count();
        leader.capacity.rule = Evictable.EXPIRING;
        run("SET", "key", "old", "EX", "100");
        leader.submit(1, 1, "SET", "key", "permanent");
        limit(TWO_DATABASES, 1);
        IntStream.range(0, STEPS).forEach(_ -> step());
        settle();
        assertEquals(isSafeguardOn, leader.has("key"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sparesAKeyThatATransactionHasLocked(boolean isSafeguardOn) {
        startWith(Safeguard.EVICTION_SPARES_TRANSACTIONS, isSafeguardOn);
        count();
        run("SET", "key", "v");
        var header = new TransactionHeader(
                new TransactionId(new NodeId(7), 0, 1, 1), CommitProtocol.THREE_PHASE, List.of(new GroupId(1)));
        assertNotNull(
                leader.ask(new TransactionStep.Lock(header, false, List.of(), List.of(Key.of("key")), true), all));
        limit(TWO_DATABASES, 1);
        work();
        assertEquals(isSafeguardOn, leader.has("key"));
        assertEquals(0, leader.exhaustedDatabases());
    }

    @Test
    void searchesAgainOnlyWhenAKeyMayBeEvicted() {
        count();
        fill("key", 100);
        leader.capacity.rule = Evictable.EXPIRING;
        limit(TWO_DATABASES, 1);
        work();
        run("SET", "another", "v");
        assertEquals(1, leader.exhaustedDatabases());
        run("EXPIRE", "key7", "100");
        assertEquals(0, leader.exhaustedDatabases());
        work();
        assertFalse(leader.has("key7"));
        assertEquals(100, recount(0).keys());
        assertEquals(1, leader.exhaustedDatabases());
    }

    @Test
    void countsAgainWhenTheCountProvesWrong() {
        count();
        leader.allRows().put(Key.of("uncounted"), new Row(Item.text(new byte[100]), 1));
        run("SET", "key", "v");
        run("DEL", "uncounted");
        assertEquals(
                0b10,
                DatabaseSizes.of(leader.allRows().get(HiddenKeys.SIZES).item()).complete());
        work();
        assertCountsAreExact();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void countsAgainAfterARecovery(boolean isRecovery) {
        fill("key", 20);
        count();
        all.forEach(replica -> replica.allRows().remove(Key.of("key7")));
        leader = all.get(1);
        if (isRecovery) {
            leader.raft.recover(Set.of(leader.node));
        }
        leader.unreachable.add(all.getFirst().node);
        leader.winWithoutSyncingFirstEntry(all.get(2));
        leader.nanos += STEP_NANOS;
        leader.tick();
        work();
        assertTrue(leader.isLeader());
        assertEquals(isRecovery ? 19 : 20, leader.capacity.usage(0).keys());
    }

    @Test
    void measuresTheLargeCollectionsOfAnEarlierRelease() {
        IntStream.range(0, 100).forEach(_ -> run("RPUSH", "large", "v".repeat(1_000)));
        Key key = Key.of("large");
        Row row = leader.allRows().get(key);
        Item unmeasured = new Item(row.item().content(), Item.NEVER);
        assertTrue(unmeasured.needsMeasuring());
        all.forEach(replica -> replica.allRows().put(key, new Row(unmeasured, row.index())));
        count();
        all.forEach(replica -> assertFalse(replica.allRows().get(key).item().needsMeasuring()));
        assertCountsAreExact();
        assertEquals(100_000.0, (double) recount(0).bytes(), 10_000);
    }
}
