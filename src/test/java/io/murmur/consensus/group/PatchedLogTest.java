package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests log entries with patches where they meet restarts, unfinished snapshot transfers and wrong rows.
class PatchedLogTest {

    private static final String VALUE = "v".repeat(500);

    /// A group whose first replica leads, and has written `VALUE` to the keys "a" and "b". All have a checkpoint.
    private record Group(RestartingReplica first, RestartingReplica second, RestartingReplica third) {

        static Group start(Safeguards safeguards) {
            List<RestartingReplica> all = RestartingReplica.three(safeguards);
            all.getFirst().campaign();
            assertEquals(Replies.OK, all.getFirst().execute("MSET", "a", VALUE, "b", VALUE));
            all.forEach(RestartingReplica::checkpoint);
            return new Group(all.get(0), all.get(1), all.get(2));
        }
    }

    private static Safeguards safeguards(boolean hasRule, Safeguard rule) {
        return hasRule ? Safeguards.ALL : Safeguards.without(rule);
    }

    private static int lastEntryBytes(RestartingReplica replica) {
        RaftReplica log = replica.replica.log();
        return log.entry(log.lastIndex()).payload().length();
    }

    @Test
    void logsPatchesOnlyOnceAllNodesCanReadThem() {
        Group group = Group.start(Safeguards.ALL);
        group.first.mayPatchRows = false;
        group.first.execute("APPEND", "a", "1");
        assertTrue(lastEntryBytes(group.first) > VALUE.length());

        group.first.mayPatchRows = true;
        // A follower can learn of the new feature level later than its leader.
        group.second.mayPatchRows = false;
        group.first.execute("APPEND", "a", "2");
        assertTrue(lastEntryBytes(group.first) < VALUE.length() / 5);
        assertEquals(group.first.rows, group.second.rows);

        group.first.restart();
        group.first.campaign();
        assertEquals(Reply.bulk(VALUE + "12"), group.first.execute("GET", "a"));
    }

    /// The third replica fetches rows that are ahead of its log, and restarts. It then receives the log from the
    /// second replica, and becomes the only one that can lead.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leadsAfterInterruptedSnapshotTransfer(boolean hasRule) {
        Group group = Group.start(safeguards(hasRule, Safeguard.SKIP_PATCH_BEHIND_SNAPSHOT));
        group.third.isUp = false;
        group.first.execute("APPEND", "a", "1");
        group.first.execute("APPEND", "b", "1");
        group.first.execute("APPEND", "a", "2");
        group.first.execute("DEL", "b");
        group.first.checkpoint();
        group.third.pagesAllowed = 1;
        group.third.restart();
        group.third.campaign();
        assertEquals(group.first.rows, group.third.rows);
        group.third.checkpoint();

        group.first.isUp = false;
        group.third.restart();
        group.second.campaign();
        assertEquals(Reply.number(VALUE.length() + 3), group.second.execute("APPEND", "a", "3"));

