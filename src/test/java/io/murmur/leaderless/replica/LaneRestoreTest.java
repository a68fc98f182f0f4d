package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests how a lane replaces a damaged row with the objects of other replicas.
class LaneRestoreTest {

    private static final Key KEY = Key.of("k");
    private static final Loaded.Damage NO_INDEX_ROW = new Loaded.Damage(0, false, List.of());

    private final TestLane peer = new TestLane(0xB);
    private TestLane lane = new TestLane(0xA);

    /// Returns the damage that the loader reports for a key whose object cannot be read.
    private static Loaded.Damage damageOf(StoredObject object) {
        List<Dot> dots = object.siblings().stream().map(Sibling::dot).toList();
        return new Loaded.Damage(ObjectDigest.contentOf(object), object.isAlive(), dots);
    }

    private Decision<Recorded, ReplicaReply> restore(Loaded.Damage damage, StoredObject object, boolean isAll) {
        var request = new ReplicaRequest.Restore(lane.routing(), KEY, object, isAll);
        return lane.handleDamaged(damage, StoredObject.ABSENT, request);
    }

    private static ReplicaReply reply(Decision<Recorded, ReplicaReply> decision) {
        return TestLane.replies(decision.afterDurable()).getLast();
    }

    private static RowChange row(Decision<Recorded, ReplicaReply> decision) {
        return Objects.requireNonNull(decision.events().getFirst().row());
    }

    private void assertTreeFits(StoredObject object) {
        MerkleTree fromRow = new MerkleTree();
        if (object.isKnown()) {
            fromRow.change(KEY.hash(), 0, ObjectDigest.contentOf(object));
        }
        assertEquals(fromRow.root(), lane.replica().tree().root());
    }

    @Test
    void replacesADamagedRowWithTheObjectOfOthers() {
        StoredObject own = lane.write("k", "v1", null);
        peer.handle(peer.merge("k", own, own.siblings().getFirst().dot()));
        StoredObject ofPeer = peer.write("k", "v2", null);
        Decision<Recorded, ReplicaReply> decision = restore(damageOf(own), ofPeer, false);
        assertInstanceOf(ReplicaReply.Stored.class, reply(decision));
        assertEquals(ofPeer, lane.row("k"));
        assertTreeFits(ofPeer);
        assertEquals(1, lane.replica().liveKeyCounts().total());
        assertTrue(lane.replica().clock().covers(new Dot(peer.self(), 1)), "what was fetched is applied");
        assertEquals(List.of(own.siblings().getFirst().dot()), row(decision).removedDots());
    }

    @Test
    void leavesAnIntactRowUnchanged() {
        StoredObject own = lane.write("k", "v1", null);
        var request = new ReplicaRequest.Restore(lane.routing(), KEY, peer.write("k", "v2", null), true);
        Decision<Recorded, ReplicaReply> decision = lane.handleDamaged(null, own, request);
        assertInstanceOf(ReplicaReply.Stored.class, reply(decision));
        assertEquals(own, lane.row("k"));
    }

    /// This replica may have acknowledged the event while it is still on its way to the others.
    @Test
    void waitsForAnEventThatOtherReplicasLack() {
        StoredObject own = lane.write("k", "v1", null);
        StoredObject ofPeer = peer.write("k", "v2", null);
        Decision<Recorded, ReplicaReply> decision = restore(damageOf(own), ofPeer, false);
        ReplicaReply reply = TestLane.replies(decision.sendNow()).getLast();
        assertEquals(
                Refusal.ROTTEN,
                assertInstanceOf(ReplicaReply.Refused.class, reply).reason());
        assertEquals(own, lane.row("k"));
    }

    @Test
    void doesNotWaitWithoutTheSafeguard() {
        lane = new TestLane(0xA, Safeguards.without(Safeguard.RESTORE_ALL_EVENTS));
        StoredObject own = lane.write("k", "v1", null);
        StoredObject ofPeer = peer.write("k", "v2", null);
        restore(damageOf(own), ofPeer, false);
        assertEquals(ofPeer, lane.row("k"));
    }

