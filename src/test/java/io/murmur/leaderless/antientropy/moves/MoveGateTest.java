package io.murmur.leaderless.antientropy.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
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
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Runs the gate of a cluster with one node. The test plays the pulls, and keeps the replica's clocks in memory.
final class MoveGateTest implements MoveGate.Owner {
    private static final NodeId SELF = new NodeId(0xA);
    private static final NodeId REMOTE = new NodeId(0xB);
    private static final ActorId WRITER = new ActorId(REMOTE, 1);
    private static final long RESEND_MILLIS = 100;

    private final DialogueTable dialogues = new DialogueTable(7);
    private final RecordedOutputs<Object> out = new RecordedOutputs<>();
    private final List<PartitionClock> clocks = List.of(new PartitionClock(), new PartitionClock());
    private final List<String> stored = new ArrayList<>();
    private final List<ReplicaReply> toPull = new ArrayList<>();
    private final Set<Integer> refetched = new TreeSet<>();
    private MoveGate gate = newGate(MoveSettings.HELD_BYTES_MAX, CommonFeatures.ALL);
    private ClusterState cluster = alone(SELF).withLinked(linkTo(REMOTE));
    private @Nullable Refusal refusal;
    private long millis;

    private MoveGate newGate(long bytesMax, CommonFeatures features) {
        return new MoveGate(new MoveSettings(RESEND_MILLIS, bytesMax, features, Safeguards.ALL), dialogues);
    }

    private static ClusterState alone(NodeId node) {
        return TestCluster.of(node, TestCluster.map(1, List.of(node), List.of(node)), _ -> true);
    }

    private static LinkedClusters linkTo(NodeId node) {
        var other = new LinkedCluster(
                new ClusterId(0, 2), alone(node), false, LinkedCluster.UP, 0, LinkedCluster.UP, false);
        return new LinkedClusters(new ClusterId(0, 1), List.of(other), Set.of(), false);
    }

    @Override
    public void onStored(ReplicaReply reply) {
        toPull.add(reply);
    }

    @Override
    public void spread(List<Integer> partitions) {}

    @Override
    public void fetch(List<Integer> partitions) {
        refetched.addAll(partitions);
    }

    private long nextCorrelation() {
        return dialogues.open().next();
    }

    private Now now() {
        return new Now(millis * MoveSettings.NANOS_PER_MILLI, millis);
    }

    private static MoveMark to(String key, int partition, long counter) {
        return new MoveMark(partition, Key.of(key).hash(), new Dot(WRITER, counter));
    }

    private static StoredObject objectOf(long counter, @Nullable String value, MoveMark... marks) {
        var event = new Sibling(new Dot(WRITER, counter), 1, OperationId.NONE, value == null ? null : Value.of(value));
        return MoveMark.addTo(
                StoredObject.of(VersionVector.of(event.dot()), List.of(event)), List.of(marks), event.dot());
    }

    private void arrive(String key, int partition, long counter, @Nullable String value, MoveMark... marks) {
        request(new ReplicaRequest.Merge(
                routing(partition), Key.of(key), objectOf(counter, value, marks), List.of(), 0));
    }

    private void spool(String key, int partition, int index, boolean hasMore, StoredObject head) {
        var page = new RowDelta(head, Map.of(), List.of(), VersionVector.EMPTY, VersionVector.EMPTY, hasMore);
        var id = new Spool.Id(0, 2, SELF, 1);
        request(new ReplicaRequest.SpoolRows(routing(partition), Key.of(key), id, index, page, 0));
    }

    /// Lets pulls complete for twice the time after which a target counts as lost.
    private void keepPulling(int partition) {
        for (int pull = 0; pull < 12; pull++) {
            completePull(partition);
            pass(5 * RESEND_MILLIS);
        }
    }

    private void adopt(int partition, long from, long to) {
        request(new ReplicaRequest.FillVoid(routing(partition), WRITER, from, to));
    }

    private Routing routing(int partition) {
        return new Routing(nextCorrelation(), partition, cluster.epochOf(partition));
    }

    private void request(ReplicaRequest request) {
        gate.follow(cluster);
        gate.guard(out, now()).send(SELF, request);
        pass(RESEND_MILLIS);
    }

    private void pass(long duration) {
        for (long end = millis + duration; millis < end; millis += 5) {
            gate.follow(cluster);
            gate.advance(this, cluster, now(), out);
            for (Output<Object> output : out.drain()) {
                deliver(((Output.Send<Object>) output).message());
            }
        }
    }

