package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which replica gives way when a write is based on a row that the replicas disagree about.
final class WrongRowsTest {

    private static final Key KEY = Key.of("k");

    /// The number of calls of [RestartingReplica#settle] that outlast a tie.
    private static final int SETTLES_PER_TIE = 35;

    private List<RestartingReplica> all = List.of();

    /// Starts a group whose first replica leads, and has set `k` to "right".
    private RestartingReplica start(int replicas) {
        return start(replicas, Safeguards.ALL);
    }

    private RestartingReplica start(int replicas, Safeguards safeguards) {
        all = RestartingReplica.group(replicas, safeguards);
        all.forEach(replica -> replica.mayCheckRows = true);
        all.getFirst().campaign();
        assertEquals(Replies.OK, all.getFirst().execute("SET", "k", "right"));
        all.forEach(RestartingReplica::checkpoint);
        return all.getFirst();
    }

    private void spoil(int place, String text) {
        all.get(place)
                .rows
                .compute(KEY, (_, row) -> new Row(Item.text(Value.of(text).bytes()), indexOf(row)));
    }

    private static long indexOf(@Nullable Row row) {
        return Objects.requireNonNull(row).index();
    }

    private RestartingReplica leader() {
        return all.stream().filter(one -> one.replica.isLeader()).findFirst().orElseThrow();
    }

    private void assertAllHave(String text) {
        assertEquals(Reply.bulk(text), leader().execute("GET", "k"));
        all.stream().filter(one -> one.isUp).forEach(one -> assertEquals(leader().rows, one.rows));
    }