    @Test
    void reportsLostEventsAfterAskingAllReplicas() {
        StoredObject own = lane.write("k", "v1", null);
        Dot lost = own.siblings().getFirst().dot();
        Decision<Recorded, ReplicaReply> decision = restore(damageOf(own), StoredObject.ABSENT, true);
        assertEquals(
                List.of(new ReplicaNotice.EventsLost(0, KEY, List.of(lost))),
                TestLane.notices(decision.afterDurable()));
        assertEquals(StoredObject.ABSENT, lane.row("k"));
        assertTreeFits(StoredObject.ABSENT);
        assertEquals(0, lane.replica().liveKeyCounts().total());
        assertEquals(List.of(lost), row(decision).removedDots());
        assertTrue(lane.replica().clock().covers(lost), "its name is never given again");
    }

    /// An unreadable disk block may cover a key that was never written. Unless the key is recorded as absent,
    /// every later request for it is refused.
    @Test
    void recordsAnUnreadableKeyAsAbsentIfNoReplicaHasIt() {
        var decision = restore(NO_INDEX_ROW, StoredObject.ABSENT, false);
        assertInstanceOf(ReplicaReply.Stored.class, reply(decision));
        assertEquals(StoredObject.ABSENT, row(decision).after());
        assertTreeFits(StoredObject.ABSENT);
        assertEquals(0, lane.replica().liveKeyCounts().total());
    }

    private ReplicaReply lookUpAfterLoss(TestLane on) {
        lane = on;
        OperationId operation = lane.operation();
        lane.handle(create(operation));
        restore(damageOf(lane.row("k")), StoredObject.ABSENT, true);
        lane.restart(true);
        var again = new ReplicaRequest.Recall(lane.routing(), KEY, operation);
        return reply(lane.handle(again));
    }

    private ReplicaRequest.CreateEvent create(OperationId operation) {
        return new ReplicaRequest.CreateEvent(
                lane.routing(), KEY, Mutation.set(Value.of("v")), null, operation, Attempt.FIRST);
    }

    /// A client that retries the operation must not be told that it was executed.
    @Test
    void forgetsOperationsWhoseEventsMayBeLost() {
        ReplicaReply safe = lookUpAfterLoss(new TestLane(0xA));
        assertEquals(
                ReplicaReply.Memory.FORGOTTEN,
                assertInstanceOf(ReplicaReply.Recalled.class, safe).memory());
        ReplicaReply unsafe =
                lookUpAfterLoss(new TestLane(0xA, Safeguards.without(Safeguard.FORGET_OPERATIONS_AFTER_LOST_EVENT)));
        assertEquals(
                ReplicaReply.Memory.SEEN,
                assertInstanceOf(ReplicaReply.Recalled.class, unsafe).memory());
    }

    /// This node created the second write before its data directory was restored from an old copy.
    @Test
    void stopsWhenOthersHoldOwnEventsItLacks() {
        StoredObject own = lane.write("k", "v1", null);
        TestLane later = new TestLane(0xA);
        later.write("k", "v1", null);
        StoredObject more = later.write("k", "v2", null);
        Decision<Recorded, ReplicaReply> decision = restore(damageOf(own), more, true);
        assertInstanceOf(
                ReplicaNotice.RolledBack.class,
                TestLane.notices(decision.sendNow()).getFirst());
        assertEquals(own, lane.row("k"));
    }

    private ReplicaRequest.Merge fetched(StoredObject object) {
        return new ReplicaRequest.Merge(lane.routing(), KEY, object, List.of(), 0);
    }

    /// An exchange fetches a key whose index row is missing, while its object is intact.
    @Test
    void restoresAMissingIndexRow() {
        StoredObject own = lane.write("k", "v1", null);
        lane.replica().tree().change(KEY.hash(), ObjectDigest.contentOf(own), 0);
        var decision = lane.handleDamaged(NO_INDEX_ROW, own, fetched(own));
        assertEquals(own, row(decision).after());
        assertTreeFits(own);
        assertNotEquals(List.of(), decision.events());
    }

    /// Two exchanges have fetched the key. The second finds the row that the first has written.
    @Test
    void restoresAMissingIndexRowOnce() {
        StoredObject own = lane.write("k", "v1", null);
        lane.replica().tree().change(KEY.hash(), ObjectDigest.contentOf(own), 0);
        lane.handleDamaged(NO_INDEX_ROW, own, fetched(own), fetched(own));
        assertTreeFits(own);
        assertEquals(1, lane.replica().liveKeyCounts().total());
    }
}
