package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static io.murmur.consensus.paxos.PlayedGroup.C;
import static io.murmur.consensus.paxos.PlayedGroup.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.paxos.PaxosMessage.Accept;
import io.murmur.consensus.paxos.PaxosMessage.Accepted;
import io.murmur.consensus.paxos.PaxosMessage.Sample;
import io.murmur.consensus.paxos.PlayedGroup.Sent;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.function.Predicate;

/// The scenarios of [PaxosSafeguardsTest] for the [Shortcuts]. The proposer is on [PlayedGroup#A].
final class ShortcutScenes {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final Reply ZERO = text("0");
    private static final Reply ONE = text("1");

    private ShortcutScenes() {}

    private static Reply text(String value) {
        return Reply.bulk(Value.of(value).bytes());
    }

    /// Cuts the power of one of A and B, and reads the key from that replica and C.
    private static Reply readAfterPowerLoss(PlayedGroup group, NodeId lost) {
        group.loseHeld();
        group.restart(lost);
        group.connect(lost, C);
        return assertInstanceOf(Reply.class, group.ask(C, "GET", "k"));
    }

    /// A and B hold a new value, but one of them only in memory. The value comes from a round of the other one.
    static void readMeetsUnsyncedValue(PlayedGroup group, NodeId unsynced) {
        PlayedCaller caller = new PlayedCaller(group, B);
        NodeId writer = unsynced.equals(A) ? B : A;
        group.ask(writer, "SET", "k", "0");
        group.connect(A, B);
        group.node(unsynced).isSyncStuck = true;
        group.submit(writer, "SET", "k", "1");
        // The restart ends the round, which would otherwise hold up the read.
        group.restart(writer);
        Reply reply = caller.replyTo(caller.submit(TIMEOUT_MILLIS, "GET", "k"));
        group.node(writer).stop();

        assertEquals(reply == null ? ZERO : reply, readAfterPowerLoss(group, unsynced));
    }

    static void writeIsNotSynced(PlayedGroup group, NodeId unsynced) {
        group.hasFarLinks = true;
        PlayedCaller caller = new PlayedCaller(group, B);
        group.ask(A, "SET", "k", "0");
        group.connect(A, B);
        group.node(unsynced).isSyncStuck = true;
        Reply reply = caller.replyTo(caller.submit(TIMEOUT_MILLIS, "SET", "k", "1"));
        group.node(unsynced.equals(A) ? B : A).stop();

        assertEquals(reply == null ? ZERO : ONE, readAfterPowerLoss(group, unsynced));
    }

    /// A holds an earlier step of B's ballot than B and C.
    static void proposerMissesStep(PlayedGroup group) {
        PlayedCaller caller = new PlayedCaller(group, B);
        group.ask(B, "SET", "k", "0");
        group.connect(B, C);
        group.ask(B, "SET", "k", "1");
        group.loseHeld();
        group.heal();

        assertEquals(ONE, caller.ask(TIMEOUT_MILLIS, "GET", "k"));
    }

    /// B gets the offer, but not the accept before it.
    static void callerMissesStep(PlayedGroup group) {
        group.hasFarLinks = true;
        PlayedCaller caller = new PlayedCaller(group, B);
        group.ask(A, "SET", "k", "0");
        group.hold(one -> one.message() instanceof Accept);
        Reply reply = caller.replyTo(caller.submit(TIMEOUT_MILLIS, "SET", "k", "1"));
        group.node(A).stop();
        group.loseHeld();
        group.heal();

        assertEquals(reply == null ? ZERO : ONE, group.ask(C, "GET", "k"));
    }

    /// D has been filled, but does not count yet. It has missed the same write as A.
    static void learnerReads(PlayedGroup group) {
        group.ask(A, "SET", "k", "0");
        group.copyTo(D);
        group.connect(B, C);
        group.ask(B, "SET", "k", "1");
        group.loseHeld();
        group.heal();

        assertEquals(ONE, new PlayedCaller(group, D).ask(TIMEOUT_MILLIS, "GET", "k"));
    }

