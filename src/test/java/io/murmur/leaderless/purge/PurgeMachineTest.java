package io.murmur.leaderless.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests purging by inputs and outputs. There are three replicas, and A is the first replica of partition 0.
class PurgeMachineTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final NodeId D = new NodeId(0xD);
    private static final long WAVE = PurgeSettings.DEFAULT.waveMillis();
    private static final PartitionMap PARTITION_MAP = new PartitionMap(
            1,
            new Partitions(2),
            List.of(
                    new PartitionMap.ReplicaSet(1, List.of(A, B, C)),
                    new PartitionMap.ReplicaSet(1, List.of(B, A, C))));

    private final TreeSet<NodeId> away = new TreeSet<>();
    private PartitionMap partitionMap = PARTITION_MAP;
    private LinkedClusters linked = LinkedClusters.NONE;
    private final List<Output<PurgeNotice>> outputs = new ArrayList<>();
    private PurgeMachine machine = machine(Safeguards.ALL);
    private long millis;

    private PurgeMachine machine(Safeguards safeguards) {
        PurgeSettings usual = PurgeSettings.DEFAULT;
        var settings = new PurgeSettings(
                usual.waveMillis(),
                usual.waveKeysMax(),
                usual.roundsMax(),
                usual.requestTimeoutMillis(),
                usual.attemptsMax(),
                usual.rescanDelayMillis(),
                usual.scanIntervalMillis(),
                safeguards);
        return new PurgeMachine(
                cluster(), namespaces(false), () -> false, settings, new DialogueTable(7).openPermanent());
    }

    private ClusterState cluster() {
        return TestCluster.of(A, partitionMap, node -> !away.contains(node)).withLinked(linked);
    }

    private void step(PurgeInput input) {
        RecordedOutputs<PurgeNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster(), new Now(millis * 1_000_000, millis), out);
        outputs.addAll(out.drain());
    }

    private void pass(long passed) {
        long until = millis + passed;
        while (millis < until) {
            millis += 50;
            step(new PurgeInput.Ticked(true));
        }
    }

    private <M> List<M> sent(Class<M> type) {
        List<M> messages = new ArrayList<>();
        for (Output<PurgeNotice> output : outputs) {
            if (output instanceof Output.Send<PurgeNotice>(_, var message, _) && type.isInstance(message)) {
                messages.add(type.cast(message));
            }
        }
        return messages;
    }

    private List<PurgeNotice> notices() {
        List<PurgeNotice> notices = new ArrayList<>();
        for (Output<PurgeNotice> output : outputs) {
            if (output instanceof Output.Publish<PurgeNotice>(PurgeNotice notice)) {
                notices.add(notice);
            }
        }
        return notices;
    }

    private void dies(int partition, String key) {
        step(new PurgeInput.Ticked(true));
        step(new PurgeInput.Died(new ReplicaNotice.KeyDeleted(partition, Key.of(key), 99)));
    }

    private void votes(NodeId from, boolean holds, long incarnations) {
        long correlation =
                sent(ReplicaRequest.PurgeVote.class).getLast().routing().correlation();
        step(new PurgeInput.Replied(from, new ReplicaReply.PurgeVoted(correlation, holds, incarnations)));
    }

    private void stored(NodeId from) {
        long correlation = sent(ReplicaRequest.Purge.class).getLast().routing().correlation();
        step(new PurgeInput.Replied(from, new ReplicaReply.Stored(correlation)));
    }

    @Test
    void purgesWhenAllReplicasHaveVoted() {
        dies(0, "k");
        pass(WAVE);
        assertEquals(3, sent(ReplicaRequest.PurgeVote.class).size());
        votes(A, true, 5);
        votes(B, true, 5);
        votes(B, true, 5);
        assertEquals(List.of(), sent(ReplicaRequest.Purge.class));
        votes(C, true, 5);
        assertEquals(3, sent(ReplicaRequest.Purge.class).size());
        assertEquals(99, sent(ReplicaRequest.Purge.class).getFirst().digest());
        stored(A);
        stored(B);
        assertEquals(List.of(), notices());
        stored(C);
        assertEquals(List.of(new PurgeNotice.Purged(0)), notices());
        assertEquals(0, machine.waiting());
    }

    @Test
    void withoutSafeguardMajorityIsEnough() {
        machine = machine(Safeguards.without(Safeguard.PURGE_NEEDS_ALL));
        dies(0, "k");
        pass(WAVE);
        votes(A, true, 5);
        votes(B, true, 5);
        assertEquals(3, sent(ReplicaRequest.Purge.class).size());
    }

    @Test
    void keepsKeyThatDiffersOnOneReplica() {
        dies(0, "k");
        pass(WAVE);
        votes(A, true, 5);
        votes(C, false, 5);
        votes(B, true, 5);
        assertEquals(List.of(), sent(ReplicaRequest.Purge.class));
        assertEquals(List.of(new PurgeNotice.Deferred(0)), notices());
    }

    @Test
    void ignoresVotesFromBeforeDataLoss() {
        dies(0, "k");
        pass(WAVE);
        votes(A, true, 5);
        votes(B, true, 6);
        votes(C, true, 5);
        assertEquals(List.of(), sent(ReplicaRequest.Purge.class));
        assertEquals(List.of(new PurgeNotice.Deferred(0)), notices());
    }

    @Test
    void ignoresVotesOfNodesThatDoNotKnowAllReplicas() {
        dies(0, "k");
        pass(WAVE);
        votes(A, true, ClusterState.UNKNOWN);
        votes(B, true, ClusterState.UNKNOWN);
        votes(C, true, ClusterState.UNKNOWN);
        assertEquals(List.of(), sent(ReplicaRequest.Purge.class));
    }

    @Test
    void withoutSafeguardVotesFromDifferentTimesCount() {
        machine = machine(Safeguards.without(Safeguard.VOTES_OF_SAME_INCARNATIONS));
        dies(0, "k");
        pass(WAVE);
        votes(A, true, 5);
        votes(B, true, 6);
        votes(C, true, 5);
        assertEquals(3, sent(ReplicaRequest.Purge.class).size());
    }

    @Test
    void retriesThenGivesUpWhenReplicaIsSilent() {
        dies(0, "k");
        pass(WAVE);
        votes(A, true, 5);
        pass(PurgeSettings.DEFAULT.requestTimeoutMillis());
        assertEquals(5, sent(ReplicaRequest.PurgeVote.class).size());
        pass(3 * PurgeSettings.DEFAULT.requestTimeoutMillis());
        assertEquals(List.of(new PurgeNotice.Deferred(0)), notices());
        assertEquals(List.of(), sent(ReplicaRequest.Purge.class));
    }

    @Test
    void givesUpWhenReplicaRefuses() {
        dies(0, "k");
        pass(WAVE);
        long correlation =
                sent(ReplicaRequest.PurgeVote.class).getLast().routing().correlation();
        step(new PurgeInput.Replied(B, new ReplicaReply.Refused(correlation, Refusal.BOOTSTRAPPING)));
        assertEquals(List.of(new PurgeNotice.Deferred(0)), notices());
    }

    /// The replica must catch up first. Until then it would vote against purging any of the keys.
    @Test
    void waitsUntilReturningReplicaHasCaughtUp() {
        away.add(C);
        dies(0, "k");
        dies(0, "l");
        pass(10 * WAVE);
        assertEquals(List.of(), sent(ReplicaRequest.PurgeVote.class));
        assertEquals(2, machine.waiting());
        away.clear();
        pass(2 * WAVE);
        step(new PurgeInput.Agreed(B, List.of(0)));
        step(new PurgeInput.Agreed(C, List.of(1)));
        pass(WAVE);
        assertEquals(List.of(), sent(ReplicaRequest.PurgeVote.class));
        step(new PurgeInput.Agreed(C, List.of(0)));
        pass(50);
        assertEquals(6, sent(ReplicaRequest.PurgeVote.class).size());
    }

    /// If clients write continuously, two replicas may never be seen to agree.
    @Test
    void probesWithOneKeyWhileCatchUpIsUnknown() {
        away.add(C);
        dies(0, "k");
        dies(0, "l");
        dies(0, "m");
        pass(WAVE);
        away.clear();
        pass(PurgeSettings.DEFAULT.rescanDelayMillis());
        assertEquals(3, sent(ReplicaRequest.PurgeVote.class).size(), "one key, three replicas");
        votes(C, false, 5);
        pass(PurgeSettings.DEFAULT.rescanDelayMillis());
        assertEquals(6, sent(ReplicaRequest.PurgeVote.class).size(), "another one");
        assertEquals(List.of(), sent(SyncRequest.ListDead.class), "there is enough to try");
        allPurge();
        pass(WAVE);
        assertEquals(9, sent(ReplicaRequest.PurgeVote.class).size(), "all that is left");
    }

    @Test
    void waitsForReplicaThatHoldsNoKeyOfWave() {
        dies(0, "k");
        pass(WAVE);
        votes(C, false, 5);
        dies(0, "l");
        pass(2 * WAVE);
        assertEquals(3, sent(ReplicaRequest.PurgeVote.class).size());
        step(new PurgeInput.Agreed(C, List.of(0)));
        pass(50);
        assertEquals(6, sent(ReplicaRequest.PurgeVote.class).size());
    }

    /// The key was written again, and the first replica has that write.
    @Test
    void rewrittenKeyDoesNotDelayOtherKeys() {
        dies(0, "k");
        pass(WAVE);
        votes(A, false, 5);
        dies(0, "l");
        pass(WAVE);
        assertEquals(6, sent(ReplicaRequest.PurgeVote.class).size());
    }

    @Test
    void leavesPartitionsToTheirFirstReplica() {
        dies(1, "k");
        pass(10 * WAVE);
        assertEquals(List.of(), sent(ReplicaRequest.PurgeVote.class));
        assertEquals(0, machine.waiting());
    }

    @Test
    void doesNothingWhileItsNodeLacksData() {
        for (int i = 0; i < 1_000; i++) {
            millis += 50;
            step(new PurgeInput.Ticked(false));
        }
        assertEquals(List.of(), outputs);
    }

    /// Scans two pages of the index. They contain one dead key, for which a vote starts.
    private void walks() {
        walks(Expiry.NEVER);
    }

    /// Scans the same pages, which also contain keys that expire at `nextEnd`.
    private void walks(long nextEnd) {
        pass(WAVE + 50);
        SyncRequest.ListDead first = sent(SyncRequest.ListDead.class).getFirst();
        assertEquals(0, first.segment());
        ListedKey key = new ListedKey(0, Key.of("k"), 42);
        step(new PurgeInput.Listed(new SyncReply.DeadListed(first.correlation(), 500, List.of(key), Expiry.NEVER)));
        pass(50);
        SyncRequest.ListDead second = sent(SyncRequest.ListDead.class).getLast();
        assertEquals(500, second.segment());
        step(new PurgeInput.Listed(
                new SyncReply.DeadListed(second.correlation(), MerkleTree.SEGMENTS, List.of(), nextEnd)));
        pass(WAVE);
        assertEquals(42, sent(ReplicaRequest.PurgeVote.class).getFirst().digest());
    }

    @Test
    void findsDeadKeysByScanningIndex() {
        walks();
        pass(WAVE);
        assertEquals(2, sent(SyncRequest.ListDead.class).size(), "all was found");
    }

    @Test
    void rescansLaterAfterSkippingKey() {
        walks();
        votes(C, false, 5);
        pass(PurgeSettings.DEFAULT.rescanDelayMillis() + 100);
        assertEquals(3, sent(SyncRequest.ListDead.class).size());
    }

    @Test
    void retriesAfterLostReply() {
        pass(WAVE + 50);
        pass(30_000 + 200);
        assertEquals(2, sent(SyncRequest.ListDead.class).size());
    }

    private void allPurge() {
        List.of(A, B, C).forEach(replica -> votes(replica, true, 5));
        List.of(A, B, C).forEach(this::stored);
    }

    @Test
    void rescansWhenOtherKeysExpire() {
        long end = 10 * PurgeSettings.DEFAULT.rescanDelayMillis();
        walks(end);
        allPurge();
        pass(end - millis - 100);
        assertEquals(2, sent(SyncRequest.ListDead.class).size());
        pass(200);
        assertEquals(3, sent(SyncRequest.ListDead.class).size());
        assertEquals(0, sent(SyncRequest.ListDead.class).getLast().segment());
    }

    @Test
    void scansWhenNotifiedOfExpiry() {
        walks();
        allPurge();
        long end = millis + 10 * PurgeSettings.DEFAULT.rescanDelayMillis();
        step(new PurgeInput.Ends(new ReplicaNotice.KeyWillExpire(0, end)));
        pass(end - millis + 100);
        assertEquals(3, sent(SyncRequest.ListDead.class).size());
    }

    /// The write arrived late.
    @Test
    void scansForValueThatArrivesAlreadyExpired() {
        walks();
        allPurge();
        step(new PurgeInput.Ends(new ReplicaNotice.KeyWillExpire(0, millis - 1_000)));
        pass(PurgeSettings.DEFAULT.rescanDelayMillis() + 100);
        assertEquals(3, sent(SyncRequest.ListDead.class).size());
    }

    /// Keys that cannot be purged must not block the keys after them.
    @Test
    void resumesScanWhereItStopped() {
        pass(WAVE + 50);
        SyncRequest.ListDead first = sent(SyncRequest.ListDead.class).getFirst();
        List<ListedKey> many = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            many.add(new ListedKey(0, Key.of("k" + i), 1));
        }
        away.add(C);
        step(new PurgeInput.Listed(new SyncReply.DeadListed(first.correlation(), 300, many, Expiry.NEVER)));
        away.clear();
        pass(PurgeSettings.DEFAULT.rescanDelayMillis() + WAVE);
        assertEquals(300, sent(SyncRequest.ListDead.class).getLast().segment());
    }

    /// Reports that A lacks some events of `actor`, and all its later events.
    private void misses(ActorId actor) {
        step(new PurgeInput.Ticked(true));
        IntervalSet counters = IntervalSet.EMPTY.with(3, 4).with(9, PartitionClock.LAST_COUNTER);
        step(new PurgeInput.Missed(new ReplicaNotice.EventsMissed(0, actor, counters)));
    }

    private void votesForVoids(NodeId from) {
        for (ReplicaRequest.VoidVote vote : List.copyOf(sent(ReplicaRequest.VoidVote.class))) {
            step(new PurgeInput.Replied(
                    from, new ReplicaReply.PurgeVoted(vote.routing().correlation(), true, 5)));
        }
    }

    @Test
    void voidsEventsOfEndedWriterThatNoReplicaHas() {
        misses(new ActorId(C, 1));
        assertEquals(3, sent(ReplicaRequest.VoidVote.class).size());
        misses(new ActorId(C, 1));
        assertEquals(3, sent(ReplicaRequest.VoidVote.class).size(), "it is being asked");
        votesForVoids(A);
        votesForVoids(B);
        assertEquals(List.of(), sent(ReplicaRequest.FillVoid.class));
        votesForVoids(C);
        List<ReplicaRequest.FillVoid> orders = sent(ReplicaRequest.FillVoid.class);
        assertEquals(3, orders.size());
        assertEquals(9, orders.getLast().from());
        for (NodeId replica : List.of(A, B, C)) {
            orders.forEach(order -> step(new PurgeInput.Replied(
                    replica, new ReplicaReply.Stored(order.routing().correlation()))));
        }
        assertEquals(List.of(new PurgeNotice.Retired(0, new ActorId(C, 1))), notices());
        ReplicaRequest.VoidVote next = sent(ReplicaRequest.VoidVote.class).getLast();
        assertEquals(List.of(3L, 4L), List.of(next.from(), next.to()), "the earlier range follows at once");
    }

    /// Links a cluster whose only node is D.
    private void link() {
        ClusterState other = TestCluster.of(D, TestCluster.map(1, List.of(D), List.of(D)), _ -> true);
        linked = new LinkedClusters(
                new ClusterId(0, 1),
                List.of(new LinkedCluster(
                        new ClusterId(0, 2), other, false, LinkedCluster.UP, 0, LinkedCluster.UP, false)),
                Set.of(),
                false);
    }

    /// The new region may have copied the value from a replica that had not voted yet.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newLinkEndsRunningVote(boolean isGuarded) {
        machine = machine(isGuarded ? Safeguards.ALL : Safeguards.without(Safeguard.VOTES_OF_SAME_LINKS));
        dies(0, "k");
        pass(WAVE);
        votes(A, true, 5);
        votes(B, true, 5);
        link();
        votes(C, true, 5);
        assertEquals(isGuarded, sent(ReplicaRequest.Purge.class).isEmpty());
    }

    /// The writer may have sent its last events to another region only.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void linkedReplicasVoteOnVoidEvents(boolean isGuarded) {
        link();
        machine = machine(isGuarded ? Safeguards.ALL : Safeguards.without(Safeguard.VOID_ASKS_LINKED));
        misses(new ActorId(C, 1));
        List.of(A, B, C).forEach(this::votesForVoids);
        assertEquals(isGuarded, sent(ReplicaRequest.FillVoid.class).isEmpty());
        votesForVoids(D);
        assertEquals(4, sent(ReplicaRequest.FillVoid.class).size(), "one range for four replicas");
    }

    @Test
    void withoutSafeguardMajorityVoidsEvents() {
        machine = machine(Safeguards.without(Safeguard.VOID_NEEDS_ALL));
        misses(new ActorId(C, 1));
        votesForVoids(A);
        votesForVoids(B);
        assertEquals(3, sent(ReplicaRequest.FillVoid.class).size());
    }

    @Test
    void voidsNothingIfReplicaIsUnreachableOrWriterUnknown() {
        misses(new ActorId(D, 1));
        away.add(B);
        misses(new ActorId(C, 1));
        assertEquals(List.of(), sent(ReplicaRequest.VoidVote.class));
    }

    /// The hinted keys on D may contain the events that the replicas lack.
    @Test
    void asksFallbackNodesToo() {
        partitionMap = TestCluster.map(1, List.of(A, B, C), List.of(B, C, D));
        machine = new PurgeMachine(
                cluster(), namespaces(true), () -> false, PurgeSettings.DEFAULT, new DialogueTable(7).openPermanent());
        misses(new ActorId(D, 1));
        assertEquals(4, sent(ReplicaRequest.VoidVote.class).size());
        List.of(A, B, C).forEach(this::votesForVoids);
        assertEquals(List.of(), sent(ReplicaRequest.FillVoid.class));
        votesForVoids(D);
        assertEquals(3, sent(ReplicaRequest.FillVoid.class).size(), "replicas only are told");
    }

    /// The clock is checked even if no deleted key is waiting.
    @Test
    void checksClockOnEachScan() {
        pass(WAVE + 50);
        SyncRequest.ShowClocks asked = sent(SyncRequest.ShowClocks.class).getFirst();
        PartitionClock clock = new PartitionClock();
        clock.add(new Dot(new ActorId(B, 1), 2));
        clock.addRange(new ActorId(C, 1), 1, PartitionClock.LAST_COUNTER);
        clock.add(new Dot(new ActorId(C, 2), 7));
        step(new PurgeInput.Listed(
                new SyncReply.ClocksShown(asked.correlation(), List.of(new ReplicaClock(0, 1, 0, 0, clock)))));
        List<ReplicaRequest.VoidVote> votes = sent(ReplicaRequest.VoidVote.class);
        assertEquals(3, votes.size());
        assertEquals(3, votes.getLast().from());
    }

    @Test
    void doesNotVoidEventsOfLiveWriter() {
        misses(new ActorId(C, 2));
        assertEquals(List.of(), sent(ReplicaRequest.VoidVote.class));
        machine = machine(Safeguards.without(Safeguard.VOID_NEEDS_ENDED_WRITER));
        misses(new ActorId(C, 2));
        assertEquals(3, sent(ReplicaRequest.VoidVote.class).size());
    }

    @Test
    void limitsPendingKeys() {
        step(new PurgeInput.Ticked(true));
        for (int i = 0; i < 6_000; i++) {
            step(new PurgeInput.Died(new ReplicaNotice.KeyDeleted(0, Key.of("k" + i), 1)));
        }
        assertTrue(machine.waiting() < 5_000, "a scan finds the others");
        pass(WAVE);
        assertEquals(
                3 * PurgeSettings.DEFAULT.waveKeysMax(),
                sent(ReplicaRequest.PurgeVote.class).size());
    }

    private static Namespaces namespaces(boolean isSloppy) {
        return new Namespaces(TestNamespace.active("default", 2, 2, isSloppy), List.of());
    }
}
