package io.murmur.leaderless.antientropy.pull;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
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
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the pull machine of node A by its inputs and outputs. A shares partitions 0 and 2 with B, and partition 1
/// with C.
class PullMachineTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final long EPOCH = 9;
    private static final long AGAIN_MILLIS = 1_000;
    private static final PartitionMap PARTITION_MAP = new PartitionMap(
            EPOCH,
            new Partitions(4),
            List.of(
                    new PartitionMap.ReplicaSet(EPOCH, List.of(A, B)),
                    new PartitionMap.ReplicaSet(EPOCH, List.of(C, A)),
                    new PartitionMap.ReplicaSet(EPOCH, List.of(B, A)),
                    new PartitionMap.ReplicaSet(EPOCH, List.of(C, B))));
    private static final Dot DOT = new Dot(new ActorId(B, 1), 3);
    private static final StoredObject OBJECT =
            StoredObject.of(VersionVector.of(DOT), List.of(new Sibling(DOT, 9, new OperationId(9, 3), Value.of("v"))));

    private final PullMachine machine =
            new PullMachine(A, PullSettings.of(AGAIN_MILLIS, ExchangeSettings.DEFAULT), new DialogueTable(0));
    private final List<ExchangeNotice> notices = new ArrayList<>();
    private PartitionMap partitionMap = PARTITION_MAP;
    private long millis;

    private record Said(NodeId to, Message message) {}

    private Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    private List<Said> step(PullInput input) {
        RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
        machine.on(input, ClusterState.of(A, partitionMap), now(), out);
        List<Said> said = new ArrayList<>();
        for (Output<ExchangeNotice> output : out.drain()) {
            switch (output) {
                case Output.Send<ExchangeNotice>(var to, var message, _) -> said.add(new Said(to, message));
                case Output.Publish<ExchangeNotice>(var notice) -> notices.add((ExchangeNotice) notice);
                case Output.Answer<ExchangeNotice> _ -> throw new IllegalStateException("nobody expected " + output);
            }
        }
        return said;
    }

    private List<Said> written(Integer... partitions) {
        return step(new PullInput.Written(List.of(partitions)));
    }

    private List<Said> confirmed(NodeId from, long number) {
        return step(new PullInput.Confirmed(from, new SyncMessage.Pulled(number)));
    }

    private static Said tells(NodeId to, long number, Integer... partitions) {
        return new Said(to, new SyncMessage.Unpushed(number, List.of(partitions)));
    }

    @Test
    void notifiesEachPeerOfSharedPartitions() {
        assertEquals(List.of(tells(B, 1, 0)), written(0));
        assertEquals(List.of(tells(C, 2, 1)), written(1));
    }

    @Test
    void batchesWritesWhileNotificationIsPending() {
        written(0);
        assertEquals(List.of(), written(0, 2));
        assertEquals(List.of(tells(C, 2, 1)), written(1));
        assertEquals(List.of(tells(B, 3, 0, 2)), confirmed(B, 1));
        assertEquals(List.of(), confirmed(B, 3));
        assertEquals(List.of(tells(B, 4, 0)), written(0));
    }

    @Test
    void resendsNotificationUntilConfirmed() {
        written(0);
        millis = AGAIN_MILLIS - 1;
        assertEquals(List.of(), step(new PullInput.Ticked()));
        millis = AGAIN_MILLIS;
        assertEquals(List.of(tells(B, 1, 0)), step(new PullInput.Ticked()));
        confirmed(B, 1);
        millis = 10 * AGAIN_MILLIS;
        assertEquals(List.of(), step(new PullInput.Ticked()));
    }

    @Test
    void dropsPartitionThatHasMovedAwayAndStillAcceptsTheConfirmation() {
        written(0, 2);
        List<PartitionMap.ReplicaSet> moved = new ArrayList<>(PARTITION_MAP.replicaSets());
        moved.set(0, new PartitionMap.ReplicaSet(EPOCH + 1, List.of(C, B)));
        partitionMap = new PartitionMap(EPOCH + 1, new Partitions(4), moved);
        millis = AGAIN_MILLIS;
        assertEquals(List.of(tells(B, 1, 2)), step(new PullInput.Ticked()));
        assertEquals(List.of(), confirmed(B, 1));
        assertEquals(0, machine.replicationLagNanos(B, now()));
        assertEquals(List.of(tells(B, 2, 2)), written(2));
    }

    @Test
    void resentNotificationAlsoNamesLaterWrites() {
        written(0);
        written(2);
        millis = AGAIN_MILLIS;
        assertEquals(List.of(tells(B, 1, 0, 2)), step(new PullInput.Ticked()));
        assertEquals(List.of(tells(B, 2, 2)), confirmed(B, 1));
    }

    @Test
    void measuresLagFromFirstWriteOfNotification() {
        written(0);
        millis = 7;
        written(0);
        millis = 10;
        assertEquals(10_000_000, machine.replicationLagNanos(B, now()));
        confirmed(B, 1);
        assertEquals(3_000_000, machine.replicationLagNanos(B, now()));
        millis = 12;
        confirmed(B, 2);
        assertEquals(0, machine.replicationLagNanos(B, now()));
        assertEquals(0, machine.replicationLagNanos(C, now()));
        assertEquals(
                List.of(new ExchangeNotice.Pulled(B, 10_000_000), new ExchangeNotice.Pulled(B, 5_000_000)), notices);
    }

    @Test
    void ignoresConfirmationOfOtherNotification() {
        written(0);
        assertEquals(List.of(), confirmed(B, 7));
        assertEquals(List.of(), confirmed(C, 1));
        assertEquals(List.of(), confirmed(new NodeId(0xD), 1));
        assertEquals(List.of(), notices);
        confirmed(B, 1);
        assertEquals(List.of(), confirmed(B, 1));
        assertEquals(1, notices.size());
    }

    private List<Said> told(long number, Integer... partitions) {
        return step(new PullInput.Notified(B, new SyncMessage.Unpushed(number, List.of(partitions))));
    }

    private static <M extends Message> M only(Class<M> type, NodeId to, List<Said> said) {
        assertEquals(1, said.size(), () -> "said: " + said);
        assertEquals(to, said.getFirst().to());
        return assertInstanceOf(type, said.getFirst().message());
    }

    /// Runs a pull until B has sent the missing data.
    ///
    /// @return the messages that A sends in response
    private List<Said> fetched(long number) {
        var own = only(SyncRequest.ShowClocks.class, A, told(number, 0));
        var clocks = new SyncReply.ClocksShown(
                own.correlation(), List.of(new ReplicaClock(0, EPOCH, 0, 5, new PartitionClock())));
        var asked = only(SyncRequest.SendMissing.class, B, step(new PullInput.Answered(A, clocks)));
        PartitionClock beyond = new PartitionClock();
        beyond.addRange(DOT.actor(), 1, DOT.counter());
        return step(new PullInput.Answered(
                B,
                new SyncReply.MissingSent(
                        asked.correlation(),
                        List.of(new KeyedObject(0, Key.of("k"), OBJECT)),
                        List.of(new SyncReply.Looked(0, 1, beyond, true, true)))));
    }

    @Test
    void storesAndAppliesMissingEventsBeforeConfirming() {
        var merge = only(ReplicaRequest.Merge.class, A, fetched(44));
        assertEquals(OBJECT, merge.object());
        assertEquals(5, merge.askedAt());
        var adopts = only(
                ReplicaRequest.FillVoid.class,
                A,
                step(new PullInput.Stored(
                        new ReplicaReply.Stored(merge.routing().correlation()))));
        assertEquals(1, adopts.from());
        assertEquals(DOT.counter() - 1, adopts.to(), "merging adds those that live");
        assertEquals(
                List.of(new Said(B, new SyncMessage.Pulled(44))),
                step(new PullInput.Stored(
                        new ReplicaReply.Stored(adopts.routing().correlation()))));
        assertEquals(1, notices.size());
        assertInstanceOf(ExchangeNotice.Fetched.class, notices.getFirst());
    }

    @Test
    void doesNotConfirmIfStoreFails() {
        var merge = only(ReplicaRequest.Merge.class, A, fetched(44));
        var refused = new ReplicaReply.Refused(merge.routing().correlation(), Refusal.DISK_FULL);
        assertEquals(List.of(), step(new PullInput.Stored(refused)));
        only(SyncRequest.ShowClocks.class, A, told(44, 0));
    }

    /// Answers the request for A's clocks in `said`, and returns the id of A's request to B.
    private long askedPeer(List<Said> said) {
        var own = only(SyncRequest.ShowClocks.class, A, said);
        List<ReplicaClock> clocks = own.partitions().stream()
                .map(partition -> new ReplicaClock(partition, EPOCH, 0, 5, new PartitionClock()))
                .toList();
        var shown = new PullInput.Answered(A, new SyncReply.ClocksShown(own.correlation(), clocks));
        return only(SyncRequest.SendMissing.class, B, step(shown)).correlation();
    }

    /// Lets B send the last page of a partition.
    private List<Said> completed(long request, int partition, KeyedObject... objects) {
        var looked = new SyncReply.Looked(partition, 1, new PartitionClock(), true, true);
        return step(new PullInput.Answered(B, new SyncReply.MissingSent(request, List.of(objects), List.of(looked))));
    }

    /// Lets B send a page without any partition, as it does for partitions of another epoch.
    private List<Said> skippedRest(List<Said> said) {
        long request = only(SyncRequest.SendMissing.class, B, said).correlation();
        return step(new PullInput.Answered(B, new SyncReply.MissingSent(request, List.of(), List.of())));
    }

    @Test
    void confirmsWhenSeveralPullsTogetherHaveFetchedAllPartitions() {
        assertEquals(List.of(), skippedRest(completed(askedPeer(told(44, 0, 2)), 0)));
        assertEquals(
                List.of(new Said(B, new SyncMessage.Pulled(44))), skippedRest(completed(askedPeer(told(44, 0, 2)), 2)));
        assertEquals(List.of(), skippedRest(completed(askedPeer(told(45, 0, 2)), 0)));
        assertEquals(List.of(), skippedRest(completed(askedPeer(told(46, 0, 2)), 2)));
    }

    @Test
    void confirmsWithoutAPartitionThatThePeerNoLongerNames() {
        long request = askedPeer(told(44, 0, 2));
        told(44, 2);
        assertEquals(List.of(new Said(B, new SyncMessage.Pulled(44))), skippedRest(completed(request, 2)));
    }

    @Test
    void fetchesTheOtherPartitionsIfOneHasChangedItsEpoch() {
        List<Said> said = completed(askedPeer(told(44, 0, 2)), 0, new KeyedObject(0, Key.of("k"), OBJECT));
        var merge = only(ReplicaRequest.Merge.class, A, said.subList(0, 1));
        var next = only(SyncRequest.SendMissing.class, B, said.subList(1, 2));
        step(new PullInput.Stored(new ReplicaReply.StaleEpoch(merge.routing().correlation(), 0, EPOCH + 1)));
        var second = only(
                ReplicaRequest.Merge.class,
                A,
                completed(next.correlation(), 2, new KeyedObject(2, Key.of("l"), OBJECT)));
        var stored = new ReplicaReply.Stored(second.routing().correlation());
        assertEquals(List.of(), step(new PullInput.Stored(stored)), "partition 0 is not fetched yet");
        assertEquals(
                List.of(new Said(B, new SyncMessage.Pulled(44))), skippedRest(completed(askedPeer(told(44, 0, 2)), 0)));
    }

    @Test
    void duplicateNotificationFetchesOnce() {
        told(44, 0);
        assertEquals(List.of(), told(44, 0));
    }

    @Test
    void fetchesTheNextWhenOneIsDone() {
        var merge = only(ReplicaRequest.Merge.class, A, fetched(44));
        assertEquals(List.of(), told(45, 2));
        var refused = new ReplicaReply.Refused(merge.routing().correlation(), Refusal.DISK_FULL);
        var next = only(SyncRequest.ShowClocks.class, A, step(new PullInput.Stored(refused)));
        assertEquals(List.of(2), next.partitions());
    }

    @Test
    void abandonsSilentPeerAndAcceptsItsNextNotification() {
        told(44, 0);
        for (int i = 0; i < 100; i++) {
            millis += 1_000;
            step(new PullInput.Ticked());
        }
        only(SyncRequest.ShowClocks.class, A, told(44, 0));
    }

    @Test
    void doesNotFetchFromUnknownNode() {
        var telling = new SyncMessage.Unpushed(1, List.of(0));
        assertEquals(List.of(), step(new PullInput.Notified(new NodeId(0xD), telling)));
    }
}
