package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The rules under which a leader and the replica on a client's node serve a command without a third message. Each
/// scenario runs twice, and must go wrong only when its safeguard is off.
final class WitnessTest {

    private static final GroupOperation GET = new GroupOperation.Command(Request.of("GET", "key"));
    private static final GroupOperation SET = new GroupOperation.Command(Request.of("SET", "key", "value"));

    /// A group whose first replica leads, and whose links are far.
    private record Group(TestGroup first, TestGroup second, TestGroup third) {

        static Group of(Safeguards safeguards) {
            List<TestGroup> all = TestGroup.three(safeguards);
            all.forEach(replica -> replica.roundTripNanos = 10_000_000);
            all.getFirst().lead(all.get(1), all.get(2));
            all.getFirst().endBatch();
            TestGroup.settle(all.toArray(TestGroup[]::new));
            return new Group(all.get(0), all.get(1), all.get(2));
        }

        List<NodeId> voters() {
            return List.of(first.node, second.node, third.node);
        }
    }

    private static void assertPreventedOnlyBy(Safeguard safeguard, Predicate<Group> goesWrong) {
        assertFalse(goesWrong.test(Group.of(Safeguards.ALL)));
        assertTrue(goesWrong.test(Group.of(Safeguards.without(safeguard))));
    }

    /// Sends the first command of a client on the node of `witness`.
    private static void forward(TestGroup witness, TestGroup leader, GroupOperation operation) {
        AttemptId id = new AttemptId(new Caller(witness.node, 1), 1, 1);
        leader.submit(new Submit(id, 1, 0, false, Client.forDatabase(0), null, operation, witness.witness()));
    }

    /// Returns the reply to that command that `replica` has sent or delivered, or null if there is none.
    private static @Nullable Reply replyAt(TestGroup replica, TestGroup witness) {
        return replica.answer(witness.node.bits(), 1);
    }

    private static boolean readsAtOnce(TestGroup witness, TestGroup leader) {
        forward(witness, leader, GET);
        return replyAt(leader, witness) != null;
    }

    /// Lets the second replica answer a write before the leader has received any acknowledgement.
    private static void writeEarly(Group group) {
        writeEarly(group, SET);
    }

    private static void writeEarly(Group group, GroupOperation write) {
        forward(group.second, group.first, write);
        group.first.sync();
        group.first.deliver(group.second);
        group.second.sync();
    }

    @Test
    void readNeedsNoRound() {
        Group group = Group.of(Safeguards.ALL);
        assertTrue(readsAtOnce(group.second, group.first));
        assertFalse(group.first.hasSentTo(group.third));
    }

    @Test
    void followerAnswersWriteBeforeLeaderKnowsOfCommit() {
        Group group = Group.of(Safeguards.ALL);
        writeEarly(group);
        assertEquals(Replies.OK, replyAt(group.second, group.second));
        assertNull(replyAt(group.first, group.second));
    }

    @Test
    void nearFollowerGetsNoEarlyReply() {
        Group group = Group.of(Safeguards.ALL);
        group.first.roundTripNanos = 900_000;
        writeEarly(group);
        assertNull(replyAt(group.second, group.second));
    }

    @Test
    void replicaIsNoWitnessWhileClusterHasOlderNodes() {
        Group group = Group.of(Safeguards.ALL);
        group.second.hasQuorumShortcuts = false;
        assertNull(group.second.witness());
    }

    @Test
    void deposedLeaderServesNoRead() {
        assertPreventedOnlyBy(Safeguard.WITNESS_HAS_SAME_TERM, group -> {
            group.second.lead(group.third);
            assertEquals(Replies.OK, group.second.ask(SET, List.of(group.second, group.third)));
            return readsAtOnce(group.third, group.first);
        });
    }

    @Test
    void leaderOfEarlierEpochServesNoRead() {
        assertPreventedOnlyBy(Safeguard.WITNESS_HAS_SAME_EPOCH, group -> {
            // In the new epoch, two nodes that the old leader does not know can elect another leader.
            group.second.follow(
                    new Replicas(5, List.of(group.second.node, new NodeId(4), new NodeId(5)), null, null, false));
            return readsAtOnce(group.second, group.first);
        });
    }

