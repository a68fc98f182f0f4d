package io.murmur.leaderless.repair.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests restoring damaged rows of node A by inputs and outputs. N = 5, W = 3.
class RestoreMachineTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final NodeId D = new NodeId(0xD);
    private static final NodeId E = new NodeId(0xE);
    private static final Key KEY = Key.of("k");
    private static final RestoreSettings SETTINGS = settings(Safeguards.ALL);

    private final List<Output<RestoreNotice>> outputs = new ArrayList<>();
    private ClusterState cluster = ClusterState.of(A, TestCluster.map(1, List.of(A, B, C, D, E)));
    private RestoreMachine machine = new RestoreMachine(SETTINGS, new DialogueTable(7).openPermanent());
    private long millis;

    private static RestoreSettings settings(Safeguards safeguards) {
        return settings(safeguards, 2, 3);
    }

    private static RestoreSettings settings(Safeguards safeguards, int atOnce, int keysMax) {
        Namespace majority = TestNamespace.active("default", 3, 3);
        RestoreSettings usual = RestoreSettings.of(new Namespaces(majority, List.of()));
        return new RestoreSettings(
                usual.namespaces(),
                usual.requestTimeoutMillis(),
                usual.retryDelayMillis(),
                usual.settleMillis(),
                atOnce,
                keysMax,
                safeguards);
    }

    private void step(RestoreInput input) {
        RecordedOutputs<RestoreNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster, new Now(millis * 1_000_000, millis), out);
        outputs.addAll(out.drain());
    }

    private void pass(long passed) {
        millis += passed;
        step(new RestoreInput.Ticked(true));
    }

    private void damaged(Key key) {
        step(new RestoreInput.Damaged(0, key));
    }

    private <M> List<M> sent(Class<M> type) {
        List<M> messages = new ArrayList<>();
        for (Output<RestoreNotice> output : outputs) {
            if (output instanceof Output.Send<RestoreNotice>(_, var message, _) && type.isInstance(message)) {
                messages.add(type.cast(message));
            }
        }
        return messages;
    }

    private List<RestoreNotice> notices() {
        List<RestoreNotice> notices = new ArrayList<>();
        for (Output<RestoreNotice> output : outputs) {
            if (output instanceof Output.Publish<RestoreNotice>(RestoreNotice notice)) {
                notices.add(notice);
            }
        }
        return notices;
    }

    private static StoredObject object(NodeId writer) {
        Dot dot = new Dot(new ActorId(writer, 1), 1);
        Sibling sibling = new Sibling(dot, 1, new OperationId(writer.bits(), 1), Value.of("v"));
        return StoredObject.of(VersionVector.of(dot), List.of(sibling));
    }

    private void hold(NodeId from, StoredObject object) {
        long correlation = sent(ReplicaRequest.Read.class).getLast().routing().correlation();
        step(new RestoreInput.Replied(from, new ReplicaReply.Held(correlation, object)));
    }

    private void refuse(NodeId from, Refusal reason) {
        long correlation = sent(ReplicaRequest.Read.class).getLast().routing().correlation();
        step(new RestoreInput.Replied(from, new ReplicaReply.Refused(correlation, reason)));
    }

    private ReplicaRequest.Restore stored() {
        return sent(ReplicaRequest.Restore.class).getLast();
    }

    private void laneSays(ReplicaReply reply) {
        step(new RestoreInput.Replied(A, reply));
    }

    private void laneStores() {
        laneSays(new ReplicaReply.Stored(stored().routing().correlation(), StoredObject.ABSENT));
    }

    @Test
    void waitsForRepliesThatIntersectTheOldQuorumWhileAPlanRaisesIt() {
        Namespaces all = new Namespaces(TestNamespace.active("default", 5, 3), List.of());
        Namespaces changing = all.whileChanging(null, SETTINGS.namespaces().current(), 5, all, 5);
        machine = new RestoreMachine(RestoreSettings.of(changing), new DialogueTable(7).openPermanent());
        damaged(KEY);
        pass(0);
        hold(B, StoredObject.ABSENT);
        hold(C, StoredObject.ABSENT);
        pass(SETTINGS.requestTimeoutMillis());
        assertEquals(List.of(new RestoreNotice.Deferred(0, KEY, 2, 3)), notices());
    }

    @Test
    void mergesObjectsOfAllOtherReplicas() {
        damaged(KEY);
        pass(0);
        assertEquals(4, sent(ReplicaRequest.Read.class).size());
        List.of(B, C, D, E).forEach(replica -> hold(replica, object(replica)));
        assertEquals(4, stored().object().siblings().size());
        assertFalse(stored().isAll(), "what was under way when the row was found may still be acknowledged");
        laneStores();
        assertEquals(List.of(new RestoreNotice.Restored(0, KEY)), notices());
        assertEquals(0, machine.pendingCount());
    }

    @Test
    void needsEnoughRepliesToCoverAcknowledgedWrites() {
        damaged(KEY);
        pass(0);
        hold(B, object(B));
        hold(C, object(C));
        pass(SETTINGS.requestTimeoutMillis());
        assertEquals(List.of(), sent(ReplicaRequest.Restore.class));
        assertEquals(List.of(new RestoreNotice.Deferred(0, KEY, 2, 3)), notices());
        pass(SETTINGS.retryDelayMillis());
        List.of(B, C, D).forEach(replica -> hold(replica, object(replica)));
        assertEquals(List.of(), sent(ReplicaRequest.Restore.class), "the last may answer yet");
        pass(SETTINGS.requestTimeoutMillis());
        assertEquals(3, stored().object().siblings().size());
        assertFalse(stored().isAll());
    }

    @Test
    void withoutTheSafeguardOneIsEnough() {
        machine = new RestoreMachine(
                settings(Safeguards.without(Safeguard.RESTORE_FROM_ENOUGH)), new DialogueTable(7).openPermanent());
        damaged(KEY);
        pass(0);
        hold(B, object(B));
        pass(SETTINGS.requestTimeoutMillis());
        assertEquals(1, stored().object().siblings().size());
    }

    @Test
    void replicaWithCorruptRowDoesNotCount() {
        damaged(KEY);
        pass(0);
        List.of(B, C, D).forEach(replica -> hold(replica, object(replica)));
        refuse(E, Refusal.ROTTEN);
        assertFalse(stored().isAll());
        assertEquals(3, stored().object().siblings().size());
    }

    @Test
    void retriesUntilLaneAcceptsObject() {
        damaged(KEY);
        pass(0);
        List.of(B, C, D, E).forEach(replica -> hold(replica, object(B)));
        laneSays(new ReplicaReply.Refused(stored().routing().correlation(), Refusal.ROTTEN));
        assertEquals(1, machine.pendingCount());
        pass(SETTINGS.settleMillis());
        List.of(B, C, D, E).forEach(replica -> hold(replica, object(B)));
        assertTrue(stored().isAll(), "nothing that was under way is left");
        laneStores();
        assertEquals(0, machine.pendingCount());
    }

    @Test
    void ignoresReplyOfEarlierRound() {
        damaged(KEY);
        pass(0);
        long old = sent(ReplicaRequest.Read.class).getLast().routing().correlation();
        pass(SETTINGS.requestTimeoutMillis());
        pass(SETTINGS.retryDelayMillis());
        for (NodeId replica : List.of(B, C, D, E)) {
            step(new RestoreInput.Replied(replica, new ReplicaReply.Held(old, object(replica))));
        }
        assertEquals(List.of(), sent(ReplicaRequest.Restore.class));
    }

    @Test
    void limitsConcurrentAndQueuedKeys() {
        for (int i = 0; i < 5; i++) {
            damaged(Key.of("k" + i));
            damaged(Key.of("k" + i));
        }
        assertEquals(3, machine.pendingCount());
        pass(0);
        assertEquals(2 * 4, sent(ReplicaRequest.Read.class).size());
    }

    /// If the other replicas of many keys are silent, the first keys are due for a retry before the last keys have
    /// been tried.
    @Test
    void eachKeyHasItsTurn() {
        machine = new RestoreMachine(settings(Safeguards.ALL, 1, 8), new DialogueTable(7).openPermanent());
        for (int i = 0; i < 8; i++) {
            damaged(Key.of("k" + i));
        }
        for (int round = 0; round < 8; round++) {
            pass(SETTINGS.requestTimeoutMillis());
        }
        long asked = sent(ReplicaRequest.Read.class).stream()
                .map(ReplicaRequest.Read::key)
                .distinct()
                .count();
        assertEquals(8, asked);
    }

    @Test
    void doesNothingWhileItsDataDirectoryLacksData() {
        damaged(KEY);
        step(new RestoreInput.Ticked(false));
        assertEquals(List.of(), outputs);
    }

    /// Treating the key as absent would be wrong.
    @Test
    void leavesOnlyCopyUnchanged() {
        cluster = ClusterState.of(A, TestCluster.map(1, List.of(A)));
        damaged(KEY);
        pass(0);
        assertEquals(List.of(), outputs);
        assertEquals(0, machine.pendingCount());
    }
}
