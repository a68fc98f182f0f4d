package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a lane handles deleted keys: when it votes for a purge, what a purge removes, and what is refused
/// afterwards.
class LanePurgeTest {

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private Dot ownDot(long counter) {
        return new Dot(lane.self(), counter);
    }

    private Dot dotOfPeer(long counter) {
        return new Dot(peer.self(), counter);
    }

    private static ReplicaReply lastReply(Decision<Recorded, ReplicaReply> decision) {
        return TestLane.replies(decision.afterDurable()).getLast();
    }

    private static Refusal refusal(Decision<Recorded, ReplicaReply> decision) {
        return assertInstanceOf(
                        ReplicaReply.Refused.class,
                        TestLane.replies(decision.sendNow()).getFirst())
                .reason();
    }

    private long digest(String key) {
        return ObjectDigest.contentOf(lane.row(key));
    }

    private ReplicaRequest.PurgeVote voteFor(String key) {
        return new ReplicaRequest.PurgeVote(lane.routing(), Key.of(key), digest(key));
    }

    private boolean votes(String key) {
        return assertInstanceOf(ReplicaReply.PurgeVoted.class, lastReply(lane.handle(voteFor(key))))
                .agrees();
    }

    private Decision<Recorded, ReplicaReply> purge(String key) {
        return lane.handle(new ReplicaRequest.Purge(lane.routing(), Key.of(key), digest(key)));
    }

    private void writeAndDelete(String key) {
        lane.write(key, "v", null);
        lane.handle(lane.delete(key, null));
    }