    private void deliver(Message message) {
        switch (message) {
            case SyncMessage.OfMoves moves -> gate.onMessage(SELF, moves, cluster, now(), out);
            case SyncRequest.ShowClocks(var correlation, var partitions) -> showClocks(correlation, partitions);
            case ReplicaRequest request -> gate.onStored(store(request), now());
            default -> throw new AssertionError(message);
        }
    }

    private SyncReply showClocks(long correlation, List<Integer> partitions) {
        List<ReplicaClock> shown = partitions.stream()
                .map(partition -> new ReplicaClock(
                        partition, 1, 0, 0, clocks.get(partition).copy()))
                .toList();
        return gate.onReply(SELF, new SyncReply.ClocksShown(correlation, shown), cluster, now());
    }

    private ReplicaReply store(ReplicaRequest request) {
        PartitionClock clock = clocks.get(request.routing().partition());
        if (refusal != null) {
            return new ReplicaReply.Refused(request.routing().correlation(), refusal);
        } else if (request instanceof ReplicaRequest.Merge merge) {
            stored.add(merge.key().toString());
            merge.object().siblings().forEach(sibling -> clock.add(sibling.dot()));
        } else if (request instanceof ReplicaRequest.FillVoid adoption) {
            clock.addRange(adoption.actor(), adoption.from(), adoption.to());
        }
        return new ReplicaReply.Stored(request.routing().correlation());
    }

    private void completePull(int partition) {
        var looked = new SyncReply.Looked(partition, 0, new PartitionClock(), true, false);
        gate.onReply(REMOTE, new SyncReply.MissingSent(nextCorrelation(), List.of(), List.of(looked)), cluster, now());
    }

    private PartitionClock clockForPull(int partition) {
        return ((SyncReply.ClocksShown) showClocks(nextCorrelation(), List.of(partition)))
                .clocks()
                .getFirst()
                .clock();
    }

    @Test
    void sourceWaitsAloneAndIsNotFetchedAgain() {
        arrive("a", 0, 2, null, to("b", 1, 1));
        arrive("other", 0, 3, "x");
        adopt(0, 1, 1);
        assertEquals(List.of("other"), stored);
        assertEquals(1, clocks.getFirst().size());
        assertEquals(3, clockForPull(0).size());

        arrive("b", 1, 1, "v");
        pass(RESEND_MILLIS);
        assertEquals(List.of("other", "b", "a"), stored);
        assertEquals(3, clocks.getFirst().size());
    }

    @Test
    void sourceWaitsForTheRowsBeforeTheHeadOfItsTarget() {
        arrive("a", 0, 1, null, to("b", 1, 3));
        arrive("b", 1, 3, "head");
        pass(RESEND_MILLIS);
        assertEquals(List.of("b"), stored);
        adopt(1, 1, 2);
        pass(RESEND_MILLIS);
        assertEquals(List.of("b", "a"), stored);
    }

    @Test
    void chainWaitsForItsLastKey() {
        arrive("a", 0, 1, null, to("b", 1, 1));
        arrive("b", 1, 2, null, to("c", 0, 2));
        adopt(1, 1, 1);
        assertEquals(List.of(), stored);
        arrive("c", 0, 2, "v");
        pass(RESEND_MILLIS);
        assertEquals(List.of("c", "a", "b"), stored);
    }

    @Test
    void rotationIsStoredFromItsEnd() {
        arrive("a", 0, 1, null, to("b", 1, 2));
        arrive("b", 1, 2, "of a", to("c", 1, 1));
        arrive("c", 1, 1, "of b");
        pass(2 * RESEND_MILLIS);
        assertEquals(List.of("c", "b", "a"), stored);
    }

    @Test
    void swapIsStoredOnceAllItsKeysHaveArrived() {
        arrive("a", 0, 1, "of b", to("temporary", 1, 1));
        arrive("b", 1, 2, "of a", to("a", 0, 1));
        assertEquals(List.of(), stored);
        arrive("temporary", 1, 3, null, to("b", 1, 2));
        adopt(1, 1, 1);
        pass(RESEND_MILLIS);
        assertEquals(Set.of("a", "b", "temporary"), Set.copyOf(stored));
        assertEquals(3, clocks.get(1).size());
    }

    @Test
    void targetCountsAsLostOnlyWhilePullsComplete() {
        long patience = 30 * RESEND_MILLIS;
        arrive("a", 0, 1, null, to("b", 1, 1));
        pass(2 * patience);
        completePull(1);
        pass(2 * patience);
        assertEquals(List.of(), stored);
        assertEquals(Set.of(1), refetched);
        completePull(1);
        pass(RESEND_MILLIS);
        assertEquals(List.of("a"), stored);
    }

