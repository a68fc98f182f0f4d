package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A real caller on the node of a real leader. The test decides when commands reach the leader.
final class ReadRunsTest {

    private static final Reply OLD = Reply.bulk("old");
    private static final Reply NEW = Reply.bulk("new");

    @Test
    void answersARunOnlyAfterTheLeaderIsConfirmed() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);

        node.read("k", "missing", "k", "k");
        node.deliverReplies();
        assertEquals(Map.of(), node.replies);
        node.settle();

        assertEquals(List.of(OLD, Replies.NULL, OLD, OLD), node.replies());
        assertEquals(0, node.submitCount);
        assertFalse(node.caller.needsTicks());
    }

    @Test
    void runWaitsForTheCommitOfWhatItHasRead() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.leader.submit(50, 1, "SET", "k", "new");

        node.read("k", "k", "k", "k");
        // The follower confirms the leader, but neither has synced the entry.
        node.leader.deliver(node.all.get(1));
        node.all.get(1).deliver(node.leader);
        node.deliverReplies();
        assertEquals(Map.of(), node.replies);
        node.settle();

        assertEquals(Collections.nCopies(4, NEW), node.replies());
    }

    @Test
    void givesEachReadOfARunTheMeanTime() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.leader.nanosPerLook = 4_000;
        node.read("k", "k", "k", "k");
        node.leader.nanosPerLook = 0;
        node.leader.nanos += 500_000;
        node.settle();

        assertEquals(4, node.times.size());
        for (Served served : node.times) {
            assertEquals(1_000, served.ranNanos());
            assertEquals(500_000, served.majorityNanos());
            assertTrue(served.queuedNanos() >= 3_000, "the other reads count as queueing");
        }
    }

    @Test
    void dissolvedRunChargesStalledFollowersToTheMajority() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);

        node.read("k", "k", "k", "k");
        node.passMillis(200);
        node.deliverCommands();
        node.passMillis(100);
        node.settle();

        assertTimesOfDissolvedRun(node, 0, 300);
    }

    @Test
    void dissolvedRunChargesABlockedShardToTheQueue() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);

        node.read("k", "k", "k", "k");
        node.passMillis(20);
        // The followers have replied, but a long command runs before the caller learns of that.
        TestGroup.settle(node.all.toArray(TestGroup[]::new));
        node.passMillis(280);
        node.settle();

        assertTimesOfDissolvedRun(node, 280, 20);
    }

    private static void assertTimesOfDissolvedRun(RunCaller node, long queuedMillis, long majorityMillis) {
        assertEquals(4, node.submitCount);
        assertEquals(4, node.times.size());
        for (Served served : node.times) {
            assertEquals(queuedMillis * RunCaller.MILLI_NANOS, served.queuedNanos());
            assertEquals(majorityMillis * RunCaller.MILLI_NANOS, served.majorityNanos());
        }
    }

    @Test
    void timeoutOfADissolvedRunCountsFromItsStart() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);

        node.read("k", "k", "k", "k");
        node.passMillis(200);
        node.passMillis(RunCaller.TIMEOUT_MILLIS - 201);
        assertEquals(List.of(), node.abandoned);
        node.passMillis(1);

        assertEquals(List.of(1L, 2L, 3L, 4L), node.abandoned);
    }

    @Test
    void formsOneRunOfSeveralConnections() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.readOnSeveralConnections("GET", "k", "missing", "k", "k");
        node.settle();
        assertEquals(List.of(OLD, Replies.NULL, OLD, OLD), node.replies());
        assertEquals(0, node.submitCount);
    }

    @Test
    void noConnectionWaitsForTheSyncThatAnotherHasRead() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.leader.submit(50, 1, "SET", "k", "new");
        node.readOnSeveralConnections("GET", "k", "a", "b", "c");
        node.deliverCommands();
        // The follower confirms the leader, but neither has synced the entry.
        node.leader.deliver(node.all.get(1));
        node.all.get(1).deliver(node.leader);
        node.deliverReplies();
        assertEquals(Collections.nCopies(3, Replies.NULL), node.replies());
        node.settle();
        assertEquals(NEW, node.replies().getFirst());
    }

    @Test
    void sendsOrdinaryCommandsIfARowIsOnDisk() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.leader.onDisk.add(Key.of("k"));

        node.read("missing", "missing", "k", "missing");
        node.settle();
        node.leader.loaded();
        node.settle();

        assertEquals(List.of(Replies.NULL, Replies.NULL, OLD, Replies.NULL), node.replies());
        assertEquals(4, node.submitCount);
    }

    @Test
    void logsTheDeletionOfAnExpiredKey() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.leader.ask(new GroupOperation.Command(Request.of("PEXPIRE", "k", "10")), node.all);
        node.leader.wallMillis += 20;

        node.read("k", "k", "k", "k");
        node.settle();

        assertEquals(Collections.nCopies(4, Replies.NULL), node.replies());
        assertFalse(node.leader.has("k"));
    }

    @Test
    void sendsOrdinaryCommandsIfTheRepliesAreLarge() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        String large = "x".repeat(50_000);
        node.leader.ask(new GroupOperation.Command(Request.of("SET", "k", large)), node.all);

        node.read("k", "k", "k", "k");
        node.settle();

        assertEquals(Collections.nCopies(4, Reply.bulk(large)), node.replies());
        assertEquals(4, node.submitCount);
    }

    @Test
    void deposedLeaderDeliversNoRepliesOfARun() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.all.get(1).lead(node.all.get(2));

        node.read("k", "k", "k", "k");
        assertEquals(0, node.submitCount);
        TestGroup.settle(node.all.toArray(TestGroup[]::new));
        node.deliverReplies();

        assertEquals(Map.of(), node.replies);
        assertEquals(4, node.submitCount);
    }

    @Test
    void unconfirmedRunTimesOutLikeOrdinaryCommands() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);

        node.read("k", "k", "k", "k");
        node.passSeconds(3);

        assertEquals(List.of(1L, 2L, 3L, 4L), node.abandoned);
    }

    @Test
    void readsFollowAnOpenWriteOfTheirConnection() {
        assertEquals(NEW, readAfterOpenWrite(Safeguards.ALL));
        assertEquals(OLD, readAfterOpenWrite(Safeguards.without(Safeguard.READ_RUN_FOLLOWS_EARLIER)));
    }

    private static Reply readAfterOpenWrite(Safeguards safeguards) {
        RunCaller node = new RunCaller(safeguards, 0);
        node.write();
        node.read("k", "k", "k", "k");
        node.settle();
        return node.replies().getLast();
    }

    @Test
    void readsAreLoggedAfterATimeout() {
        RunCaller node = new RunCaller(Safeguards.ALL, 0);
        node.write();
        node.passSeconds(2);
        assertEquals(List.of(1L), node.abandoned);
        node.submits.clear();

        node.read("k", "k", "k", "k");

        assertEquals(4, node.submits.stream().filter(Submit::mayHaveRun).count());
    }

    @Test
    void readsPrecedeALaterWriteOfTheirConnection() {
        assertEquals(OLD, readBeforeWrite(Safeguards.ALL));
        assertEquals(NEW, readBeforeWrite(Safeguards.without(Safeguard.READ_RUN_PRECEDES_LATER)));
    }

    /// The confirmation of the run is late, so that the run is dissolved after the write was sent.
    private static Reply readBeforeWrite(Safeguards safeguards) {
        RunCaller node = new RunCaller(safeguards, 0);
        node.read("k", "k", "k", "k");
        node.write();
        node.leader.nanos += RunCaller.SECOND_NANOS / 2;
        node.caller.tick(node);
        node.settle();
        return node.replies().getFirst();
    }

    @Test
    void acceptsOnlyShortReads() {
        assertTrue(ReadRun.areShortReads(pipelineOf("get")));
        assertFalse(ReadRun.areShortReads(pipelineOf("HGETALL")));
        assertFalse(ReadRun.areShortReads(pipelineOf("GETDEL")));
    }

    private static List<GroupRequest> pipelineOf(String name) {
        return List.of(new GroupRequest(1, 1, 0, new GroupOperation.Command(Request.of(name, "k"))));
    }
}
