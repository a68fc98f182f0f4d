package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Events that were lost with a data directory. The replicas vote to declare them void, and then no longer wait
/// for them.
class LaneLossTest {

    private static final long LAST = PartitionClock.LAST_COUNTER;

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private static boolean holds(Decision<Recorded, ReplicaReply> decision) {
        return assertInstanceOf(
                        ReplicaReply.PurgeVoted.class,
                        TestLane.replies(decision.afterDurable()).getLast())
                .agrees();
    }

    private static boolean votes(TestLane lane, ActorId actor, long from, long to) {
        return holds(lane.handle(new ReplicaRequest.VoidVote(lane.routing(), actor, from, to)));
    }

    private Dot dotOfPeer(long counter) {
        return new Dot(peer.self(), counter);
    }

    private void voidFrom(long from) {
        lane.handle(new ReplicaRequest.FillVoid(lane.routing(), peer.self(), from, LAST));
    }

    @Test
    void votesToVoidEventsOfItsOwnEndedIncarnation() {
        ActorId before = lane.self();
        assertFalse(votes(lane, before, 1, LAST), "it may write at any moment");
        lane.restartOn(TestLane.blank(), 2, false);
        assertTrue(votes(lane, before, 1, LAST));
        assertFalse(votes(lane, lane.self(), 1, LAST));
        TestLane withoutSafeguard = new TestLane(0xC, Safeguards.without(Safeguard.VOID_NEEDS_ENDED_WRITER));
        assertTrue(votes(withoutSafeguard, withoutSafeguard.self(), 1, LAST));
    }

    @Test
    void doesNotVoteToVoidAnEventItHas() {
        StoredObject object = peer.write("k", "v", null);
        var vote = new ReplicaRequest.VoidVote(lane.routing(), peer.self(), 1, LAST);
        assertFalse(holds(lane.handle(lane.merge("k", object, dotOfPeer(1)), vote)), "it came in the same batch");
        assertFalse(votes(lane, peer.self(), 1, 1));
        assertTrue(votes(lane, peer.self(), 2, LAST));
    }

    /// The third event has superseded the second, and has reached another replica by read repair. So no clock covers
    /// the second event, but this replica must not count it before it has the third.
    @Test
    void doesNotVoteToVoidAnEventWhileItLacksALaterOne() {
        lane.handle(lane.merge("k", peer.write("k", "first", null), dotOfPeer(1)));
        peer.write("k", "second", null);
        StoredObject third = peer.write("k", "third", null);
        assertTrue(votes(lane, peer.self(), 4, LAST));
        voidFrom(4);
        assertFalse(votes(lane, peer.self(), 2, 2));
        lane.handle(lane.merge("k", third, dotOfPeer(3)));
        assertTrue(votes(lane, peer.self(), 2, 2));
        TestLane withoutSafeguard = new TestLane(0xC, Safeguards.without(Safeguard.VOID_NEEDS_LATER_EVENTS));
        assertTrue(votes(withoutSafeguard, peer.self(), 2, 2));
    }

    /// The restored data directory may still have a row with the event, although the clock does not cover it.
    @Test
    void doesNotVoteToVoidAnEventThatARowHolds() {
        var damage = new Loaded.Damage(0, false, List.of(dotOfPeer(3)));
        var vote = new ReplicaRequest.VoidVote(lane.routing(), peer.self(), 2, LAST);
        assertFalse(holds(lane.handleDamaged(damage, StoredObject.ABSENT, vote)));
        TestLane withoutSafeguard = new TestLane(0xC, Safeguards.without(Safeguard.VOID_NEEDS_NO_COPIES));
        assertTrue(holds(withoutSafeguard.handleDamaged(damage, StoredObject.ABSENT, vote)));
    }

    @Test
    void aSubstituteVotesOnceItHoldsNoHintedKeys() {
        TestLane substitute = TestLane.ofSubstitute(0xD, Safeguards.ALL);
        assertTrue(votes(substitute, peer.self(), 1, LAST));
        substitute.write("sloppy:k", "v", null);
        assertFalse(votes(substitute, peer.self(), 1, LAST));
    }