    @Test
    void targetInASpoolIsNotLost() {
        arrive("a", 0, 1, null, to("b", 1, 2));
        arrive("c", 0, 2, null, to("lost", 1, 1));
        completePull(1);
        pass(RESEND_MILLIS);
        spool("b", 1, 0, true, objectOf(2, "head"));
        keepPulling(1);
        assertEquals(List.of("c"), stored);

        // The replica needs some time to merge the spool.
        spool("b", 1, 1, false, StoredObject.ABSENT);
        completePull(1);
        pass(RESEND_MILLIS);
        assertEquals(List.of("c"), stored);

        adopt(1, 1, 2);
        pass(RESEND_MILLIS);
        assertEquals(List.of("c", "a"), stored);
    }

    @Test
    void discardedSpoolNoLongerHoldsItsSource() {
        arrive("a", 0, 1, null, to("b", 1, 2));
        spool("b", 1, 0, true, objectOf(2, "head"));
        millis += Spool.IDLE_MILLIS_MAX;
        keepPulling(1);
        assertEquals(List.of("a"), stored);
    }

    @Test
    void heldSpoolPreventsAComparisonAtOnceAndASmallObjectLater() {
        spool("large", 0, 0, true, objectOf(1, "head", to("b", 1, 9)));
        var last =
                new RowDelta(StoredObject.ABSENT, Map.of(), List.of(), VersionVector.EMPTY, VersionVector.EMPTY, false);
        var id = new Spool.Id(0, 2, SELF, 1);
        gate.guard(out, now()).send(SELF, new ReplicaRequest.SpoolRows(routing(0), Key.of("large"), id, 1, last, 0));
        assertFalse(gate.mayCompare(0));

        arrive("small", 1, 1, null, to("b", 1, 9));
        assertTrue(gate.mayCompare(1));
        pass(RESEND_MILLIS);
        assertFalse(gate.mayCompare(1));
    }

    @Test
    void targetThatAFullDiskRefusesIsNotLost() {
        arrive("a", 0, 1, null, to("b", 1, 1));
        for (int attempt = 0; attempt < 100; attempt++) {
            completePull(1);
            refusal = Refusal.DISK_FULL;
            arrive("b", 1, 1, "v");
            assertFalse(gate.takeDiscarded());
        }
        refusal = null;
        arrive("b", 1, 1, "v");
        assertEquals(List.of("b", "a"), stored);
    }

    @Test
    void unlinkingDiscardsWhatIsHeld() {
        arrive("a", 0, 2, null, to("b", 1, 1));
        adopt(0, 1, 1);
        cluster = cluster.withLinked(LinkedClusters.NONE);
        arrive("b", 1, 1, "v");
        pass(RESEND_MILLIS);
        assertTrue(gate.takeDiscarded());
        assertEquals(List.of("b"), stored);
        assertTrue(clockForPull(0).isEmpty());
    }

    @Test
    void refusedSourceIsFetchedAgainAndNothingIsAdopted() {
        arrive("a", 0, 2, null, to("b", 1, 1));
        adopt(0, 1, 1);
        clocks.get(1).add(new Dot(WRITER, 1));
        refusal = Refusal.OVERLOADED;
        pass(3 * RESEND_MILLIS);
        assertFalse(gate.takeDiscarded());
        refusal = Refusal.SEEN_BEFORE;
        pass(3 * RESEND_MILLIS);
        assertTrue(gate.takeDiscarded());
        assertTrue(refetched.contains(0));
        assertTrue(clockForPull(0).isEmpty());
    }

    @Test
    void fullGateRefusesSourcesButNotTargets() {
        gate = newGate(1, CommonFeatures.ALL);
        arrive("a", 0, 1, null, to("b", 1, 1));
        arrive("c", 0, 2, null, to("b", 1, 1));
        assertTrue(toPull.getLast() instanceof ReplicaReply.Refused);
        assertFalse(clockForPull(0).covers(new Dot(WRITER, 2)));
        arrive("b", 1, 1, "v");
        pass(RESEND_MILLIS);
        arrive("c", 0, 2, null, to("b", 1, 1));
        assertEquals(List.of("b", "a", "c"), stored);
    }

    @Test
    void nothingIsHeldWhileANodeCannotAnswer() {
        gate = newGate(MoveSettings.HELD_BYTES_MAX, feature -> feature != Feature.HELD_MOVES);
        arrive("a", 0, 1, null, to("b", 1, 1));
        assertEquals(List.of("a"), stored);
    }
}