    @Test
    void leavingReplicaIsNoMajorityWithLeader() {
        assertPreventedOnlyBy(Safeguard.WITNESS_MAKES_MAJORITY, group -> {
            var joint = new Replicas(2, group.voters(), new NodeId(4), group.second.node, true);
            List.of(group.first, group.second, group.third).forEach(replica -> replica.follow(joint));
            assertTrue(readsAtOnce(group.third, group.first));
            return readsAtOnce(group.second, group.first);
        });
    }

    @Test
    void twoOfFiveAreNoMajority() {
        assertPreventedOnlyBy(Safeguard.WITNESS_MAKES_MAJORITY, group -> {
            var five = new Replicas(
                    2,
                    List.of(group.first.node, group.second.node, group.third.node, new NodeId(4), new NodeId(5)),
                    null,
                    null,
                    false);
            group.first.follow(five);
            group.second.follow(five);
            writeEarly(group);
            return replyAt(group.second, group.second) != null;
        });
    }

    @Test
    void replicaThatLostItsDiskIsNoWitness() {
        assertPreventedOnlyBy(Safeguard.WITNESS_IS_VOTER, group -> {
            // The third replica votes for a new leader, forgets that, and then hears from the old leader.
            group.second.lead(group.third);
            TestGroup blank = group.third.withBlankDisk();
            group.first.submit(7, 1, "GET", "other");
            group.first.deliver(blank);
            return readsAtOnce(blank, group.first);
        });
    }

    @Test
    void earlyReplyWaitsForDiskOfLeader() {
        assertPreventedOnlyBy(Safeguard.EARLY_REPLY_AFTER_LEADER_SYNC, group -> {
            forward(group.second, group.first, SET);
            group.first.deliver(group.second);
            group.second.sync();
            return replyAt(group.second, group.second) != null;
        });
    }

    @Test
    void earlyReplyWaitsForDiskOfFollower() {
        assertPreventedOnlyBy(Safeguard.EARLY_REPLY_AFTER_FOLLOWER_SYNC, group -> {
            forward(group.second, group.first, SET);
            group.first.sync();
            group.first.deliver(group.second);
            return replyAt(group.second, group.second) != null;
        });
    }

    @Test
    void followerDropsEarlyReplyWhenItsTermEnds() {
        Group group = Group.of(Safeguards.ALL);
        forward(group.second, group.first, SET);
        group.first.sync();
        // The next leader uses the same index for another entry, before the old leader's messages arrive.
        group.third.lead(group.second);
        group.first.deliver(group.second);
        TestGroup.settle(group.second, group.third);
        assertNull(replyAt(group.second, group.second));
    }

    /// Two copies of an inherited entry do not commit it (figure 8 of the Raft paper).
    @Test
    void earlyReplyWaitsForEntryOfOwnTerm() {
        assertPreventedOnlyBy(Safeguard.EARLY_REPLY_IN_OWN_TERM, group -> {
            group.first.submit(7, 1, "SET", "key", "inherited");
            group.first.deliver(group.second);
            group.first.deliver(group.third);
            group.second.sync();
            group.third.sync();
            group.second.winWithoutSyncingFirstEntry(group.third);

            forward(group.third, group.second, GET);
            group.second.deliver(group.third);
            return replyAt(group.third, group.third) != null;
        });
    }

    @Test
    void listingShowsWriteThatWasAnsweredEarly() {
        assertPreventedOnlyBy(Safeguard.LIST_AFTER_EARLY_REPLIES, group -> {
            writeEarly(group);
            assertNotNull(replyAt(group.second, group.second));
            forward(group.third, group.first, new GroupOperation.ListKeys(0, 10, 0));
            TestGroup.settle(group.first, group.second, group.third);
            group.first.endBatch();
            return !(replyAt(group.first, group.third) instanceof Reply.Array(var page)
                    && page.contains(Reply.bulk("key")));
        });
    }

    @Test
    void clientGetsNoReplyBeforeItsMessageIsAnnounced() {
        assertPreventedOnlyBy(Safeguard.NO_EARLY_REPLY_WITH_NOTICES, group -> {
            writeEarly(group, GroupOperation.of(true, List.of(), List.of(Request.of("PUBLISH", "news", "hello"))));
            return replyAt(group.second, group.second) != null && group.first.announced.isEmpty();
        });
    }
}
