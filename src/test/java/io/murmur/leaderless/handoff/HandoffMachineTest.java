package io.murmur.leaderless.handoff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests hinted handoff from the fallback node D to the replicas A, B and C, with W = 2. Each node has rows and a
/// clock, and replies immediately.
class HandoffMachineTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final NodeId D = new NodeId(0xD);
    private static final ActorId WRITER = new ActorId(A, 1);
    private static final ActorId SELF = new ActorId(D, 1);
    private static final Key KEY = Key.of("k");
    private static final Key OTHER = Key.of("other");
    private static final PartitionMap PARTITION_MAP = new PartitionMap(
            1,
            new Partitions(2),
            List.of(
                    new PartitionMap.ReplicaSet(1, List.of(A, B, C)),
                    new PartitionMap.ReplicaSet(1, List.of(B, C, D))));
    private static final Namespaces NAMESPACES = new Namespaces(TestNamespace.active("default", 2, 2, true), List.of());
    private static final HandoffSettings SETTINGS = new HandoffSettings(NAMESPACES, 1_000, 2_000, 2, Safeguards.ALL);
    private static final ObjectMerge MERGE = new ObjectMerge(Safeguards.ALL);

    /// One node's data for the partition.
    private static final class Replica {
        private final TreeMap<Key, StoredObject> rows = new TreeMap<>();
        private final PartitionClock clock = new PartitionClock();

        StoredObject row(Key key) {
            return rows.getOrDefault(key, StoredObject.ABSENT);
        }

        void hold(Key key, StoredObject object) {
            rows.put(key, object);
            object.siblings().forEach(sibling -> clock.add(sibling.dot()));
        }
    }

    private final TreeMap<NodeId, Replica> replicas = new TreeMap<>();
    private final Set<NodeId> reachable = new TreeSet<>(List.of(A, B, C, D));
    private final Set<NodeId> silent = new TreeSet<>();
    private final Set<Key> unreadable = new TreeSet<>();
    private final List<HandoffNotice> notices = new ArrayList<>();
    private final List<ReplicaRequest.FillVoid> filled = new ArrayList<>();
    private final HandoffMachine machine = new HandoffMachine(SELF, SETTINGS, new DialogueTable(7).openPermanent());
    private Runnable whenListed = () -> {};
    private long millis;
    private long purgeEpoch;
    private PartitionMap map = PARTITION_MAP;

    private ClusterState cluster() {
        return TestCluster.of(A, map, reachable::contains);
    }

    @BeforeEach
    void begin() {
        List.of(A, B, C, D).forEach(node -> replicas.put(node, new Replica()));
    }

    private Replica at(NodeId node) {
        return replicas.getOrDefault(node, new Replica());
    }

    private static Sibling sibling(Dot dot) {
        return new Sibling(
                dot, dot.counter(), new OperationId(dot.actor().node().bits(), dot.counter()), Value.of("v"));
    }

    private static Dot dot(ActorId actor, long counter) {
        return new Dot(actor, counter);
    }

    private static StoredObject object(Dot... dots) {
        VersionVector context = VersionVector.EMPTY;
        List<Sibling> siblings = new ArrayList<>();
        for (Dot dot : dots) {
            context = context.with(dot);
            siblings.add(sibling(dot));
        }
        return StoredObject.of(context, siblings);
    }

    private void step(HandoffInput input) {
        RecordedOutputs<HandoffNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster(), new Now(millis * 1_000_000, millis), out);
        for (Output<HandoffNotice> output : out.drain()) {
            if (output instanceof Output.Send<HandoffNotice>(var to, var message, _)) {
                answer(to, message);
            } else if (output instanceof Output.Publish<HandoffNotice>(HandoffNotice notice)) {
                notices.add(notice);
            }
        }
    }

    private void pass(long passed) {
        millis += passed;
        step(new HandoffInput.Ticked(true));
    }

    private void answer(NodeId to, Message message) {
        if (silent.contains(to)) {
            return;
        }
        switch (message) {
            case ReplicaRequest request -> step(new HandoffInput.Replied(to, changed(to, request)));
            case SyncRequest request -> step(new HandoffInput.Answered(to, told(to, request)));
            default -> throw new AssertionError("nobody answers " + message);
        }
    }

    private ReplicaReply changed(NodeId to, ReplicaRequest request) {
        Replica replica = at(to);
        long correlation = request.routing().correlation();
        switch (request) {
            case ReplicaRequest.Merge merge -> {
                List<Sibling> seen = PurgeRule.seenBefore(replica.row(merge.key()), merge.object(), replica.clock);
                if (PurgeRule.wouldResurrectValue(seen, merge.object(), millis)) {
                    return new ReplicaReply.Refused(correlation, Refusal.SEEN_BEFORE);
                }
                replica.hold(merge.key(), MERGE.merge(replica.row(merge.key()), merge.object()));
            }
            case ReplicaRequest.FillVoid fill -> {
                filled.add(fill);
                replica.clock.addRange(fill.actor(), fill.from(), fill.to());
            }
            case ReplicaRequest.RemovePurged weed -> {
                List<Sibling> left = new ArrayList<>(replica.row(weed.key()).siblings());
                left.removeIf(sibling -> weed.dots().contains(sibling.dot()));
                StoredObject rest = left.isEmpty()
                        ? StoredObject.ABSENT
                        : replica.row(weed.key()).withSiblings(left);
                replica.rows.put(weed.key(), rest);
            }
            case ReplicaRequest.Release release -> {
                if (ObjectDigest.contentOf(replica.row(release.key())) == release.digest()) {
                    replica.rows.remove(release.key());
                }
            }
            default -> throw new AssertionError("nobody carries out " + request);
        }
        return new ReplicaReply.Stored(correlation, StoredObject.ABSENT);
    }

    private SyncReply told(NodeId to, SyncRequest request) {
        Replica replica = at(to);
        ReplicaClock clock = new ReplicaClock(0, 1, replica.rows.isEmpty() ? 0 : 1, purgeEpoch, replica.clock.copy());
        return switch (request) {
            case SyncRequest.ShowClocks(var correlation, _) ->
                new SyncReply.ClocksShown(correlation, List.of(clock));
            case SyncRequest.ListDead list -> {
                List<ListedKey> keys = new ArrayList<>();
                replica.rows.forEach((key, object) -> {
                    if (object.isKnown()) {
                        keys.add(new ListedKey(0, key, ObjectDigest.contentOf(object)));
                    }
                });
                whenListed.run();
                yield new SyncReply.DeadListed(list.correlation(), MerkleTree.SEGMENTS, keys, 0);
            }
            case SyncRequest.ShowKey(var correlation, _, var key) ->
                new SyncReply.KeyShown(correlation, unreadable.contains(key) ? null : replica.row(key), clock);
            default -> throw new AssertionError("nobody tells " + request);
        };
    }

    @Test
    void deliversHintedKeysToReplicas() {
        at(D).hold(KEY, object(dot(WRITER, 1)));
        at(D).clock.addRange(SELF, 1, 4);
        at(D).hold(OTHER, object(dot(SELF, 4)));
        pass(0);
        for (NodeId replica : List.of(A, B, C)) {
            assertEquals(object(dot(WRITER, 1)), at(replica).row(KEY));
            assertEquals(object(dot(SELF, 4)), at(replica).row(OTHER));
            assertEquals(4, at(replica).clock.appliedOf(SELF).contiguousTo(), "what was superseded leaves no gap");
        }
        assertTrue(at(D).rows.isEmpty());
        assertEquals(List.of(new HandoffNotice.HandedOff(0, 2)), notices);
        int told = filled.size();
        pass(SETTINGS.checkIntervalMillis());
        assertEquals(told, filled.size(), "it is told once");
    }

    @Test
    void closesTheGapsOfAllItsWriters() {
        ActorId renewed = SELF.inGeneration(1);
        at(D).clock.addRange(SELF, 1, 4);
        at(D).clock.addRange(renewed, 1, 3);
        at(D).hold(KEY, object(dot(SELF, 4), dot(renewed, 3)));

        pass(0);

        for (NodeId replica : List.of(A, B, C)) {
            assertEquals(at(D).clock, at(replica).clock);
        }
        assertTrue(at(D).rows.isEmpty());
    }

    @Test
    void releasesNoEventOfAWriterThatIsNewerThanTheRound() {
        StoredObject newer = object(dot(SELF.inGeneration(1), 1));
        at(D).hold(KEY, object(dot(SELF, 1)));
        at(D).rows.put(OTHER, newer);

        pass(0);

        assertEquals(Map.of(OTHER, newer), at(D).rows);
    }

    /// That replica may leave the partition or lose its disk. The gap would then prevent deleted keys from being
    /// purged.
    @Test
    void oneReplicaWithoutAGapIsNotEnough() {
        at(D).clock.addRange(SELF, 1, 4);
        at(A).clock.addRange(SELF, 1, 4);
        silent.addAll(List.of(B, C));
        pass(0);
        pass(SETTINGS.requestTimeoutMillis());
        silent.clear();

        pass(SETTINGS.checkIntervalMillis());

        assertEquals(4, at(B).clock.appliedOf(SELF).contiguousTo());
    }

    /// B was notified of event 1 and has lost its disk. A is unreachable, and C never had the row.
    @Test
    void doesNotAnnounceEventWhoseRowWasReleased() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        reachable.remove(C);
        pass(0);
        replicas.put(B, new Replica());
        reachable.add(C);
        reachable.remove(A);
        at(D).hold(OTHER, object(dot(SELF, 2)));

        pass(SETTINGS.checkIntervalMillis());

        assertTrue(at(C).clock.covers(dot(SELF, 2)));
        assertFalse(at(C).clock.covers(dot(SELF, 1)));
    }

    /// A later round would announce that event to the replicas without pushing its row.
    @Test
    void releasesNoEventThatIsNewerThanTheRound() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        for (NodeId node : List.of(A, B)) {
            at(node).hold(KEY, object(dot(SELF, 1)));
            at(node).hold(OTHER, object(dot(SELF, 2)));
        }
        at(D).rows.put(OTHER, object(dot(SELF, 2)));

        pass(0);

        assertEquals(StoredObject.ABSENT, at(D).row(KEY));
        assertEquals(object(dot(SELF, 2)), at(D).row(OTHER));
    }

    /// D does not know which rows it released before it started. It must therefore not notify B and C, and leaves
    /// that to A.
    @Test
    void leavingReplicaWaitsUntilAQuorumHasNoGap() {
        letLeave();
        purgeEpoch = 1;
        at(D).clock.addRange(SELF, 1, 4);
        at(A).clock.addRange(SELF, 1, 4);
        for (int round = 0; round < 10; round++) {
            pass(SETTINGS.checkIntervalMillis());
        }
        assertEquals(Map.of(), machine.emptied());
        assertEquals(List.of(), filled);

        at(B).clock.addRange(SELF, 1, 4);
        pass(SETTINGS.checkIntervalMillis());
        pass(SETTINGS.checkIntervalMillis());
        assertEquals(Map.of(0, 1L), machine.emptied());
    }

    @Test
    void leavingReplicaSendsOnlyDeletedSumsAndOnlyToReplicasThatHaveTheDelete() {
        letLeave();
        Key withSum = KEY.elementRow(new byte[] {1});
        Key withValue = KEY.elementRow(new byte[] {2});
        Key corrupt = KEY.elementRow(new byte[] {3});
        Dot count = dot(WRITER, 1);
        var sum = StoredObject.of(VersionVector.of(count), List.of(), Totals.EMPTY.with(new Totals.Entry(count, 5)));
        at(D).hold(withSum, sum);
        at(D).hold(withValue, object(dot(WRITER, 2)));
        at(D).hold(corrupt, object(dot(WRITER, 3)));
        unreadable.add(corrupt);
        List.of(A, B, D).forEach(node -> at(node).clock.addRange(WRITER, 1, 3));

        pass(0);

        assertEquals(Map.of(withSum, sum), at(A).rows);
        assertEquals(Map.of(withSum, sum), at(B).rows);
        assertEquals(Map.of(), at(C).rows);
        assertEquals(Map.of(), at(D).rows);
    }

    private void letLeave() {
        var leaving = new PartitionMap.ReplicaSet(1, List.of(A, B, C), new Move(Move.Stage.LEAVING, 1, null, D));
        map = new PartitionMap(
                2,
                new Partitions(2),
                List.of(leaving, PARTITION_MAP.replicaSets().getLast()));
    }

    /// The joining replica may have caught up already, so the key would be left on A alone.
    @Test
    void leavingReplicaDoesNotCountInTheJointStage() {
        var joint = new PartitionMap.ReplicaSet(1, List.of(A, B, C), new Move(Move.Stage.JOINT, 1, new NodeId(0xE), C));
        map = new PartitionMap(
                2, new Partitions(2), List.of(joint, PARTITION_MAP.replicaSets().getLast()));
        at(D).hold(KEY, object(dot(SELF, 1)));
        reachable.remove(B);
        pass(0);
        assertEquals(object(dot(SELF, 1)), at(D).row(KEY));

        reachable.add(B);
        pass(SETTINGS.checkIntervalMillis());
        assertEquals(object(dot(SELF, 1)), at(B).row(KEY));
        assertTrue(at(D).rows.isEmpty());
    }

    @Test
    void waitsUntilEnoughReplicasCanBeReached() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        reachable.removeAll(List.of(B, C));
        pass(0);
        assertEquals(StoredObject.ABSENT, at(A).row(KEY));
        reachable.add(B);
        pass(SETTINGS.checkIntervalMillis());
        assertEquals(object(dot(SELF, 1)), at(B).row(KEY));
        assertEquals(StoredObject.ABSENT, at(C).row(KEY));
        assertTrue(at(D).rows.isEmpty());
    }

    /// That replica gets the key from the other replicas, whose clocks show that it exists.
    @Test
    void doesNotFillGapAtReplicaThatMissedTheRow() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        silent.add(C);
        pass(0);
        pass(SETTINGS.requestTimeoutMillis());
        assertTrue(at(D).rows.isEmpty());
        silent.clear();
        assertEquals(0, at(C).clock.appliedOf(SELF).contiguousTo());
        pass(SETTINGS.checkIntervalMillis());
        pass(SETTINGS.checkIntervalMillis());
        assertEquals(0, at(C).clock.appliedOf(SELF).contiguousTo());
    }

    @Test
    void keepsRowIfTooFewReplicasStoreIt() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        silent.addAll(List.of(B, C));
        pass(0);
        pass(SETTINGS.requestTimeoutMillis());
        assertEquals(object(dot(SELF, 1)), at(D).row(KEY));
        assertEquals(List.of(new HandoffNotice.Deferred(0, "too few replicas accept the data")), notices);
    }

    @Test
    void doesNotRestoreEventThatEnoughReplicasPurged() {
        at(D).hold(KEY, object(dot(WRITER, 1), dot(SELF, 1)));
        List.of(A, B, C).forEach(replica -> at(replica).clock.add(dot(WRITER, 1)));
        pass(0);
        for (NodeId replica : List.of(A, B, C)) {
            assertFalse(at(replica).row(KEY).holds(dot(WRITER, 1)));
            assertTrue(at(replica).row(KEY).holds(dot(SELF, 1)), "what is new comes home all the same");
        }
        assertTrue(at(D).rows.isEmpty());
    }

    /// One replica's clock covers the event and its row is gone, as after a purge. The other replicas still hold
    /// the row.
    @Test
    void aRowThatOneReplicaLostIsNotDropped() {
        StoredObject kept = object(dot(WRITER, 1), dot(SELF, 1));
        at(D).hold(KEY, kept);
        at(A).clock.add(dot(WRITER, 1));
        at(B).hold(KEY, object(dot(WRITER, 1)));
        at(C).hold(KEY, object(dot(WRITER, 1)));
        pass(0);
        assertEquals(StoredObject.ABSENT, at(A).row(KEY));
        assertEquals(kept, at(B).row(KEY));
        assertEquals(kept, at(C).row(KEY));
        assertTrue(at(D).rows.isEmpty());
    }

    @Test
    void keepsUnreadableRowAndDeliversTheRest() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        at(D).hold(OTHER, object(dot(WRITER, 1)));
        unreadable.add(KEY);
        pass(0);
        assertEquals(Set.of(KEY), at(D).rows.keySet());
        assertEquals(List.of(), filled, "what lives of its events is not known");
        assertEquals(object(dot(WRITER, 1)), at(A).row(OTHER));
    }

    /// The replicas have not yet been notified that no event before the new one is missing.
    @Test
    void eventCreatedDuringRoundWaitsForNextRound() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        whenListed = () -> {
            whenListed = () -> {};
            at(D).hold(KEY, object(dot(SELF, 2)));
        };
        pass(0);
        assertEquals(object(dot(SELF, 2)), at(D).row(KEY));
        assertTrue(at(A).row(KEY).holds(dot(SELF, 2)), "but it is visible there");
        pass(SETTINGS.checkIntervalMillis());
        assertTrue(at(D).rows.isEmpty());
        assertEquals(2, at(A).clock.appliedOf(SELF).contiguousTo());
    }

    @Test
    void rebuildingNodeHandsOffNothing() {
        at(D).hold(KEY, object(dot(SELF, 1)));
        step(new HandoffInput.Ticked(false));
        assertEquals(StoredObject.ABSENT, at(A).row(KEY));
    }
}