    private boolean hasChecksInLastEntry() {
        RaftReplica log = leader().replica.log();
        return Change.hasChecks(log.entry(log.lastIndex()).payload());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void wrongLeaderCommitsNothingAndIsRepaired(int replicas) {
        RestartingReplica first = start(replicas);
        spoil(0, "wrong");
        assertNull(first.execute("APPEND", "k", "!"));

        assertFalse(first.replica.isLeader());
        assertAllHave("right");
        assertEquals(Reply.number(6), leader().execute("APPEND", "k", "!"));
    }

    @Test
    void threeOfFiveOutvoteTheLeaderAndAFollowerWithItsRow() {
        RestartingReplica first = start(5);
        spoil(0, "wrong");
        spoil(1, "wrong");
        assertNull(first.execute("APPEND", "k", "!"));
        first.settle();

        assertEquals(Reply.number(6), leader().execute("APPEND", "k", "?"));
        assertEquals(Reply.bulk("right?"), leader().execute("GET", "k"));
    }

    @Test
    void checksRowsThatAreReadButNotWritten() {
        RestartingReplica first = start(3);
        spoil(0, "wrong");
        assertNull(first.execute("COPY", "k", "copy"));
        assertEquals(Reply.number(0), leader().execute("EXISTS", "copy"));
    }

    @Test
    void checksMissingRows() {
        RestartingReplica first = start(3);
        first.rows.remove(KEY);
        assertNull(first.execute("SET", "k", "new", "NX"));
        assertAllHave("right");
    }

    @Test
    void checksPagesOfCollections() {
        RestartingReplica first = start(3);
        Stream<String> elements = IntStream.range(0, 2_000).mapToObj(i -> "element" + i);
        first.execute(Stream.concat(Stream.of("RPUSH", "list"), elements).toArray(String[]::new));
        all.forEach(RestartingReplica::checkpoint);
        List<Key> pages = first.rows.keySet().stream()
                .filter(key -> HiddenKeys.isPage(key) && !key.equals(HiddenKeys.LAST_PAGE))
                .toList();
        assertFalse(pages.isEmpty());
        pages.forEach(key -> first.rows.computeIfPresent(key, (_, row) -> new Row(row.item(), row.index() - 1)));

        assertNull(first.execute("LSET", "list", "1000", "changed"));
        assertEquals(Reply.bulk("element1000"), leader().execute("LINDEX", "list", "1000"));
    }

    @Test
    void keyDoesNotExpireByAWrongTime() {
        RestartingReplica first = start(3);
        first.rows.computeIfPresent(KEY, (_, row) -> new Row(row.item().withExpiry(1), row.index()));
        first.replica.expire(first);
        first.settle();
        assertAllHave("right");
    }

    @Test
    void wrongFollowerIsRepairedWithoutDelayingTheWrite() {
        RestartingReplica first = start(3);
        spoil(2, "wrong");
        all.get(2).pagesAllowed = 0;
        assertEquals(Reply.number(6), first.execute("APPEND", "k", "!"));
        assertTrue(all.get(2).replica.log().hasWrongRows());

        all.get(2).pagesAllowed = Integer.MAX_VALUE;
        IntStream.range(0, 3).forEach(_ -> first.settle());
        assertAllHave("right!");
    }

    @Test
    void tieWaitsForTheMissingReplica() {
        RestartingReplica first = start(3);
        spoil(0, "wrong");
        all.get(2).isUp = false;
        assertNull(first.execute("APPEND", "k", "!"));
        IntStream.range(0, 10).forEach(_ -> first.settle());

        all.get(2).restart();
        IntStream.range(0, 5).forEach(_ -> first.settle());
        assertAllHave("right");
    }

    @Test
    void leaderWinsIfNoVersionHasAMajority() {
        RestartingReplica first = start(3);
        spoil(1, "one");
        spoil(2, "other");
        assertNull(first.execute("APPEND", "k", "!"));
        assertTrue(first.replica.isLeader());

        outlastTie();
        assertAllHave("right!");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void twoFollowersThatAgreeNeverGiveWayToTheLeaderAlone(int replicas) {
        RestartingReplica first = start(replicas);
        spoil(0, "wrong");
        all.subList(3, replicas).forEach(one -> one.isUp = false);
        assertNull(first.execute("APPEND", "k", "!"));
        outlastTie();
        assertHaveRightRow(1, 2);

        all.get(3).restart();
        IntStream.range(0, 5).forEach(_ -> first.settle());
        assertAllHave("right");
    }

    @Test
    void leaderAloneOverrulesTwoFollowersWithoutTheSafeguard() {
        RestartingReplica first = start(5, Safeguards.without(Safeguard.TIE_NEEDS_EQUAL_VOTES));
        spoil(0, "wrong");
        all.subList(3, 5).forEach(one -> one.isUp = false);
        assertNull(first.execute("APPEND", "k", "!"));
        outlastTie();
        assertAllHave("wrong!");
    }

    @ParameterizedTest
    @CsvSource({"true, right", "false, wrong!"})
    void refusedEntryIsCheckedAfterAllHaveRestarted(boolean hasSafeguard, String expected) {
        RestartingReplica first =
                start(3, hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.CHECK_UNAPPLIED_ROWS));
        // No checkpoint has this version of the row, so nobody knows after the restart that it is committed.
        first.execute("SET", "k", "right");
        spoil(0, "wrong");
        appendAloneAndRestartAll();
        assertAllHave(expected);
    }

    @Test
    void inheritedEntryFitsPatchesThatAreOnlyInTheLog() {
        RestartingReplica first = start(3);
        String large = "x".repeat(5_000);
        first.execute("SET", "k", large);
        first.execute("APPEND", "k", "?");
        appendAloneAndRestartAll();

        assertTrue(first.replica.isLeader());
        assertAllHave(large + "?!");
    }

    private void appendAloneAndRestartAll() {
        all.subList(1, 3).forEach(one -> one.isUp = false);
        assertNull(all.getFirst().execute("APPEND", "k", "!"));
        all.forEach(RestartingReplica::restart);
        all.getFirst().campaign();
        IntStream.range(0, 3).forEach(_ -> all.getFirst().settle());
    }

    @ParameterizedTest
    @CsvSource({"true, newer", "false, wrong!"})
    void snapshotLeavesTheRowsOfAnInterruptedTransferTheirVote(boolean hasSafeguard, String expected) {
        RestartingReplica first =
                start(3, hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.SNAPSHOT_KEEPS_OWN_COPY));
        RestartingReplica lagging = leaveBehindWith("newer");
        lagging.pagesAllowed = 1;
        lagging.restart();
        first.settle();
        assertEquals(first.rows.get(KEY), lagging.rows.get(KEY));
        lagging.checkpoint();

        spoil(0, "wrong");
        fill(lagging);
        first.execute("APPEND", "k", "!");
        IntStream.range(0, 3).forEach(_ -> first.settle());
        assertAllHave(expected);
    }

    /// The two cases look the same to every replica, so no rule could choose the right row in both.
    @ParameterizedTest
    @CsvSource({"0, wrong!", "1, newer!"})
    void leaderWinsIfOnlyItAndOneFollowerHaveEverHadTheRow(int wrongPlace, String expected) {
        RestartingReplica first = start(3);
        RestartingReplica lagging = leaveBehindWith("newer");
        spoil(wrongPlace, "wrong");
        fill(lagging);
        first.execute("APPEND", "k", "!");
        IntStream.range(0, 3).forEach(_ -> first.settle());
        assertAllHave(expected);
    }

