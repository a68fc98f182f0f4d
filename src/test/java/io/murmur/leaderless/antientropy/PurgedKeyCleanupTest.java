package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests a data directory that was restored from an old copy, made before the other replicas deleted and purged some
/// keys.
class PurgedKeyCleanupTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final ActorId WRITER = new ActorId(A, 1);
    private static final Key PURGED = Key.of("purged");
    private static final Key REBORN = Key.of("deleted and written again");
    private static final Key KEPT = Key.of("kept");
    private static final long MINUTE = 60_000;

    private final Partitions partitions = new Partitions(1);
    private ModelNode peer = node(A, B, Safeguards.ALL);
    private ModelNode oldCopy = node(B, A, Safeguards.ALL);
    private TwoNodeExchange dialogue = new TwoNodeExchange(peer, oldCopy);

    private ModelNode node(NodeId self, NodeId other, Safeguards safeguards) {
        return new ModelNode(self, other, partitions, paced(safeguards));
    }

    private static ExchangeSettings paced(Safeguards safeguards) {
        return new ExchangeSettings(
                1_000,
                100,
                500,
                4,
                4_096,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                60_000,
                64,
                256,
                SweepSettings.DEFAULT,
                safeguards);
    }

    @BeforeEach
    void begin() {
        begin(Safeguards.ALL);
    }

    private void begin(Safeguards safeguards) {
        peer = node(A, B, safeguards);
        oldCopy = node(B, A, safeguards);
        for (ModelNode node : new ModelNode[] {peer, oldCopy}) {
            node.write(WRITER, 1, PURGED, Value.of("old"));
            node.write(WRITER, 2, REBORN, Value.of("old"));
            node.write(WRITER, 3, KEPT, Value.of("v"));
        }
        // Imitate a purge: the keys are gone from the rows and the tree, but the clock still covers them.
        peer.lose(PURGED);
        peer.lose(REBORN);
        peer.write(WRITER, 4, REBORN, Value.of("new"));
        dialogue = new TwoNodeExchange(peer, oldCopy);
    }

    private boolean weeds() {
        return oldCopy.notices().stream().anyMatch(ExchangeNotice.PurgedRemoved.class::isInstance);
    }

    @Test
    void dropsKeysThatPeersHavePurged() {
        oldCopy.needs(1);
        assertTrue(dialogue.runUntil(this::weeds, MINUTE));
        assertEquals(StoredObject.ABSENT, oldCopy.rowOf(PURGED));
        assertEquals(peer.rowOf(KEPT), oldCopy.rowOf(KEPT));
        assertEquals(
                peer.rowOf(REBORN).siblings(), oldCopy.rowOf(REBORN).siblings(), "only what was written again is left");
    }

    /// The restored node may hold the only copy of a row that one peer has lost.
    @Test
    void keepsKeyThatTooFewPeersHavePurged() {
        oldCopy.misses(new NodeId(0xC));
        oldCopy.needs(2);
        StoredObject before = oldCopy.rowOf(PURGED);
        assertTrue(dialogue.runUntil(this::weeds, MINUTE));
        assertEquals(before, oldCopy.rowOf(PURGED));
    }

    /// While the number of replicas changes, other partitions may have more replicas than this one.
    @Test
    void waitsForNoMoreReplicasThanThePartitionHas() {
        oldCopy.needs(2);
        assertTrue(dialogue.runUntil(this::weeds, MINUTE));
        assertEquals(StoredObject.ABSENT, oldCopy.rowOf(PURGED));
    }

    /// Another peer has purged the key, and the clock adopted from that peer covers the delete. This peer has not
    /// purged it yet.
    @Test
    void mergesSupersedingEventThatClockAlreadyCovers() {
        peer.write(WRITER, 5, KEPT, Value.of("newer"));
        oldCopy.write(WRITER, 5, KEPT, Value.of("newer"));
        oldCopy.lose(KEPT);
        oldCopy.write(WRITER, 3, KEPT, Value.of("v"));
        oldCopy.misses(new NodeId(0xC));
        oldCopy.needs(2);
        assertTrue(dialogue.runUntil(this::weeds, MINUTE));
        assertEquals(peer.rowOf(KEPT), oldCopy.rowOf(KEPT));
    }

    @Test
    void nodeWithoutDataLossDropsNothing() {
        StoredObject before = oldCopy.rowOf(PURGED);
        assertFalse(dialogue.runUntil(this::weeds, 5_000));
        assertEquals(before, oldCopy.rowOf(PURGED));
    }

    @Test
    void doesNotTreatConcurrentlyWrittenKeyAsEqual() {
        assertFalse(agreesWhileKeyIsWritten(Safeguards.ALL));
        assertTrue(agreesWhileKeyIsWritten(Safeguards.without(Safeguard.AGREE_AFTER_DROPPING_PURGED)));
    }

    /// The only key that differs changes between the two comparisons of keys.
    private boolean agreesWhileKeyIsWritten(Safeguards safeguards) {
        begin(safeguards);
        oldCopy.misses(new NodeId(0xC));
        oldCopy.needs(2);
        List<Message> sent = new ArrayList<>();
        dialogue.loses(message -> !sent.add(message));
        BooleanSupplier comparesKeys = () -> sent.stream()
                .anyMatch(message -> message instanceof SyncRequest.DescribeHoldings(_, Scope.Keys _, _));
        assertTrue(dialogue.runUntil(comparesKeys, 5 * MINUTE));
        dialogue.runUntil(() -> false, 10);
        oldCopy.write(new ActorId(B, 1), 1, PURGED, Value.of("newer"));
        dialogue.runUntil(() -> false, 300);
        return oldCopy.notices().stream().anyMatch(ExchangeNotice.Agreed.class::isInstance);
    }

    @Test
    void peerWithUnreadableRowDoesNotCompleteCleanup() {
        oldCopy.needs(1);
        peer.spoil(PURGED);
        assertTrue(dialogue.runUntil(this::weeds, MINUTE));
        var weeded = oldCopy.notices().stream()
                .filter(ExchangeNotice.PurgedRemoved.class::isInstance)
                .map(ExchangeNotice.PurgedRemoved.class::cast)
                .findFirst()
                .orElseThrow();
        assertTrue(weeded.partitions().isEmpty());
        assertTrue(oldCopy.rowOf(PURGED).isAlive());
    }

    @Test
    void withoutSafeguardPurgedKeyReturnsToPeer() {
        begin(Safeguards.without(Safeguard.DROP_PURGED_AFTER_LOSS));
        oldCopy.needs(1);
        assertTrue(dialogue.runUntil(() -> peer.rowOf(PURGED).isAlive(), MINUTE));
    }
}