    @Test
    void doesNotVoteWhileBootstrapping() {
        var vote = new ReplicaRequest.VoidVote(lane.routing(), peer.self(), 1, LAST);
        Decision<Recorded, ReplicaReply> decision = lane.decide(Refusal.BOOTSTRAPPING, vote);
        assertInstanceOf(
                ReplicaReply.Refused.class, TestLane.replies(decision.sendNow()).getFirst());
    }

    @Test
    void votesForAPurgeOnceLostEventsAreVoid() {
        peer.write("other", "v", null);
        peer.handle(peer.delete("k", null));
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(2)));
        var vote = new ReplicaRequest.PurgeVote(lane.routing(), Key.of("k"), ObjectDigest.contentOf(lane.row("k")));
        Decision<Recorded, ReplicaReply> decision = lane.handle(vote);
        assertFalse(holds(decision));
        IntervalSet missing = IntervalSet.EMPTY.with(1, 1).with(3, LAST);
        assertEquals(
                List.of(new ReplicaNotice.EventsMissed(0, peer.self(), missing)),
                TestLane.notices(decision.afterDurable()));
        lane.handle(new ReplicaRequest.FillVoid(lane.routing(), peer.self(), 1, 1));
        assertTrue(holds(lane.handle(vote)));
    }

    /// A delayed message may bring the event days later.
    @Test
    void refusesAnEventThatArrivesAfterItIsVoid() {
        StoredObject late = peer.write("k", "v", null);
        voidFrom(1);
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.merge("k", late, dotOfPeer(1)));
        var refused = assertInstanceOf(
                ReplicaReply.Refused.class, TestLane.replies(decision.sendNow()).getFirst());
        assertEquals(Refusal.SEEN_BEFORE, refused.reason());
        assertEquals(StoredObject.ABSENT, lane.row("k"));
    }

    /// The delete is void here, so this replica never saw the value that it superseded. Another replica may
    /// still hold that value.
    @Test
    void aVoidDeleteDoesNotCoverTheValueItSuperseded() {
        StoredObject value = peer.write("k", "v", null);
        peer.handle(peer.delete("k", null));
        voidFrom(2);
        lane.handle(lane.merge("k", peer.row("k"), dotOfPeer(2), dotOfPeer(1)));
        assertFalse(lane.replica().clock().covers(dotOfPeer(1)));
        lane.handle(lane.merge("k", value, dotOfPeer(1)));
        assertEquals(value, lane.row("k"));
    }

    /// The event reached another replica after that one had voted. An exchange then finds different Merkle
    /// trees.
    @Test
    void anExchangeRestoresAVoidEventOfAnotherReplica() {
        StoredObject late = peer.write("k", "v", null);
        voidFrom(1);
        long askedAt = lane.replica().purgeEpoch();
        lane.handle(new ReplicaRequest.Merge(lane.routing(), Key.of("k"), late, List.of(), askedAt));
        assertEquals(late, lane.row("k"));
    }

    /// An abandoned data directory was started again after its actor had been declared ended.
    @Test
    void stopsWhenItsOwnCountersWereDeclaredVoid() {
        lane.write("k", "v", null);
        var ended = new ReplicaRequest.FillVoid(lane.routing(), lane.self(), 2, LAST);
        assertEquals(
                List.of(new ReplicaNotice.RolledBack(0, new Dot(lane.self(), LAST))),
                TestLane.notices(lane.handle(ended).sendNow()));
    }

    @Test
    void clockSizeCountsOnlyActiveActors() {
        lane.write("k", "v", null);
        lane.handle(lane.merge("other", peer.write("other", "v", null), dotOfPeer(1)));
        assertEquals(2, lane.replica().clock().size());
        voidFrom(2);
        assertEquals(1, lane.replica().clock().size());
        assertEquals(IntervalSet.EMPTY, lane.replica().clock().missingOf(peer.self()));
        lane.snapshot();
        lane.restart(true);
        assertEquals(IntervalSet.EMPTY, lane.replica().clock().missingOf(peer.self()));
    }
}