    /// In the joint stage, A and the leaving B are a majority of only the old replicas.
    static void leavingReplicaWrites(PlayedGroup group) {
        group.hasFarLinks = true;
        group.copyTo(D);
        Replicas next = group.replace(B, group.replicas.all());
        group.ask(A, "SET", "k", "0");
        PlayedCaller caller = new PlayedCaller(group, B);
        group.connect(A, B);
        Reply reply = caller.replyTo(caller.submit(TIMEOUT_MILLIS, "SET", "k", "1"));
        group.loseHeld();
        group.follow(next, List.of(C, D));
        group.connect(C, D);

        assertEquals(reply == null ? ZERO : ONE, group.ask(C, "GET", "k"));
    }

    /// The first attempt of a read is lost, but its sample arrives. A then misses a write.
    static void oldSampleMeetsNewRead(PlayedGroup group) {
        PlayedCaller caller = new PlayedCaller(group, B);
        caller.hearAll();
        group.ask(A, "SET", "k", "0");
        group.hold(one -> one.message() instanceof GroupMessage.Submit);
        long lost = caller.submit(PlayedGroup.TICK_MILLIS, "GET", "k");
        caller.await(lost);
        group.loseHeld();
        group.connect(B, C);
        group.ask(B, "SET", "k", "1");
        group.loseHeld();
        group.heal();

        assertEquals(ONE, caller.ask(TIMEOUT_MILLIS, "GET", "k"));
    }

    /// The client learns from an offer that its `SET NX` has failed. The key is then deleted, and the proposer's
    /// round fails.
    static void failedConditionIsRetried(PlayedGroup group) {
        group.hasFarLinks = true;
        PlayedCaller caller = new PlayedCaller(group, B);
        group.ask(A, "SET", "k", "0");
        Predicate<Sent> isVoteOfB = one -> one.from().equals(B) && one.message() instanceof PaxosMessage.Holds;
        group.hold(isVoteOfB.or(one -> one.from().equals(A) && one.to().equals(C)));
        assertEquals(Replies.NULL, caller.replyTo(caller.submit(TIMEOUT_MILLIS, "SET", "k", "1", "NX")));
        assertEquals(Reply.number(1), group.replyTo(group.submit(C, "DEL", "k")));
        group.hold(isVoteOfB);
        group.heal();

        assertEquals(Replies.NULL, group.ask(C, "GET", "k"));
    }

    /// B has lost the only copy of a key besides that of C. It now lacks the key, as A does.
    static void blankReplicaReads(PlayedGroup group) {
        group.hasFarLinks = true;
        group.connect(B, C);
        group.ask(B, "SET", "k", "1");
        group.loseHeld();
        group.hold(one -> one.message() instanceof PaxosMessage && !(one.message() instanceof Sample));
        group.node(B).loseDisk();
        group.restart(B);
        group.settle();
        PlayedCaller caller = new PlayedCaller(group, B);

        assertNull(caller.replyTo(caller.submit(TIMEOUT_MILLIS, "GET", "k")));
    }

    /// A has missed a move that has replaced C, and B is in the epoch after it. A then cannot know which nodes are a
    /// majority, so it must not count the sample.
    static void proposerOfEarlierEpochReads(PlayedGroup group) {
        group.ask(A, "SET", "k", "0");
        group.copyTo(D);
        group.follow(group.replace(C, List.of(B, C, D)), List.of(B, D));
        group.hold(one -> one.message() instanceof PaxosMessage && !(one.message() instanceof Sample));
        PlayedCaller caller = new PlayedCaller(group, B);

        assertNull(caller.replyTo(caller.submit(TIMEOUT_MILLIS, "GET", "k")));
    }

    /// The key is reserved after the offer has arrived, and before the value is on B's disk.
    static void namespaceChangesDuringOffer(PlayedGroup group) {
        group.hasFarLinks = true;
        PlayedCaller caller = new PlayedCaller(group, B);
        group.ask(A, "SET", "k", "0");
        group.hold(one -> one.message() instanceof Accepted);
        group.node(B).isSyncStuck = true;
        long write = caller.submit(TIMEOUT_MILLIS, "SET", "k", "1");
        group.reserved.add(Key.of("k"));
        group.node(B).isSyncStuck = false;
        group.settle();
        group.heal();

        assertEquals(
                "UNKNOWN",
                assertInstanceOf(Reply.Failure.class, caller.await(write)).code());
    }
}