    /// Stops the third replica, and writes a value whose entry the others discard.
    private RestartingReplica leaveBehindWith(String text) {
        all.get(2).isUp = false;
        all.getFirst().execute("SET", "k", text);
        all.subList(0, 2).forEach(RestartingReplica::checkpoint);
        return all.get(2);
    }

    private void fill(RestartingReplica lagging) {
        lagging.pagesAllowed = Integer.MAX_VALUE;
        lagging.restart();
        IntStream.range(0, 3).forEach(_ -> lagging.settle());
    }

    @Test
    void tieBeginsOnlyWhenAMajorityHasAnswered() {
        RestartingReplica first = start(5);
        spoil(0, "wrong");
        all.subList(2, 5).forEach(one -> one.isUp = false);
        assertNull(first.execute("APPEND", "k", "!"));
        outlastTie();
        assertHaveRightRow(1);
    }

    @Test
    void leaderWinsATieOfTwoAgainstTwo() {
        RestartingReplica first = start(4);
        spoil(2, "wrong");
        spoil(3, "wrong");
        assertNull(first.execute("APPEND", "k", "!"));
        outlastTie();
        assertAllHave("right!");
    }

    @Test
    void followerThatDisputesAnotherRowSupportsTheLeader() {
        RestartingReplica first = start(4);
        first.execute("SET", "other", "right");
        all.forEach(RestartingReplica::checkpoint);
        spoil(1, "wrong");
        spoil(2, "wrong");
        all.get(3).rows.remove(Key.of("other"));
        assertNull(first.execute("RENAME", "other", "k"));
        outlastTie();
        assertAllHave("right");
        assertEquals(Reply.number(0), leader().execute("EXISTS", "other"));
    }

    private void outlastTie() {
        IntStream.range(0, SETTLES_PER_TIE).forEach(_ -> all.getFirst().settle());
    }

    private void assertHaveRightRow(int... places) {
        for (int place : places) {
            RestartingReplica replica = all.get(place);
            assertFalse(replica.replica.log().hasWrongRows());
            assertEquals(
                    Value.of("right"),
                    Objects.requireNonNull(replica.rows.get(KEY))
                            .item()
                            .content()
                            .value());
        }
    }

    @Test
    void followerDropsAWaitingEntryWithItsLeader() {
        RestartingReplica first = start(3);
        RestartingReplica follower = all.get(1);
        spoil(1, "wrong");
        all.get(2).isUp = false;
        follower.mayWrite = false;
        assertNull(first.execute("APPEND", "k", "!"));
        RaftReplica log = follower.replica.log();
        assertNotNull(log.uncheckedEntry());

        follower.replica.receive(first.node(), new RaftMessage.AskVote(log.term() + 1, 0, 0, true), follower);
        follower.mayWrite = true;
        follower.replica.endBatch(follower);
        assertNull(log.leader());
        assertNull(log.uncheckedEntry());
    }

    @Test
    void leaderOfTwoReplicasWinsAtOnce() {
        RestartingReplica first = start(2);
        spoil(1, "wrong");
        assertEquals(Reply.number(6), first.execute("APPEND", "k", "!"));
        assertAllHave("right!");
    }

    @Test
    void blindWriteHasNoChecks() {
        RestartingReplica first = start(3);
        first.execute("SET", "k", "other");
        assertFalse(hasChecksInLastEntry());
        first.execute("APPEND", "k", "!");
        assertTrue(hasChecksInLastEntry());
    }

    @Test
    void entriesHaveNoChecksUntilAllNodesCanReadThem() {
        RestartingReplica first = start(3);
        first.mayCheckRows = false;
        first.execute("APPEND", "k", "!");
        assertFalse(hasChecksInLastEntry());
    }

    @Test
    void outvotedLeaderIsRepairedOnce() {
        RestartingReplica first = start(3);
        spoil(0, "wrong");
        var verdict = new GroupMessage.Outvoted(first.replica.status().applied());
        first.replica.handleOutvoted(verdict, first);
        first.settle();
        assertAllHave("right");

        first.replica.handleOutvoted(verdict, first);
        assertFalse(first.replica.log().hasWrongRows());
    }
}