        group.second.isUp = false;
        group.first.restart();
        group.third.restart();
        group.first.campaign();
        group.third.campaign();
        assertEquals(hasRule, group.third.replica.isLeader());
        if (hasRule) {
            assertEquals(Reply.bulk(VALUE + "123"), group.third.execute("GET", "a"));
            assertEquals(group.first.rows, group.third.rows);
        }
    }

    /// An earlier reply would name an index before the row. A local session could then read an older value.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readOfRowWithSkippedPatchWaitsForCommit(boolean hasRule) {
        Group group = Group.start(safeguards(hasRule, Safeguard.READ_AWAITS_SKIPPED_PATCH));
        group.third.isUp = false;
        group.first.execute("APPEND", "a", "1");
        group.first.checkpoint();
        group.third.pagesAllowed = 1;
        group.third.restart();
        group.third.campaign();
        group.third.checkpoint();
        group.first.isUp = false;
        group.third.restart();
        group.second.campaign();

        group.second.isUp = false;
        group.first.restart();
        group.third.restart();
        group.third.syncsAsLeader = false;
        group.third.campaign();
        assertEquals(Reply.bulk(VALUE), group.third.execute("GET", "b"));
        assertEquals(hasRule, group.third.execute("GET", "a") == null);

        group.third.syncsAsLeader = true;
        assertEquals(Reply.bulk(VALUE + "1"), group.third.execute("GET", "a"));
    }

    /// The third replica keeps the newer row of "a" from an interrupted transfer, because the key is unchanged in the
    /// older snapshot of the next leader. A session would see one half of the `MSET`.
    @Test
    void answersNoLocalReadsFromSnapshotBeforeFirstCommitOfLeader() {
        Group group = Group.start(Safeguards.ALL);
        group.third.isUp = false;
        group.first.execute("SET", "b", "old");
        group.second.checkpoint();
        group.first.execute("MSET", "a", "new", "b", "new");
        interruptTransferToThird(group);

        group.first.isUp = false;
        group.second.restart();
        group.second.syncsAsLeader = false;
        group.third.pagesAllowed = Integer.MAX_VALUE;
        group.second.campaign();
        assertEquals(group.first.rows.get(Key.of("a")), group.third.rows.get(Key.of("a")));
        assertEquals(group.second.rows.get(Key.of("b")), group.third.rows.get(Key.of("b")));
        assertFalse(group.third.replica.local().isUsable());

        group.second.syncsAsLeader = true;
        group.second.settle();
        assertEquals(group.first.rows, group.third.rows);
        assertTrue(group.third.replica.local().isUsable());

        group.third.checkpoint();
        group.third.restart();
        group.third.campaign();
        assertTrue(group.third.replica.local().isUsable());
    }

    /// The delayed message names a commit index from before the page, so the replica seems to have caught up.
    @Test
    void answersNoLocalReadsFromPartOfSnapshotAfterRestart() {
        Group group = Group.start(Safeguards.ALL);
        RaftReplica log = group.first.replica.log();
        var delayed =
                new RaftMessage.Append(log.term(), log.lastIndex(), log.term(), List.of(), log.commitIndex(), 0, 0);
        group.third.isUp = false;
        group.first.execute("SET", "a", "new");
        interruptTransferToThird(group);
        group.third.checkpoint();

        group.third.restart();
        group.third.replica.receive(group.first.node(), delayed, group.third);
        assertFalse(group.third.replica.local().isUsable());

        group.third.pagesAllowed = Integer.MAX_VALUE;
        group.third.campaign();
        assertTrue(group.third.replica.local().isUsable());
    }

    /// Restarts the third replica, which receives all rows of the first one, but not the end of the snapshot.
    private static void interruptTransferToThird(Group group) {
        group.first.checkpoint();
        group.third.pagesAllowed = 1;
        group.third.restart();
        group.third.campaign();
        assertEquals(group.first.rows, group.third.rows);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replacesAllRowsAfterWrongBase(boolean hasRule) {
        Group group = Group.start(safeguards(hasRule, Safeguard.WRONG_BASE_NEEDS_SNAPSHOT));
        group.third.rows.clear();
        group.first.execute("APPEND", "a", "1");
        assertEquals(hasRule, group.first.rows.equals(group.third.rows));
        assertEquals(GroupMessage.Condition.WHOLE, group.third.replica.status().condition());
    }

    @Test
    void appliesEntriesThatWereCommittedWhileRepairedRowsWereStored() {
        Group group = Group.start(Safeguards.ALL);
        group.third.rows.remove(Key.of("a"));
        group.third.storesSnapshots = false;
        group.first.execute("APPEND", "a", "1");
        assertTrue(group.third.replica.hasSnapshot());

        group.first.execute("APPEND", "a", "2");
        group.third.checkpoint();
        assertEquals(group.first.rows, group.third.rows);
    }

    @Test
    void replicaWithWrongRowsCountsForMajorityAndDoesNotServe() {
        Group group = Group.start(Safeguards.ALL);
        group.third.rows.remove(Key.of("a"));
        group.third.pagesAllowed = 0;
        group.first.execute("APPEND", "a", "1");
        assertEquals(
                GroupMessage.Condition.FETCHING, group.third.replica.status().condition());
        assertFalse(group.third.replica.log().isUpToDate());

        group.first.isUp = false;
        group.third.execute("PING");
        group.second.campaign();
        assertTrue(group.second.replica.isLeader());
        assertEquals(Reply.number(VALUE.length() + 2), group.second.execute("APPEND", "a", "2"));

        group.third.pagesAllowed = Integer.MAX_VALUE;
        IntStream.range(0, 3).forEach(_ -> group.third.settle());
        assertEquals(group.second.rows, group.third.rows);
    }

    @Test
    void replicaWithWrongRowsKeepsOnlyLimitedEntries() {
        Group group = Group.start(Safeguards.ALL);
        group.third.rows.remove(Key.of("a"));
        group.third.pagesAllowed = 0;
        group.first.execute("APPEND", "a", "1");
        String large = "v".repeat(900_000);
        IntStream.range(0, 25).forEach(i -> group.first.execute("SET", "large", i + large));
        RaftReplica log = group.third.replica.log();
        assertTrue(log.lastIndex() < group.first.replica.log().lastIndex());

        group.third.pagesAllowed = Integer.MAX_VALUE;
        IntStream.range(0, 3).forEach(_ -> group.third.settle());
        group.first.execute("APPEND", "a", "2");
        assertEquals(group.first.rows, group.third.rows);
    }

    @Test
    void newLeaderStepsDownIfInheritedPatchDoesNotFit() {
        Group group = Group.start(Safeguards.ALL);
        group.first.execute("APPEND", "a", "1");
        group.first.storedRows.remove(Key.of("a"));
        group.first.restart();
        group.first.campaign();

        RestartingReplica leader = group.second.replica.isLeader() ? group.second : group.third;
        assertEquals(Reply.bulk(VALUE + "1"), leader.execute("GET", "a"));
        assertEquals(leader.rows, group.first.rows);
    }

    /// The missing row is on the second page. After the first page, it looks like a row that the transfer has deleted.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void continuesRepairAfterRestart(boolean hasRule) {
        Group group = Group.start(safeguards(hasRule, Safeguard.REMEMBER_WRONG_ROWS));
        Stream<String> pairs = IntStream.range(0, 1_100).boxed().flatMap(i -> Stream.of("k" + i, VALUE));
        group.first.execute(Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
        Key last = group.third.rows.pollLastEntry().getKey();
        group.third.pagesAllowed = 1;
        group.first.execute("APPEND", last.toString(), "1");
        group.third.checkpoint();

        group.third.restart();
        group.third.pagesAllowed = Integer.MAX_VALUE;
        group.third.campaign();
        assertEquals(hasRule, group.first.rows.equals(group.third.rows));
    }

    @Test
    void lastSurvivorLeadsWithWrongRowsOnlyInRecovery() {
        Group group = Group.start(Safeguards.ALL);
        group.third.rows.remove(Key.of("a"));
        group.third.pagesAllowed = 0;
        group.first.execute("APPEND", "a", "1");
        group.first.isUp = false;
        group.second.isUp = false;
        group.third.settle();
        group.second.loseDisk();
        // A command makes a replica campaign if its leader is down.
        group.third.execute("PING");
        assertFalse(group.third.replica.isLeader());

        group.second.replica.recover(Set.of(group.third.node()));
        group.third.replica.recover(Set.of(group.third.node()));
        group.third.execute("PING");
        assertEquals(Reply.bulk(VALUE), group.third.execute("GET", "b"));
        assertEquals(group.third.rows, group.second.rows);
    }

    /// A surviving node reports the end of its recovery within a second, whether or not its groups have leaders.
    @Test
    void lastSurvivorLeadsWithWrongRowsAfterItsNodeIsFilled() {
        Group group = Group.start(Safeguards.ALL);
        group.third.rows.remove(Key.of("a"));
        group.third.pagesAllowed = 0;
        group.first.execute("APPEND", "a", "1");
        group.first.isUp = false;
        group.third.checkpoint();
        group.third.restart();
        group.second.loseDisk();
        group.second.pagesAllowed = 0;

        Set<NodeId> survivors = Set.of(group.third.node());
        group.second.replica.recover(survivors);
        group.third.replica.recover(survivors);
        group.third.replica.recovered(survivors);
        group.third.campaign();
        assertTrue(group.third.replica.isLeader());

        // The report can also arrive between the election and the commit of the patch.
        group.third.replica.recovered(survivors);
        group.second.pagesAllowed = Integer.MAX_VALUE;
        IntStream.range(0, 3).forEach(_ -> group.third.settle());
        assertEquals(Reply.bulk(VALUE), group.third.execute("GET", "b"));
        assertEquals(group.third.rows, group.second.rows);
    }
}
