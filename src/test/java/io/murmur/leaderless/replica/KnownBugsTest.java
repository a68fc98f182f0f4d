package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Known bugs of other systems, reproduced step by step. A second run without the safeguard that prevents the
/// bug shows that the test would find it.
class KnownBugsTest {

    private static final long SAME_INCARNATION = 1;
    private static final long NEW_INCARNATION = 2;

    private final TestLane a = new TestLane(0xA);
    private final TestLane b = new TestLane(0xB);

    private static List<String> shown(StoredObject object) {
        return object.visible(ConflictRule.SIBLINGS, 0).stream()
                .map(Sibling::value)
                .map(String::valueOf)
                .sorted()
                .toList();
    }

    private static void deliver(TestLane from, TestLane to, String key) {
        to.handle(to.merge(key, from.row(key)));
    }

    /// riak_kv #679: a coordinator loses its data and restarts its counter. A new event gets the dot of an old
    /// one and is hidden by it.
    @Test
    void riakKv679AWriteAfterDataLossIsVisible() {
        assertEquals(List.of("new"), writeAfterLoss(NEW_INCARNATION));
    }

    @Test
    void riakKv679OccursIfTheIncarnationIsKept() {
        assertEquals(List.of("old"), writeAfterLoss(SAME_INCARNATION));
    }

    private List<String> writeAfterLoss(long incarnation) {
        a.write("k", "old", null);
        deliver(a, b, "k");
        a.restartOn(TestLane.blank(), incarnation, false);
        // The client has read "old" from another replica and supersedes it.
        VersionVector known =
                incarnation == SAME_INCARNATION ? null : b.row("k").context();
        a.write("k", "new", known);
        deliver(a, b, "k");
        return shown(b.row("k"));
    }

    /// The same bug when only the row of the key is lost. Counters belong to the partition, so the new write
    /// gets a new dot. Its context also covers the lost event, which is why a lost row must always be noticed.
    @Test
    void riakKv679ALostRowDoesNotRestartTheCounter() {
        a.write("k", "old", null);
        deliver(a, b, "k");
        a.disk().rows().remove(Key.of("k"));
        a.write("k", "new", VersionVector.EMPTY);
        deliver(a, b, "k");
        assertEquals(new Dot(a.self(), 2), a.row("k").siblings().getFirst().dot());
        assertTrue(shown(b.row("k")).contains("new"));
    }

    /// All replicas vote for the purge of a deleted key, and purge it.
    private static void purge(String key, TestLane... replicas) {
        long digest = ObjectDigest.contentOf(replicas[0].row(key));
        for (TestLane replica : replicas) {
            var vote = replica.handle(new ReplicaRequest.PurgeVote(replica.routing(), Key.of(key), digest));
            ReplicaReply reply = TestLane.replies(vote.afterDurable()).getLast();
            assertTrue(
                    reply instanceof ReplicaReply.PurgeVoted voted && voted.agrees(),
                    () -> "not to be purged: " + reply);
        }
        for (TestLane replica : replicas) {
            replica.handle(new ReplicaRequest.Purge(replica.routing(), Key.of(key), digest));
            assertEquals(StoredObject.ABSENT, replica.row(key));
        }
    }

    /// riak_kv #679 and #1094: a fallback node keeps a tombstone that the primaries purge. The key is written
    /// again, and the fallback hands the old tombstone back.
    @Test
    void riakKv1094ALateTombstoneDoesNotHideANewerWrite() {
        assertEquals(List.of("new"), writeAfterPurge(NEW_INCARNATION, false));
        assertEquals(List.of("new"), writeAfterPurge(NEW_INCARNATION, true));
    }

    @Test
    void riakKv1094OccursIfTheCounterRestarts() {
        assertEquals(List.of(), writeAfterPurge(SAME_INCARNATION, true));
    }

    private static List<String> writeAfterPurge(long incarnation, boolean losesDataDirectory) {
        // Without these two safeguards the node does not stop and does not refuse events it has seen. It must
        // continue here to show the bug.
        Safeguards withoutSafeguards = Safeguards.without(Safeguard.STOP_ON_OLD_COPY, Safeguard.REFUSE_SEEN_BEFORE);
        Safeguards safeguards = incarnation == SAME_INCARNATION ? withoutSafeguards : Safeguards.ALL;
        TestLane primary = new TestLane(0xA, safeguards);
        TestLane other = new TestLane(0xB, safeguards);
        TestLane fallback = new TestLane(0xF);
        primary.write("k", "old", null);
        deliver(primary, other, "k");
        primary.handle(primary.delete("k", null));
        deliver(primary, other, "k");
        deliver(primary, fallback, "k");
        purge("k", primary, other);
        if (losesDataDirectory) {
            primary.restartOn(TestLane.blank(), incarnation, false);
        }
        primary.write("k", "new", null);
        deliver(primary, other, "k");
        deliver(fallback, primary, "k");
        deliver(fallback, other, "k");
        assertEquals(shown(primary.row("k")), shown(other.row("k")));
        return shown(primary.row("k"));
    }

    /// scylladb #2169: a crash loses counters that were not flushed, and they are used again. Two writes then
    /// have the same dot. Each replica keeps the one it received first, and no merge notices the difference.
    @Test
    void scylla2169NeverReusesACounterAfterACrash() {
        TestLane crashed = writeAfterCrash(Safeguards.ALL);
        assertEquals(
                new Dot(crashed.self(), 12),
                crashed.row("os:k").siblings().getFirst().dot());
        assertEquals(crashed.row("os:k"), b.row("os:k"));
        // The next event of the same actor covers the write that was lost in the crash.
        assertEquals(List.of("next"), shown(b.row("os:k")));
    }