    @Test
    void reportsADeletedKeyOnceTheDeleteIsDurable() {
        lane.write("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.delete("k", null));
        assertEquals(
                List.of(new ReplicaNotice.KeyDeleted(0, Key.of("k"), digest("k"))),
                TestLane.notices(decision.afterDurable()));
        assertEquals(List.of(), TestLane.notices(decision.sendNow()));
    }

    @Test
    void votesOnlyForExactlyTheObjectItHolds() {
        writeAndDelete("k");
        assertTrue(votes("k"));
        lane.write("k", "again", null);
        assertFalse(votes("k"));
        var other = new ReplicaRequest.PurgeVote(lane.routing(), Key.of("unknown"), 0);
        assertFalse(((ReplicaReply.PurgeVoted) lastReply(lane.handle(other))).agrees());
    }

    @Test
    void doesNotVoteWhileItLacksEarlierEventsOfTheWriters() {
        peer.write("k", "v1", null);
        StoredObject second = peer.write("k", "v2", null);
        peer.handle(peer.delete("k", null));
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(3), dotOfPeer(2)));
        assertFalse(votes("k"), "the first event is not known");
        lane.handle(lane.merge("k", second, dotOfPeer(2), dotOfPeer(1)));
        assertTrue(votes("k"));
    }

    @Test
    void doesNotVoteForADeleteAheadOfItsClock() {
        peer.wallClock(TestLane.WALL + 3_600_000);
        peer.handle(peer.delete("k", null));
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(1)));
        assertFalse(votes("k"));
        lane.wallClock(TestLane.WALL + 3_600_000);
        assertTrue(votes("k"));
        purge("k");
        lane.wallClock(TestLane.WALL);
        StoredObject written = lane.write("k", "v", null);
        assertTrue(
                written.siblings().getFirst().hybridTime()
                        > peer.row("k").siblings().getFirst().hybridTime(),
                "what is written afterwards is later than the delete");
    }

    @Test
    void syncsItsVoteInANamespaceWithoutSync() {
        writeAndDelete("os:k");
        Decision<Recorded, ReplicaReply> decision = lane.handle(voteFor("os:k"));
        assertEquals(List.of(new ReplicaEvent.Voted(0)), TestLane.events(decision));
        assertTrue(decision.events().getFirst().synced());
        assertEquals(List.of(), TestLane.replies(decision.sendNow()));
        writeAndDelete("k");
        assertEquals(List.of(), TestLane.events(lane.handle(voteFor("k"))), "that was synced before");
    }

    @Test
    void votesWithoutSyncIfTheSafeguardIsOff() {
        TestLane withoutSafeguard = new TestLane(0xC, Safeguards.without(Safeguard.PURGE_VOTE_IS_SYNCED));
        withoutSafeguard.handle(withoutSafeguard.delete("os:k", null));
        var vote = new ReplicaRequest.PurgeVote(
                withoutSafeguard.routing(), Key.of("os:k"), ObjectDigest.contentOf(withoutSafeguard.row("os:k")));
        assertEquals(List.of(), TestLane.events(withoutSafeguard.handle(vote)));
    }

    @Test
    void neitherVotesNorPurgesWhileBootstrapping() {
        writeAndDelete("k");
        var order = new ReplicaRequest.Purge(lane.routing(), Key.of("k"), digest("k"));
        assertEquals(Refusal.BOOTSTRAPPING, refusal(lane.decide(Refusal.BOOTSTRAPPING, voteFor("k"))));
        assertEquals(Refusal.BOOTSTRAPPING, refusal(lane.decide(Refusal.BOOTSTRAPPING, order)));
    }

    /// A purge needs equal digests in all votes. It must fail if a voter has linked a region that was not asked.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void voteNamesTheLinkedClusters(boolean isGuarded) {
        var voter = new TestLane(0xA, isGuarded ? Safeguards.ALL : Safeguards.without(Safeguard.VOTES_OF_SAME_LINKS));
        List<LinkedCluster> regions = new ArrayList<>();
        Set<Long> digests = new TreeSet<>();
        for (int region = 2; region <= 3; region++) {
            var node = new NodeId(region);
            ClusterState state = TestCluster.of(node, TestCluster.map(1, List.of(node), List.of(node)), _ -> true);
            regions.add(new LinkedCluster(
                    new ClusterId(0, region), state, false, LinkedCluster.UP, 0, LinkedCluster.UP, false));
            voter.setLinked(new LinkedClusters(new ClusterId(0, 1), regions, Set.of(), false));
            var vote = new ReplicaRequest.PurgeVote(voter.routing(), Key.of("k"), 0);
            digests.add(assertInstanceOf(ReplicaReply.PurgeVoted.class, lastReply(voter.handle(vote)))
                    .incarnations());
        }

        assertEquals(isGuarded ? 2 : 1, digests.size());
    }

    /// Purging frees space, so it must work on a full disk.
    @Test
    void votesAndPurgesWhileTheDiskIsFull() {
        writeAndDelete("k");
        var order = new ReplicaRequest.Purge(lane.routing(), Key.of("k"), digest("k"));
        lane.become(lane.decide(Refusal.DISK_FULL, voteFor("k")));
        lane.become(lane.decide(Refusal.DISK_FULL, order));
        assertEquals(StoredObject.ABSENT, lane.row("k"));
    }

    @Test
    void aPurgedKeyStaysPurgedAfterARestart() {
        writeAndDelete("k");
        long root = lane.replica().tree().root();
        assertNotEquals(0, root);
        purge("k");
        assertEquals(StoredObject.ABSENT, lane.row("k"));
        for (int i = 0; i < 2; i++) {
            assertEquals(0, lane.replica().tree().root());
            assertEquals(1, lane.replica().purgeEpoch());
            assertTrue(lane.replica().clock().covers(ownDot(2)), "the clock forgets nothing");
            lane.restart(true);
        }
        lane.snapshot();
        lane.restart(true);
        assertEquals(1, lane.replica().purgeEpoch());
    }

    @Test
    void doesNotPurgeAKeyThatChangedAfterTheVote() {
        writeAndDelete("k");
        var order = new ReplicaRequest.Purge(lane.routing(), Key.of("k"), digest("k"));
        StoredObject written = lane.write("k", "again", null);
        assertInstanceOf(ReplicaReply.Stored.class, lastReply(lane.handle(order)));
        assertEquals(written, lane.row("k"));
        assertEquals(0, lane.replica().purgeEpoch());
    }

    @Test
    void refusesALateMergeOfAPurgedValue() {
        StoredObject late = peer.write("k", "v", null);
        lane.handle(lane.merge("k", late, dotOfPeer(1)));
        lane.handle(lane.delete("k", null));
        purge("k");
        assertEquals(Refusal.SEEN_BEFORE, refusal(lane.handle(lane.merge("k", late, dotOfPeer(1)))));
        StoredObject fresh = lane.write("k", "new", null);
        assertEquals(
                Refusal.SEEN_BEFORE,
                refusal(lane.handle(lane.merge("k", late, dotOfPeer(1)))),
                "also beside a new value");
        assertEquals(fresh, lane.row("k"));
    }

    @Test
    void acknowledgesALateDeleteWithoutStoringIt() {
        writeAndDelete("k");
        StoredObject deleted = lane.row("k");
        purge("k");
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.merge("k", deleted, ownDot(2), ownDot(1)));
        assertInstanceOf(ReplicaReply.Stored.class, lastReply(decision));
        assertEquals(List.of(), TestLane.events(decision));
        assertEquals(StoredObject.ABSENT, lane.row("k"));
    }

    @Test
    void storesANewValueThatArrivesWithAPurgedDelete() {
        writeAndDelete("k");
        StoredObject deleted = lane.row("k");
        peer.handle(peer.merge("k", deleted, ownDot(2), ownDot(1)));
        StoredObject both = peer.write("k", "new", VersionVector.EMPTY);
        assertEquals(2, both.siblings().size());
        purge("k");
        assertInstanceOf(ReplicaReply.Stored.class, lastReply(lane.handle(lane.merge("k", both, dotOfPeer(1)))));
        assertEquals(List.of(both.siblings().getLast()), lane.row("k").siblings());
    }

    @Test
    void anExchangeRestoresOnlyObjectsRequestedAfterAPurge() {
        StoredObject lost = lane.write("k", "v", null);
        writeAndDelete("other");
        lane.disk().rows().remove(Key.of("k"));
        long askedAt = lane.replica().purgeEpoch();
        var fetched = new ReplicaRequest.Merge(lane.routing(), Key.of("k"), lost, List.of(), askedAt);
        purge("other");
        assertEquals(Refusal.SEEN_BEFORE, refusal(lane.handle(fetched)), "asked before the purge");
        var again = new ReplicaRequest.Merge(lane.routing(), Key.of("k"), lost, List.of(), askedAt + 1);
        assertInstanceOf(ReplicaReply.Stored.class, lastReply(lane.handle(again)));
        assertEquals(lost, lane.row("k"));
    }

    @Test
    void refusesAPurgedObjectInTheBatchOfThePurge() {
        StoredObject late = lane.write("k", "v", null);
        lane.handle(lane.delete("k", null));
        var order = new ReplicaRequest.Purge(lane.routing(), Key.of("k"), digest("k"));
        var fetched = new ReplicaRequest.Merge(lane.routing(), Key.of("k"), late, List.of(), 0);
        assertEquals(Refusal.SEEN_BEFORE, refusal(lane.handle(order, fetched)));
    }

    @Test
    void removesPurgedEventsAndKeepsOthers() {
        lane.write("k", "old", null);
        lane.write("k", "new", VersionVector.EMPTY);
        var some = new ReplicaRequest.RemovePurged(lane.routing(), Key.of("k"), List.of(ownDot(1)));
        lane.become(lane.decideWhile(Set.of(Refusal.BOOTSTRAPPING), some));
        assertEquals(
                List.of(ownDot(2)),
                lane.row("k").siblings().stream().map(sibling -> sibling.dot()).toList());
        var rest = new ReplicaRequest.RemovePurged(lane.routing(), Key.of("k"), List.of(ownDot(2)));
        lane.become(lane.decideWhile(Set.of(Refusal.BOOTSTRAPPING), rest));
        assertEquals(StoredObject.ABSENT, lane.row("k"));
        assertEquals(0, lane.replica().tree().root());
        assertEquals(0, lane.replica().liveKeyCounts().total());
    }

    private List<DeletedKey> batchOf(String... keys) {
        return Stream.of(keys)
                .map(key -> new DeletedKey(Key.of(key), digest(key)))
                .toList();
    }

    private List<KeyVote> votesOn(List<DeletedKey> batch) {
        var decision = lane.handle(new ReplicaRequest.PurgeBatchVote(lane.routing(), batch));
        return assertInstanceOf(ReplicaReply.PurgeBatchVoted.class, lastReply(decision))
                .votes();
    }

    @Test
    void judgesEachKeyOfABatchSeparately() {
        Stream.of("deleted", "rewritten", "deleted again").forEach(this::writeAndDelete);
        peer.write("gap", "v", null);
        peer.handle(peer.delete("gap", null));
        lane.handle(lane.merge("gap", peer.row("gap"), dotOfPeer(2)));
        List<DeletedKey> batch = batchOf("deleted", "rewritten", "deleted again", "gap");
        lane.write("rewritten", "v", null);
        writeAndDelete("deleted again");

        assertEquals(List.of(KeyVote.AGREES, KeyVote.OBSOLETE, KeyVote.NOT_YET, KeyVote.NOT_YET), votesOn(batch));
        lane.handle(new ReplicaRequest.PurgeBatch(lane.routing(), batch));
        assertEquals(
                List.of(false, true, true, true),
                batch.stream()
                        .map(key -> lane.row(key.key().toString()).isKnown())
                        .toList());
    }

    @Test
    void keepsKeyOfABatchThatIsWrittenJustBeforeThePurge() {
        writeAndDelete("k");
        lane.handle(lane.set("k", "again", null), new ReplicaRequest.PurgeBatch(lane.routing(), batchOf("k")));
        assertTrue(lane.row("k").isAlive());
    }

    @Test
    void syncsOnceForTheVotesOfABatch() {
        Stream.of("k", "os:a", "os:b").forEach(this::writeAndDelete);
        var decision = lane.handle(new ReplicaRequest.PurgeBatchVote(lane.routing(), batchOf("k", "os:a", "os:b")));
        assertEquals(List.of(new ReplicaEvent.Voted(0)), TestLane.events(decision));
        assertTrue(decision.events().getFirst().synced());
        assertEquals(List.of(), TestLane.replies(decision.sendNow()));
    }

    @Test
    void examinesOnlyTheFirstKeysOfABatchWithLargeObjects() {
        writeAndDelete("k");
        lane.write("large", "v".repeat(3 << 20), null);
        assertEquals(1, votesOn(batchOf("large", "k")).size());
    }
}
