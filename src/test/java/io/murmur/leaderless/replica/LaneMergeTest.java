package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests how a lane handles merges, lookups and gaps from its peers, by checking its decisions.
class LaneMergeTest {

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private Dot dotOfPeer(long counter) {
        return new Dot(peer.self(), counter);
    }

    private static VersionVector beyondOf(Decision<Recorded, ReplicaReply> decision) {
        return assertInstanceOf(
                        ReplicaReply.Stored.class,
                        TestLane.replies(decision.afterDurable()).getLast())
                .beyond()
                .context();
    }

    @Test
    void storesAnObjectItDidNotHave() {
        StoredObject object = peer.write("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.merge("k", object, dotOfPeer(1)));
        ReplicaEvent.ObjectChanged event = assertInstanceOf(
                ReplicaEvent.ObjectChanged.class, TestLane.events(decision).getFirst());
        assertEquals(List.of(dotOfPeer(1)), event.applied());
        assertEquals(new CountChange(0, 1), event.count());
        assertEquals(object, lane.row("k"));
        assertEquals(VersionVector.EMPTY, beyondOf(decision));
        assertEquals(List.of(), decision.sendNow());
        assertTrue(lane.replica().clock().covers(dotOfPeer(1)));
        assertEquals(1, lane.replica().liveKeyCounts().total());
    }

    @Test
    void acknowledgesARepeatedMergeWithoutAnEvent() {
        StoredObject object = peer.write("k", "v", null);
        lane.handle(lane.merge("k", object, dotOfPeer(1)));
        Decision<Recorded, ReplicaReply> again = lane.handle(lane.merge("k", object, dotOfPeer(1)));
        assertEquals(List.of(), again.events());
        assertEquals(VersionVector.EMPTY, beyondOf(again));
    }

    @Test
    void reportsItsContextIfTheSenderMissedSiblings() {
        lane.write("k", "old", null);
        lane.write("k", "mine", null);
        StoredObject object = peer.write("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.merge("k", object, dotOfPeer(1)));
        assertEquals(lane.row("k").context(), beyondOf(decision));
        assertTrue(beyondOf(decision).covers(new Dot(lane.self(), 2)));
        assertEquals(2, lane.row("k").siblings().size());
    }

    @Test
    void recordsSupersededDotsWithoutChangingTheRow() {
        StoredObject object = peer.write("k", "w", null);
        lane.handle(lane.merge("k", object, dotOfPeer(1)));
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.merge("k", object, dotOfPeer(1), dotOfPeer(3)));
        Recorded recorded = decision.events().getFirst();
        assertEquals(null, recorded.row());
        assertEquals(
                IntervalSet.EMPTY.with(1, 1).with(3, 3), lane.replica().clock().appliedOf(peer.self()));
    }

    @Test
    void aRepairAddsTheDotsOfItsSiblingsToTheClock() {
        StoredObject object = peer.write("k", "v", null);
        lane.handle(lane.merge("k", object));
        assertTrue(lane.replica().clock().covers(dotOfPeer(1)));
    }

    @Test
    void mergesAnEventWhoseOperationIsAlreadyKnown() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        lane.handle(set);
        peer.handle(new ReplicaRequest.CreateEvent(
                peer.routing(), set.key(), set.mutation(), null, set.operation(), Attempt.FIRST));
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(1)));
        assertEquals(2, lane.row("k").siblings().size());
        TestLane deduplicating = new TestLane(0xA, Safeguards.without(Safeguard.MERGE_IGNORES_OPERATION_IDS));
        deduplicating.handle(set);
        deduplicating.handle(deduplicating.merge("k", peer.row("k"), dotOfPeer(1)));
        assertEquals(1, deduplicating.row("k").siblings().size());
    }

    @Test
    void recognisesOperationsReceivedByMerge() {
        ReplicaRequest.CreateEvent set = peer.set("k", "v", null);
        peer.handle(set);
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(1)));
        Decision<Recorded, ReplicaReply> repeated = lane.handle(new ReplicaRequest.CreateEvent(
                lane.routing(), set.key(), set.mutation(), null, set.operation(), Attempt.FIRST));
        assertInstanceOf(
                ReplicaReply.Repeated.class,
                TestLane.replies(repeated.afterDurable()).getFirst());
    }

    @Test
    void adoptsOnlyTimesWithinTheGuard() {
        long near = HybridTime.atMillis(TestLane.WALL + 400);
        lane.handle(lane.merge("k", written(dotOfPeer(1), near)));
        assertEquals(near, lane.replica().hybridTime());
        long far = HybridTime.atMillis(TestLane.WALL + 3_600_000);
        lane.handle(lane.merge("j", written(dotOfPeer(2), far)));
        assertEquals(far, lane.row("j").siblings().getFirst().hybridTime());
        assertEquals(near, lane.replica().hybridTime());
        lane.write("i", "v", null);
        assertEquals(near + 1, lane.row("i").siblings().getFirst().hybridTime());
    }

    private StoredObject written(Dot dot, long time) {
        return StoredObject.of(VersionVector.of(dot), List.of(new Sibling(dot, time, peer.operation(), Value.of("v"))));
    }

    @Test
    void aMergedDeleteRemovesTheKey() {
        peer.write("k", "v", null);
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(1)));
        peer.handle(peer.delete("k", null));
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(2), dotOfPeer(1)));
        assertEquals(0, lane.replica().liveKeyCounts().total());
        assertEquals(peer.row("k"), lane.row("k"));
    }

    @Test
    void doesNotAcknowledgeMergesWhileBootstrapping() {
        StoredObject object = peer.write("k", "v", null);
        Decision<Recorded, ReplicaReply> ahead =
                lane.decide(Refusal.CLOCK_AHEAD, lane.merge("k", object, dotOfPeer(1)));
        assertEquals(1, ahead.events().size());
        assertEquals(VersionVector.EMPTY, beyondOf(ahead));

        Decision<Recorded, ReplicaReply> rebuilding =
                lane.decide(Refusal.BOOTSTRAPPING, lane.merge("k", object, dotOfPeer(1)));
        assertEquals(1, rebuilding.events().size());
        assertEquals(
                List.of(Refusal.BOOTSTRAPPING),
                TestLane.replies(rebuilding.afterDurable()).stream()
                        .map(reply -> assertInstanceOf(ReplicaReply.Refused.class, reply)
                                .reason())
                        .toList());

        Decision<Recorded, ReplicaReply> full = lane.decide(Refusal.DISK_FULL, lane.merge("k", object, dotOfPeer(1)));
        assertEquals(List.of(), full.events());
        assertEquals(
                Refusal.DISK_FULL,
                assertInstanceOf(
                                ReplicaReply.Refused.class,
                                TestLane.replies(full.sendNow()).getFirst())
                        .reason());
    }

    @Test
    void acknowledgesOnlyWhatItHoldsWhileTheDiskIsFull() {
        ReplicaRequest.CreateEvent set = peer.set("k", "v", null);
        peer.handle(set);
        ReplicaRequest.Merge merge = lane.merge("k", peer.row("k"), dotOfPeer(1));
        lane.handle(merge);
        assertEquals(VersionVector.EMPTY, beyondOf(lane.decide(Refusal.DISK_FULL, merge)));
        var recall = new ReplicaRequest.Recall(lane.routing(), set.key(), set.operation());
        var recalled = TestLane.replies(lane.decide(Refusal.DISK_FULL, recall).afterDurable());
        assertEquals(
                ReplicaReply.Memory.SEEN,
                assertInstanceOf(ReplicaReply.Recalled.class, recalled.getFirst())
                        .memory());
    }

    @Test
    void acceptsOnlyRemovalsWithinDiskReserve() {
        lane.handle(lane.merge("k", peer.write("k", "v", null), dotOfPeer(1)));
        Set<Refusal> full = Set.of(Refusal.DISK_FULL);
        assertFalse(
                lane.decideWhile(full, true, lane.delete("k", null)).events().isEmpty());
        assertEquals(
                List.of(), lane.decideWhile(full, false, lane.delete("k", null)).events());
        assertEquals(
                List.of(), lane.decideWhile(full, true, lane.set("k", "", null)).events());
        assertEquals(
                List.of(),
                lane.decideWhile(Set.of(Refusal.DISK_FULL, Refusal.BOOTSTRAPPING), true, lane.delete("k", null))
                        .events());

        ReplicaRequest.Merge value = lane.merge("k", peer.write("k", "", null), dotOfPeer(2));
        assertEquals(List.of(), lane.decideWhile(full, true, value).events());
        peer.handle(peer.delete("k", null));
        ReplicaRequest.Merge delete = lane.merge("k", peer.row("k"), dotOfPeer(3));
        assertFalse(lane.decideWhile(full, true, delete).events().isEmpty());
        assertEquals(List.of(), lane.decideWhile(full, false, delete).events());
    }

    /// The replica holds this object, but has lost others.
    @Test
    void acknowledgesNothingWithAFullDiskAfterDataLoss() {
        ReplicaRequest.Merge merge = lane.merge("k", peer.write("k", "v", null), dotOfPeer(1));
        lane.handle(merge);
        Decision<Recorded, ReplicaReply> decision =
                lane.decideWhile(Set.of(Refusal.DISK_FULL, Refusal.BOOTSTRAPPING), merge);
        assertEquals(
                List.of(new ReplicaReply.Refused(merge.routing().correlation(), Refusal.BOOTSTRAPPING)),
                TestLane.replies(decision.afterDurable()));
    }

    /// A quorum read counts on W replicas that know an operation it has shown. These include replicas where a
    /// later write has superseded it.
    @Test
    void recordsAnOperationThatArrivesAlreadySuperseded() {
        ReplicaRequest.CreateEvent set = peer.set("k", "v", null);
        peer.handle(set);
        StoredObject shown = peer.row("k");
        peer.write("k", "w", null);
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(1), dotOfPeer(2)));
        assertEquals(ReplicaReply.Memory.NEVER, recall(set).memory());
        Decision<Recorded, ReplicaReply> repair = lane.handle(lane.merge("k", shown));
        assertEquals(null, repair.events().getFirst().row());
        assertEquals(ReplicaReply.Memory.SEEN, recall(set).memory());
        assertEquals(List.of(), lane.handle(lane.merge("k", shown)).events());
    }

    @Test
    void reportsWhetherAnOperationWasExecuted() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        assertEquals(ReplicaReply.Memory.NEVER, recall(set).memory());
        lane.handle(set);
        ReplicaReply.Recalled seen = recall(set);
        assertEquals(ReplicaReply.Memory.SEEN, seen.memory());
        assertEquals(lane.row("k"), seen.object());
        lane.write("k", "w", null);
        assertEquals(ReplicaReply.Memory.SEEN, recall(set).memory());
        for (int i = 0; i < 8; i++) {
            lane.write("other" + i, "v", null);
        }
        assertEquals(ReplicaReply.Memory.FORGOTTEN, recall(set).memory());
        assertEquals(ReplicaReply.Memory.NEVER, recall(lane.set("k", "v", null)).memory());
    }

    private ReplicaReply.Recalled recall(ReplicaRequest.CreateEvent create) {
        Decision<Recorded, ReplicaReply> decision =
                lane.handle(new ReplicaRequest.Recall(lane.routing(), create.key(), create.operation()));
        assertEquals(List.of(), decision.sendNow());
        return assertInstanceOf(
                ReplicaReply.Recalled.class,
                TestLane.replies(decision.afterDurable()).getFirst());
    }

    @Test
    void aLookupSeesAWriteEarlierInItsBatch() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        Decision<Recorded, ReplicaReply> decision =
                lane.handle(set, new ReplicaRequest.Recall(lane.routing(), set.key(), set.operation()));
        ReplicaReply.Recalled recalled = assertInstanceOf(
                ReplicaReply.Recalled.class,
                TestLane.replies(decision.afterDurable()).getLast());
        assertEquals(ReplicaReply.Memory.SEEN, recalled.memory());
        assertTrue(recalled.object().isAlive());
    }

    @Test
    void refusesLookupsWhileBootstrapping() {
        var recall = new ReplicaRequest.Recall(lane.routing(), Key.of("k"), lane.operation());
        Decision<Recorded, ReplicaReply> decision = lane.decide(Refusal.BOOTSTRAPPING, recall);
        assertInstanceOf(
                ReplicaReply.Refused.class, TestLane.replies(decision.sendNow()).getFirst());
        assertEquals(
                ReplicaReply.Memory.NEVER,
                assertInstanceOf(
                                ReplicaReply.Recalled.class,
                                TestLane.replies(lane.decide(Refusal.CLOCK_AHEAD, recall)
                                                .afterDurable())
                                        .getFirst())
                        .memory());
    }

    @Test
    void fillsAGapOfAnotherActor() {
        lane.handle(lane.merge("k", peer.write("k", "v", null), dotOfPeer(1)));
        var fill = new ReplicaRequest.FillVoid(lane.routing(), peer.self(), 2, 9);
        Decision<Recorded, ReplicaReply> decision = lane.handle(fill);
        assertEquals(List.of(new ReplicaEvent.GapVoided(0, peer.self(), 2, 9)), TestLane.events(decision));
        assertEquals(VersionVector.EMPTY, beyondOf(decision));
        assertTrue(decision.events().getFirst().synced());
        assertEquals(IntervalSet.EMPTY.with(1, 9), lane.replica().clock().appliedOf(peer.self()));
    }

    @Test
    void stopsWhenAPeerHoldsAnOwnEventItNeverCreated() {
        lane.write("j", "v", null);
        Dot never = new Dot(lane.self(), 2);
        Decision<Recorded, ReplicaReply> decision = lane.decide(
                null,
                lane.set("i", "v", null),
                lane.merge("k", written(never, 1), never),
                lane.merge("k", peer.write("k", "v", null), dotOfPeer(1)));
        assertEquals(List.of(), decision.events(), "what the data directory lacks must not be put under what it has");
        assertEquals(List.of(), decision.afterDurable());
        assertEquals(List.of(new Output.Publish<>(new ReplicaNotice.RolledBack(0, never))), decision.sendNow());
    }

    @Test
    void doesNotStopForAContextWithUnknownOwnEvents() {
        StoredObject object = written(dotOfPeer(1), 1);
        StoredObject claimed =
                StoredObject.of(object.context().merge(VersionVector.of(new Dot(lane.self(), 900))), object.siblings());
        assertEquals(VersionVector.EMPTY, beyondOf(lane.handle(lane.merge("k", claimed, dotOfPeer(1)))));
    }

    /// Only an exchange restores the event. A replicated write alone may be a late one of a purged key.
    @Test
    void restoresAnEventSkippedAtTheStart() {
        lane.write("os:j", "v", null);
        lane.restart(false);
        Dot lost = new Dot(lane.self(), 4);
        StoredObject object = written(lost, 1);
        assertEquals(
                List.of(Refusal.SEEN_BEFORE),
                TestLane.replies(lane.handle(lane.merge("k", object, lost)).sendNow()).stream()
                        .map(reply -> assertInstanceOf(ReplicaReply.Refused.class, reply)
                                .reason())
                        .toList());
        var fetched = new ReplicaRequest.Merge(lane.routing(), Key.of("k"), object, List.of(), 0);
        assertEquals(VersionVector.EMPTY, beyondOf(lane.handle(fetched)));
        assertEquals(object, lane.row("k"));
    }

    @Test
    void answersAMergeOfAnotherEpochWithItsOwn() {
        StoredObject object = peer.write("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.decide(
                null,
                new ReplicaRequest.Merge(new Routing(9, 0, 1), Key.of("k"), object, List.of()),
                new ReplicaRequest.FillVoid(new Routing(8, 5, TestLane.EPOCH), new ActorId(TestLane.PEER, 1), 1, 2));
        assertEquals(List.of(), decision.events());
        assertEquals(
                List.of(
                        new ReplicaReply.StaleEpoch(9, 0, TestLane.EPOCH),
                        new ReplicaReply.Refused(8, Refusal.NOT_AN_OWNER)),
                TestLane.replies(decision.sendNow()));
    }

    private static ReplicaReply replyOf(Decision<Recorded, ReplicaReply> decision) {
        List<Output<ReplicaReply>> sent = new ArrayList<>(decision.sendNow());
        sent.addAll(decision.afterDurable());
        return TestLane.replies(sent).getLast();
    }

    private static ReplicaRequest.Release release(TestLane lane, String key) {
        return new ReplicaRequest.Release(lane.routing(), Key.of(key), ObjectDigest.contentOf(lane.row(key)));
    }

    @Test
    void aSubstituteAcceptsOnlyMergesOfSloppyNamespaces() {
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        StoredObject object = peer.write("k", "v", null);
        assertInstanceOf(
                ReplicaReply.Stored.class,
                replyOf(substitute.handle(substitute.merge("sloppy:k", object, dotOfPeer(1)))));
        assertEquals(object, substitute.row("sloppy:k"));
        for (ReplicaRequest.Change request : List.of(
                substitute.merge("k", object, dotOfPeer(1)),
                substitute.set("k", "v", null),
                new ReplicaRequest.Purge(substitute.routing(), Key.of("sloppy:k"), 1),
                new ReplicaRequest.FillVoid(substitute.routing(), peer.self(), 1, 2))) {
            var refused = assertInstanceOf(ReplicaReply.Refused.class, replyOf(substitute.handle(request)));
            assertEquals(Refusal.NOT_AN_OWNER, refused.reason());
        }
    }

    @Test
    void aSubstituteDropsAHandedOffKeyUnlessItChanged() {
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        substitute.write("sloppy:k", "v", null);
        ReplicaRequest.Release early = release(substitute, "sloppy:k");
        StoredObject later = substitute.write("sloppy:k", "w", null);
        substitute.handle(early);
        assertEquals(later, substitute.row("sloppy:k"));
        substitute.handle(release(substitute, "sloppy:k"));
        assertEquals(StoredObject.ABSENT, substitute.row("sloppy:k"));
        assertEquals(0, substitute.replica().liveKeyCounts().total());
        assertEquals(0, substitute.replica().tree().root());
    }

    @Test
    void aReplicaNeverDropsAKeyAfterHandoff() {
        lane.write("sloppy:k", "v", null);
        assertInstanceOf(ReplicaReply.Refused.class, replyOf(lane.handle(release(lane, "sloppy:k"))));
        assertTrue(lane.row("sloppy:k").isAlive());
    }

    @Test
    void aSubstituteStoresNoLateValueOfAPurgedKeyAlsoAfterARestart() {
        StoredObject purged = peer.write("k", "v", null);
        PartitionClock history = peer.replica().clock().copy();
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        var vote = new ReplicaRequest.FallbackVote(
                substitute.routing(), List.of(new DeletedKey(Key.of("sloppy:k"), 1)), history);

        substitute.handle(vote, substitute.merge("sloppy:k", purged));
        assertEquals(StoredObject.ABSENT, substitute.row("sloppy:k"), "in the batch of the vote");

        var restored = new LaneState(substitute.self(), List.of(), ReplicaLimits.DEFAULT);
        restored.restore(substitute.state().toBytes(), ReplicaLimits.DEFAULT);
        assertEquals(
                history,
                Objects.requireNonNull(restored.replica(substitute.routing().partition()))
                        .purgeFloor());

        StoredObject newer = peer.write("k", "w", null);
        substitute.handle(substitute.merge("sloppy:k", newer));
        assertEquals(newer, substitute.row("sloppy:k"));
    }

    /// The head of the late write is newer than the floor, which has only the history of the purged row.
    @Test
    void aSubstituteRefusesLateRowsOfWhichOneWasPurged() {
        StoredObject row = peer.write("k", "v", null);
        PartitionClock history = peer.replica().clock().copy();
        StoredObject head = peer.write("head", "w", null);
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        substitute.handle(new ReplicaRequest.FallbackVote(substitute.routing(), List.of(), history));
        var late = new ReplicaRequest.MergeRows(
                substitute.routing(),
                Key.of("sloppy:k"),
                0,
                new RowDelta(head, Map.of(Key.of("row"), row)),
                ReplicaRequest.Merge.UNASKED);

        assertInstanceOf(ReplicaReply.Refused.class, replyOf(substitute.handle(late)));
        assertEquals(0, substitute.replica().tree().root());
    }

    /// The substitute dropped the value after hinted handoff. A replica's next write of the key contains it
    /// again.
    @Test
    void aSubstituteAcceptsAgainWhatItHasDropped() {
        StoredObject object = peer.write("k", "v", null);
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        TestLane withoutSafeguard = TestLane.ofSubstitute(0xD, Safeguards.without(Safeguard.FALLBACK_ACCEPTS_AGAIN));
        for (TestLane each : List.of(substitute, withoutSafeguard)) {
            each.handle(each.merge("sloppy:k", object, dotOfPeer(1)));
            each.handle(release(each, "sloppy:k"));
        }
        assertInstanceOf(ReplicaReply.Stored.class, replyOf(substitute.handle(substitute.merge("sloppy:k", object))));
        assertEquals(object, substitute.row("sloppy:k"));
        assertInstanceOf(
                ReplicaReply.Refused.class,
                replyOf(withoutSafeguard.handle(withoutSafeguard.merge("sloppy:k", object))));
    }

    @Test
    void aSubstituteDoesNotAddToAKeyThatItHasHandedOffDuringAnUpgrade() {
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        substitute.lacks(Feature.WRITER_GENERATIONS);
        assertTrue(increments(substitute, "sloppy:k"));
        assertTrue(increments(substitute, "sloppy:k"));
        substitute.handle(release(substitute, "sloppy:k"));
        assertFalse(increments(substitute, "sloppy:k"));
        assertTrue(increments(substitute, "sloppy:other"));

        substitute.restart(true);
        assertFalse(increments(substitute, "sloppy:k"));
        substitute.snapshot();
        substitute.restart(true);
        assertFalse(increments(substitute, "sloppy:k"));

        substitute.write("sloppy:k", "10", null);
        assertTrue(increments(substitute, "sloppy:k"));
    }

    private static boolean increments(TestLane target, String key) {
        var increment = new ReplicaRequest.CreateEvent(
                target.routing(), Key.of(key), new CounterAdd(1), null, target.operation(), Attempt.FIRST);
        return !target.handle(increment).events().isEmpty();
    }
}