    @Test
    void scylla2169OccursWithoutTheCounterLease() {
        TestLane crashed = writeAfterCrash(Safeguards.without(Safeguard.COUNTER_LEASE));
        assertEquals(List.of("next"), shown(crashed.row("os:k")));
        assertEquals(List.of("lost here"), shown(b.row("os:k")));
        assertEquals(crashed.row("os:k").context(), b.row("os:k").context());
    }

    private TestLane writeAfterCrash(Safeguards safeguards) {
        TestLane crashing = new TestLane(0xA, safeguards);
        crashing.write("os:k", "first", null);
        // In a namespace without sync, this write can be sent to replicas and then be lost in a crash.
        Decision<Recorded, ReplicaReply> unsynced = crashing.decide(null, crashing.set("os:k", "lost here", null));
        assertFalse(unsynced.events().stream().anyMatch(Recorded::synced));
        ReplicaReply.EventCreated left = (ReplicaReply.EventCreated)
                TestLane.replies(unsynced.afterDurable()).getFirst();
        b.handle(b.merge("os:k", left.object()));
        crashing.restart(false);
        crashing.write("os:k", "next", VersionVector.of(new Dot(crashing.self(), 1)));
        deliver(crashing, b, "os:k");
        deliver(b, crashing, "os:k");
        return crashing;
    }

    /// scylladb #23712: a repair brings a value to all replicas. The value is deleted, and the delete is purged
    /// because all replicas have it. Then a hint with the old value arrives, kept for one of them all the time.
    @Test
    void scylla23712ALateHintDoesNotRestoreAPurgedKey() {
        assertEquals(List.of(), shownAfterALateHint(Safeguards.ALL));
    }

    @Test
    void scylla23712OccursIfSeenEventsAreAcceptedAgain() {
        assertEquals(List.of("old"), shownAfterALateHint(Safeguards.without(Safeguard.REFUSE_SEEN_BEFORE)));
    }

    private static List<String> shownAfterALateHint(Safeguards safeguards) {
        TestLane coordinator = new TestLane(0xA, safeguards);
        TestLane other = new TestLane(0xB, safeguards);
        ReplicaRequest.Change hint =
                other.merge("k", coordinator.write("k", "old", null), new Dot(coordinator.self(), 1));
        deliver(coordinator, other, "k");
        coordinator.handle(coordinator.delete("k", null));
        deliver(coordinator, other, "k");
        purge("k", coordinator, other);
        other.handle(hint);
        return shown(other.row("k"));
    }

    /// A replica lacks a value and requests it from another one. Before the reply arrives, the value comes by
    /// another way and is deleted, and the delete is purged.
    @Test
    void aLateRepairDoesNotRestoreAPurgedKey() {
        assertEquals(List.of(), shownAfterALateRepair(Safeguards.ALL));
    }

    @Test
    void aLateRepairRestoresItIfSeenEventsAreAccepted() {
        assertEquals(List.of("old"), shownAfterALateRepair(Safeguards.without(Safeguard.REFUSE_SEEN_BEFORE)));
    }

    private static List<String> shownAfterALateRepair(Safeguards safeguards) {
        TestLane writer = new TestLane(0xA, safeguards);
        TestLane repaired = new TestLane(0xB, safeguards);
        StoredObject old = writer.write("k", "old", null);
        long askedAt = repaired.replica().purgeEpoch();
        deliver(writer, repaired, "k");
        repaired.handle(repaired.delete("k", null));
        deliver(repaired, writer, "k");
        purge("k", repaired, writer);
        repaired.handle(repaired.merge("k", old).askedAt(askedAt));
        return shown(repaired.row("k"));
    }

    /// riak_kv #746, sibling explosion: two clients write in turn through one replica, each with the context of
    /// its own last write.
    @Test
    void riakKv746TwoWritersMakeTwoSiblings() {
        assertEquals(2, siblingsOfTwoWriters(a, a));
    }

    /// The same scenario, through two replicas that replicate their writes to each other.
    @Test
    void riakKv746TwoWritersAtTwoReplicasMakeTwoSiblings() {
        assertEquals(2, siblingsOfTwoWriters(a, b));
    }

    @Test
    void riakKv746OccursIfMergesIgnoreContexts() {
        Safeguards withoutSafeguards = Safeguards.without(Safeguard.MERGE_BY_CONTEXT);
        assertTrue(siblingsOfTwoWriters(new TestLane(0xA, withoutSafeguards), new TestLane(0xB, withoutSafeguards))
                >= TestLane.LIMITS.siblingsMax());
    }

    /// Returns the highest number of siblings at any time.
    private static int siblingsOfTwoWriters(TestLane... replicas) {
        VersionVector[] contexts = {VersionVector.EMPTY, VersionVector.EMPTY};
        int most = 0;
        for (int i = 0; i < 2000; i++) {
            TestLane replica = replicas[i % 2];
            most = Math.max(
                    most,
                    replica.write("k", "v" + i, contexts[i % 2]).siblings().size());
            contexts[i % 2] = contexts[i % 2].with(
                    new Dot(replica.self(), replica.replica().lastCounter()));
            deliver(replica, replicas[(i + 1) % 2], "k");
        }
        return most;
    }
}
