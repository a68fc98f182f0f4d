package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A real caller on the node of a real leader. The test decides when commands reach the leader.
final class ReadRunsTest {
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final long MILLI_NANOS = 1_000_000;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final Reply OLD = Reply.bulk("old");
    private static final Reply NEW = Reply.bulk("new");

    @Test
    void answersARunOnlyAfterTheLeaderIsConfirmed() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);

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
        LeaderNode node = new LeaderNode(Safeguards.ALL);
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
    void timesEachReadOfARun() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);
        node.leader.nanosPerLook = 1_000;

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
        LeaderNode node = new LeaderNode(Safeguards.ALL);

        node.read("k", "k", "k", "k");
        node.passMillis(200);
        node.deliverCommands();
        node.passMillis(100);
        node.settle();

        assertTimesOfDissolvedRun(node, 0, 300);
    }

    @Test
    void dissolvedRunChargesABlockedShardToTheQueue() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);

        node.read("k", "k", "k", "k");
        node.passMillis(20);
        // The followers have replied, but a long command runs before the caller learns of that.
        TestGroup.settle(node.all.toArray(TestGroup[]::new));
        node.passMillis(280);
        node.settle();

        assertTimesOfDissolvedRun(node, 280, 20);
    }

    private static void assertTimesOfDissolvedRun(LeaderNode node, long queuedMillis, long majorityMillis) {
        assertEquals(4, node.submitCount);
        assertEquals(4, node.times.size());
        for (Served served : node.times) {
            assertEquals(queuedMillis * MILLI_NANOS, served.queuedNanos());
            assertEquals(majorityMillis * MILLI_NANOS, served.majorityNanos());
        }
    }

    @Test
    void timeoutOfADissolvedRunCountsFromItsStart() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);

        node.read("k", "k", "k", "k");
        node.passMillis(200);
        node.passMillis(TIMEOUT_MILLIS - 201);
        assertEquals(List.of(), node.abandoned);
        node.passMillis(1);

        assertEquals(List.of(1L, 2L, 3L, 4L), node.abandoned);
    }

    @Test
    void sendsOrdinaryCommandsIfARowIsOnDisk() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);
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
        LeaderNode node = new LeaderNode(Safeguards.ALL);
        node.leader.ask(new GroupOperation.Command(Request.of("PEXPIRE", "k", "10")), node.all);
        node.leader.wallMillis += 20;

        node.read("k", "k", "k", "k");
        node.settle();

        assertEquals(Collections.nCopies(4, Replies.NULL), node.replies());
        assertFalse(node.leader.has("k"));
    }

    @Test
    void sendsOrdinaryCommandsIfTheRepliesAreLarge() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);
        String large = "x".repeat(50_000);
        node.leader.ask(new GroupOperation.Command(Request.of("SET", "k", large)), node.all);

        node.read("k", "k", "k", "k");
        node.settle();

        assertEquals(Collections.nCopies(4, Reply.bulk(large)), node.replies());
        assertEquals(4, node.submitCount);
    }

    @Test
    void deposedLeaderDeliversNoRepliesOfARun() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);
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
        LeaderNode node = new LeaderNode(Safeguards.ALL);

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
        LeaderNode node = new LeaderNode(safeguards);
        node.write();
        node.read("k", "k", "k", "k");
        node.settle();
        return node.replies().getLast();
    }

    @Test
    void readsAreLoggedAfterATimeout() {
        LeaderNode node = new LeaderNode(Safeguards.ALL);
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
        LeaderNode node = new LeaderNode(safeguards);
        node.read("k", "k", "k", "k");
        node.write();
        node.leader.nanos += SECOND_NANOS / 2;
        node.caller.tick(node);
        node.settle();
        return node.replies().getFirst();
    }

    @Test
    void acceptsOnlyPipelinesOfShortReads() {
        assertTrue(ReadRun.accepts(pipelineOf(4, "get")));
        assertFalse(ReadRun.accepts(pipelineOf(3, "GET")));
        assertFalse(ReadRun.accepts(pipelineOf(257, "GET")));
        assertFalse(ReadRun.accepts(pipelineOf(4, "HGETALL")));
        assertFalse(ReadRun.accepts(pipelineOf(4, "GETDEL")));
    }

    private static List<GroupRequest> pipelineOf(int count, String name) {
        return Collections.nCopies(count, new GroupRequest(1, 1, 0, new GroupOperation.Command(Request.of(name, "k"))));
    }

    /// The leader's node with one connection. The key `k` has the value `old`.
    private static final class LeaderNode implements CallerStep {
        private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
        private final TestGroup leader = all.getFirst();
        private final GroupCaller caller;
        private final List<Submit> submits = new ArrayList<>();
        private final Map<Long, Reply> replies = new TreeMap<>();
        private final List<Served> times = new ArrayList<>();
        private final List<Long> abandoned = new ArrayList<>();
        private int submitCount;
        private long lastId;

        LeaderNode(Safeguards safeguards) {
            leader.lead(all.get(1), all.get(2));
            leader.ask(new GroupOperation.Command(Request.of("SET", "k", "old")), all);
            List<NodeId> members = all.stream().map(replica -> replica.node).toList();
            caller = new GroupCaller(new Caller(leader.node, 1), members, new CallerSettings(10, 5_000, safeguards));
        }

        void read(String... keys) {
            caller.submitReads(Stream.of(keys).map(key -> requestOf("GET", key)).toList(), TIMEOUT_MILLIS, this);
            leader.endBatch();
        }

        void write() {
            caller.submit(requestOf("SET", "k", "new"), TIMEOUT_MILLIS, this);
        }

        private GroupRequest requestOf(String... command) {
            return new GroupRequest(++lastId, 1, 0, new GroupOperation.Command(Request.of(command)));
        }

        void passSeconds(int seconds) {
            for (int i = 0; i < seconds; i++) {
                leader.nanos += SECOND_NANOS;
                caller.tick(this);
            }
        }

        void passMillis(int millis) {
            leader.nanos += millis * MILLI_NANOS;
            caller.tick(this);
        }

        void deliverCommands() {
            submits.forEach(leader::submit);
            submits.clear();
        }

        void settle() {
            deliverCommands();
            TestGroup.settle(all.toArray(TestGroup[]::new));
            deliverReplies();
        }

        void deliverReplies() {
            leader.takeReplies(leader.node).forEach(reply -> caller.receive(leader.node, reply, this));
        }

        /// Returns the replies in the order of their requests.
        List<Reply> replies() {
            return List.copyOf(replies.values());
        }

        @Override
        public boolean executeLocally(ReadRun run) {
            return leader.executeRun(run);
        }

        @Override
        public NodeId knownLeader() {
            return leader.node;
        }

        @Override
        public Now now() {
            return leader.now();
        }

        @Override
        public boolean isReachable(NodeId node) {
            return true;
        }

        @Override
        public void send(NodeId to, Message message) {
            if (message instanceof Submit submit) {
                submits.add(submit);
                submitCount++;
            }
        }

        @Override
        public void answer(long id, Reply reply, Served served) {
            replies.put(id, reply);
            times.add(served);
        }

        @Override
        public void giveUp(long id, boolean mayHaveRun) {
            abandoned.add(id);
        }

        @Override
        public boolean isAwaited(long id) {
            return true;
        }

        @Override
        public void deliver(Notice notice) {}
    }
}
