package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.state.Change;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupReplicaTest {

    private TestGroup a = TestGroup.three(Safeguards.ALL).getFirst();
    private TestGroup b = a;
    private TestGroup c = a;

    private void three(Safeguards safeguards) {
        List<TestGroup> three = TestGroup.three(safeguards);
        a = three.get(0);
        b = three.get(1);
        c = three.get(2);
    }

    @BeforeEach
    void three() {
        three(Safeguards.ALL);
    }

    @Test
    void answersWriteWhenMajorityHasIt() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v");
        a.sync();
        assertNull(a.answer(1, 1));
        TestGroup.settle(a, b);
        assertEquals(Replies.OK, a.answer(1, 1));
    }

    @Test
    void answersReadOnlyAfterConfirmingLeadership() {
        three(Safeguards.ALL);
        assertNull(readFromDeposedLeader());
        three(Safeguards.without(Safeguard.CONFIRM_READS));
        assertNotNull(readFromDeposedLeader());
    }

    /// Reads from a leader that does not know yet that another leader was elected.
    private @Nullable Reply readFromDeposedLeader() {
        a.lead(b, c);
        b.lead(c);
        a.submit(1, 1, "GET", "k");
        TestGroup.settle(a, b, c);
        return a.answer(1, 1);
    }

    @Test
    void listsUncommittedKeysAndWaitsForCommit() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "old", "v");
        TestGroup.settle(a, b, c);
        a.submit(1, 2, "RENAME", "old", "new");
        a.transact(2, 1, Request.of("KEYS", "*"));
        a.deliver(b);
        b.deliver(a);
        assertNull(a.answer(2, 1));
        TestGroup.settle(a, b, c);
        assertEquals(Reply.array(Reply.array(Reply.bulk("new"))), a.answer(2, 1));
    }

    @Test
    void answersReadOnlyWhenResultIsCommitted() {
        assertNull(readOfWriteThatMayBeLost());
        three(Safeguards.without(Safeguard.ANSWER_AFTER_COMMIT));
        assertEquals(Reply.bulk("v"), readOfWriteThatMayBeLost());
    }

    /// The followers confirm the leader before they have synced the write.
    private @Nullable Reply readOfWriteThatMayBeLost() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v");
        a.submit(2, 1, "GET", "k");
        a.deliver(b);
        b.deliver(a);
        return a.answer(2, 1);
    }

    @Test
    void listsNoKeysWhileAWriteToAReservedKeyMayStillCommit() {
        assertInstanceOf(Reply.Failure.class, listBehindWriteToReservedKey());
        TestGroup.settle(a, b, c);
        a.submit(3, 1, "KV.LIST", "0", "10", "0");
        TestGroup.settle(a, b, c);
        assertEquals(Reply.array(Reply.number(0), new Reply.Bool(true), Reply.bulk("reserved")), a.answer(3, 1));

        three(Safeguards.without(Safeguard.SEARCH_AFTER_WRITES));
        assertEquals(Reply.array(Reply.number(0), new Reply.Bool(true)), listBehindWriteToReservedKey());
    }

    private @Nullable Reply listBehindWriteToReservedKey() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "reserved", "v");
        a.submit(2, 1, "KV.LIST", "0", "10", "0");
        a.deliver(b);
        b.deliver(a);
        return a.answer(2, 1);
    }

    @Test
    void answersReadOfOtherKeysBeforeTheWrite() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v");
        a.submit(2, 1, "GET", "other");
        a.deliver(b);
        b.deliver(a);
        assertEquals(Replies.NULL, a.answer(2, 1));
        assertNull(a.answer(1, 1));
    }

    @Test
    void nextLeaderGivesSameReplyToRetriedCommand() {
        assertEquals(Reply.number(1), repeatAtNextLeader());
        three(Safeguards.without(Safeguard.REMEMBER_RESULTS));
        assertEquals(Reply.number(2), repeatAtNextLeader());
    }

    private @Nullable Reply repeatAtNextLeader() {
        a.lead(b, c);
        a.submit(1, 1, "INCR", "n");
        TestGroup.settle(a, b, c);
        b.lead(c);
        b.submit(1, 1, 2, "INCR", "n");
        TestGroup.settle(b, c);
        return b.answer(1, 1);
    }

    @Test
    void duplicateMessageExecutesOnce() {
        a.lead(b, c);
        a.submit(1, 1, "INCR", "n");
        a.submit(1, 1, "INCR", "n");
        a.submit(2, 1, "GET", "n");
        TestGroup.settle(a, b, c);
        assertEquals(Reply.bulk("1"), a.answer(2, 1));
    }

    @Test
    void transactionIsOneEntry() {
        a.lead(b, c);
        long before = a.entries();
        a.transact(1, 1, Request.of("SET", "x", "1"), Request.of("INCR", "y"));
        assertEquals(before + 1, a.entries());
        TestGroup.settle(a, b, c);
        assertEquals(Reply.array(Replies.OK, Reply.number(1)), a.answer(1, 1));
    }

    @Test
    void transactionFailsWhenWatchedKeyHasChanged() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "1");
        a.submit(1, 2, "WATCH", "k", "other");
        TestGroup.settle(a, b, c);
        Reply.Array versions = assertInstanceOf(Reply.Array.class, a.answer(1, 2));
        long version = ((Reply.Int) versions.elements().getFirst()).value();
        assertEquals(Reply.number(-1 - a.entries()), versions.elements().getLast(), "absent as of now");
        a.transact(1, 3, new Watched(Key.of("k"), version), Request.of("SET", "k", "2"));
        a.transact(1, 4, new Watched(Key.of("k"), version), Request.of("SET", "k", "3"));
        a.submit(1, 5, "GET", "k");
        TestGroup.settle(a, b, c);
        assertEquals(Reply.array(Replies.OK), a.answer(1, 3));
        assertEquals(Replies.NULL_ARRAY, a.answer(1, 4));
        assertEquals(Reply.bulk("2"), a.answer(1, 5));
    }

    /// No round of expiry runs, so `WATCH` and `EXEC` are the first to find each expired field.
    @Test
    void transactionFailsOnlyIfAFieldExpiresAfterWatch() {
        a.lead(b, c);
        a.submit(1, 1, "HSET", "h", "first", "1", "second", "2", "stays", "3");
        a.submit(1, 2, "HPEXPIRE", "h", "100", "FIELDS", "1", "first");
        a.submit(1, 3, "HPEXPIRE", "h", "200", "FIELDS", "1", "second");
        TestGroup.settle(a, b, c);
        a.wallMillis += 100;
        a.submit(1, 4, "WATCH", "h");
        TestGroup.settle(a, b, c);
        Reply.Array versions = assertInstanceOf(Reply.Array.class, a.answer(1, 4));
        Watched watched =
                new Watched(Key.of("h"), ((Reply.Int) versions.elements().getFirst()).value());
        a.transact(1, 5, watched, Request.of("HLEN", "h"));
        TestGroup.settle(a, b, c);
        assertEquals(Reply.array(Reply.number(2)), a.answer(1, 5));
        a.wallMillis += 100;
        a.transact(1, 6, watched, Request.of("HLEN", "h"));
        TestGroup.settle(a, b, c);
        assertEquals(Replies.NULL_ARRAY, a.answer(1, 6));
    }

    /// A candidate that received a vote that was since forgotten must lack an entry that a majority holds.
    @Test
    void blankReplicaGetsRowsWhenOthersHoldMajority() {
        a.lead(b, c);
        a.askForRows(c);
        a.sync();
        assertFalse(a.hasSentRowsTo(c));
        TestGroup.settle(a, b);
        assertTrue(a.hasSentRowsTo(c));
        three(Safeguards.without(Safeguard.FILL_AFTER_MAJORITY));
        a.lead(b, c);
        a.askForRows(c);
        assertTrue(a.hasSentRowsTo(c));
    }

    @Test
    void blankReplicaThatWaitsForAMajorityGetsRowsOnceARecoveryBegins() {
        a.lead(b, c);
        a.askForRows(c);
        assertFalse(a.hasSentRowsTo(c));
        a.askForRows(c, true);
        assertTrue(a.hasSentRowsTo(c));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void throttlesRepairOnlyAtAnOperatorsRate(boolean isTuned) {
        a.lead(b, c);
        TestGroup blank = c.withBlankDisk();
        blank.mayCopy = false;
        blank.limitsRepairs = isTuned;
        a.submit(1, 1, "SET", "k", "v");
        a.sync();
        a.deliver(blank);
        blank.tick();

        assertEquals(!isTuned, blank.hasAskedForRows());
    }

    @ParameterizedTest(name = "the rate allows it again: {0}")
    @ValueSource(booleans = {true, false})
    void throttlesCopyButAsksBeforeLeaderForgetsIt(boolean isAllowed) {
        TestGroup joining = TestGroup.joining(new NodeId(4), List.of(a, b, c));
        a.submit(1, 1, "SET", "k", "v");
        TestGroup.settle(a, b, c, joining);
        joining.mayCopy = false;
        joining.tick();
        assertFalse(joining.hasAskedForRows());

        joining.mayCopy = isAllowed;
        joining.nanos += isAllowed ? 0 : 5_000_000_000L;
        joining.tick();
        assertTrue(joining.hasAskedForRows());
    }

    /// Otherwise the batch's replies would be sent when the epoch's entry commits, before the batch's own entry
    /// does.
    @Test
    void openBatchGoesToTheLogBeforeTheEntryOfANewEpoch() {
        a.lead(b, c);
        long next = a.entries() + 1;
        a.submitBeforeEpoch(2, List.of(a, b, c), "SET", "k", "v");
        assertEquals(
                Set.of(Key.of("k")),
                Change.decode(a.raft.entry(next).payload()).items().keySet());

        three(Safeguards.without(Safeguard.END_BATCH_BEFORE_EPOCH));
        a.lead(b, c);
        assertThrows(InvariantViolation.class, () -> a.submitBeforeEpoch(2, List.of(a, b, c), "SET", "k", "v"));
    }

    @Test
    void unreadKeyExpiresOnAllReplicas() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v", "PX", "100");
        a.submit(1, 2, "SET", "other", "v");
        TestGroup.settle(a, b, c);
        a.wallMillis += 100;
        a.expire();
        TestGroup.settle(a, b, c);
        a.submit(1, 3, "GET", "other");
        TestGroup.settle(a, b, c);
        assertFalse(a.has("k"));
        assertTrue(a.has("other"));
    }

    @Test
    void dueExpiryTriggersElectionInIdleGroup() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v", "PX", "100");
        TestGroup.settle(a, b, c);
        a.submit(1, 2, "SET", "other", "v");
        TestGroup.settle(a, b, c);
        b.wallMillis += 100;
        b.unreachable.add(a.node);
        c.unreachable.add(a.node);
        b.expire();
        TestGroup.settle(b, c);
        assertTrue(b.isLeader());
    }

    /// Otherwise the key could reappear after a leader change.
    @Test
    void logsExpiryBeforeReportingKeyAsMissing() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v", "PX", "100");
        TestGroup.settle(a, b, c);
        a.wallMillis += 200;
        long before = a.entries();
        a.submit(1, 2, "GET", "k");
        assertEquals(before + 1, a.entries());
        TestGroup.settle(a, b, c);
        assertEquals(Replies.NULL, a.answer(1, 2));
    }

    @Test
    void nextLeaderContinuesFromLatestTime() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "v", "PX", "100");
        TestGroup.settle(a, b, c);
        a.wallMillis += 99;
        a.submit(1, 2, "SET", "other", "v");
        TestGroup.settle(a, b, c);
        b.wallMillis -= 3_600_000;
        b.lead(c);
        b.submit(1, 3, "PTTL", "k");
        TestGroup.settle(b, c);
        assertEquals(Reply.number(1), b.answer(1, 3));
    }

    @Test
    void onlyCommandWithRowOnDiskWaitsForIt() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "k", "1");
        TestGroup.settle(a, b, c);
        a.onDisk.add(Key.of("k"));
        a.submit(1, 2, "INCR", "k");
        a.submit(2, 1, "SET", "other", "v");
        a.submit(3, 1, "GET", "k");
        TestGroup.settle(a, b, c);
        assertNull(a.answer(1, 2));
        assertEquals(Replies.OK, a.answer(2, 1));
        a.loaded();
        TestGroup.settle(a, b, c);
        assertEquals(Reply.number(2), a.answer(1, 2));
        assertEquals(Reply.bulk("2"), a.answer(3, 1));
    }

    @Test
    void largeAnswersWaitUntilTheCallerHasEarlierOnes() {
        a.lead(b, c);
        a.submit(1, 1, "SET", "large", "x".repeat(1 << 20));
        for (int number = 2; number <= 20; number++) {
            a.submit(1, number, "GET", "large");
        }
        a.submit(2, 1, "GET", "large");
        TestGroup.settle(a, b, c);
        assertNotNull(a.answer(1, 2));
        assertNotNull(a.answer(2, 1), "of another node");
        assertNull(a.answer(1, 20));
        a.submitLast(1, 20, 2, "GET", "large");
        TestGroup.settle(a, b, c);
        assertNotNull(a.answer(1, 20));
    }

    @Test
    void nextLeaderDeliversPendingAnnouncements() {
        a.lead(b, c);
        a.submit(1, 1, "PUBLISH", "news", "done");
        a.deliver(b);
        b.sync();
        assertEquals(List.of(), a.announced, "it is not committed");
        b.lead(c);
        assertEquals(
                List.of(List.of(new Notice.Published(Value.of("news"), Value.of("done"), false))),
                b.announced.stream().map(GroupMessage.Announced::notices).toList());
    }

    @Test
    void limitsWaitingCommandsToLogCapacity() {
        a.lead(b, c);
        a.onDisk.add(Key.of("n"));
        a.submit(1, 1, "INCR", "n");
        a.submit(2, 1, "INCR", "n");
        a.roomBytes = 1;
        a.loaded();
        TestGroup.settle(a, b, c);
        assertEquals(Reply.number(1), a.answer(1, 1));
        assertNull(a.answer(2, 1));
        a.roomBytes = 1;
        a.loaded();
        TestGroup.settle(a, b, c);
        assertEquals(Reply.number(2), a.answer(2, 1));
    }

    @Test
    void expiresLongKeysInEntriesOfBoundedSize() {
        a.lead(b, c);
        for (int i = 1; i <= 100; i++) {
            a.submit(1, i, "SET", i + "k".repeat(60_000), "v", "PX", "1");
        }
        TestGroup.settle(a, b, c);
        a.wallMillis++;
        a.expire();
        assertEquals(1, a.raft.entry(a.entries()).payload().length() >> 20);
    }

    @Test
    void expiresInShortStepsThatKeepUpWithNewKeys() {
        a.lead(b, c);
        a.stepRows = 4;
        for (int i = 1; i <= 20; i++) {
            a.submit(1, i, "SET", "k" + i, "v", "PX", "1");
        }
        TestGroup.settle(a, b, c);
        a.expire();
        a.wallMillis++;
        assertEquals(4, keysInNextExpiry());

        for (int i = 21; i <= 23; i++) {
            a.submit(1, i, "SET", "k" + i, "v", "PX", "1000");
        }
        TestGroup.settle(a, b, c);
        assertEquals(7, keysInNextExpiry());
        assertEquals(4, keysInNextExpiry());
    }

    @Test
    void expiresAsManyKeysAsWereWrittenWhileItIsBehind() {
        a.lead(b, c);
        a.stepRows = 4;
        writeExpiredKeys(1, 1_100);
        assertEquals(1_000, keysInNextExpiry());

        a.hasManyExpired = true;
        assertEquals(4, keysInNextExpiry());
        writeExpiredKeys(2, 9_000);
        assertEquals(8_000, keysInNextExpiry());
        assertEquals(1_008, keysInNextExpiry());
        assertEquals(4, keysInNextExpiry());
    }

    @Test
    void lengthensStepsWhileClientsWriteMoreThanOneStepDeletes() {
        a.lead(b, c);
        a.stepRows = 0;
        a.hasManyExpired = true;
        writeExpiredKeys(1, 72_000);
        long before = a.entries();
        a.expire();
        assertEquals(
                9_000,
                LongStream.rangeClosed(before + 1, a.entries())
                        .map(index -> Change.decode(a.raft.entry(index).payload())
                                .items()
                                .size())
                        .sum());
    }

    /// One entry holds only 18 of these keys.
    @Test
    void keepsUpWithClientsThatWriteLongKeys() {
        a.lead(b, c);
        a.stepRows = 0;
        a.hasManyExpired = true;
        List<String> keys =
                IntStream.range(0, 40).mapToObj(i -> i + "k".repeat(60_000)).toList();
        for (int i = 0; i < keys.size(); i++) {
            a.submit(1, i + 1, "SET", keys.get(i), "v", "PX", "1");
        }
        TestGroup.settle(a, b, c);
        a.wallMillis++;
        a.expire();
        TestGroup.settle(a, b, c);
        assertEquals(0, keys.stream().filter(a::has).count());
    }

    @Test
    void boundsStepOfLongKeysBesideManyShortWrites() {
        assertEquals(4, entriesInExpiryOfLongKeys());
    }

    @Test
    void endsStepOfExpiryWhenTheLogHasNoSpace() {
        a.mayWrite = false;
        assertEquals(1, entriesInExpiryOfLongKeys());
    }

    /// The writes of short keys ask for a step that deletes all long keys, which would take six entries.
    private long entriesInExpiryOfLongKeys() {
        a.lead(b, c);
        for (int i = 1; i <= 100; i++) {
            a.submit(1, i, "SET", i + "k".repeat(60_000), "v", "PX", "1");
        }
        TestGroup.settle(a, b, c);
        a.expire();
        for (int i = 101; i <= 200; i++) {
            a.submit(1, i, "SET", "k" + i, "v", "PX", "1000");
        }
        TestGroup.settle(a, b, c);
        a.wallMillis++;
        a.hasManyExpired = true;
        long before = a.entries();
        a.expire();
        return a.entries() - before;
    }

    private void writeExpiredKeys(long number, int count) {
        Request[] writes = IntStream.range(0, count)
                .mapToObj(key -> Request.of("SET", number + ":" + key, "v", "PX", "1"))
                .toArray(Request[]::new);
        a.transact(1, number, writes);
        TestGroup.settle(a, b, c);
        a.wallMillis++;
    }

    private int keysInNextExpiry() {
        a.expire();
        int keys = Change.decode(a.raft.entry(a.entries()).payload()).items().size();
        TestGroup.settle(a, b, c);
        return keys;
    }
}
