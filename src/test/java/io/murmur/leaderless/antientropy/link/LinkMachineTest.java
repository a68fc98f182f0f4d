package io.murmur.leaderless.antientropy.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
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
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the machine by inputs and outputs. `LinkedSimulationTest` runs it with whole regions.
final class LinkMachineTest {

    private static final NodeId OWN = new NodeId(0xA);
    private static final NodeId REMOTE = new NodeId(0xB);
    private static final ClusterId OTHER = new ClusterId(0, 2);
    private static final ActorId WRITER = new ActorId(REMOTE, 1);
    private static final long PURGE_EPOCH = 5;

    private boolean hasCompleteData = true;
    private LinkMachine machine = machine(Safeguards.ALL);
    private ClusterState cluster = linked(true, Feature.ownLevel(), LinkedCluster.UP);
    private Now now = new Now(0, 100_000);

    private static ClusterState linked(boolean isUp, int level, long behindSinceMillis) {
        ClusterState remote = TestCluster.of(new NodeId(0), TestCluster.map(1, List.of(REMOTE)), _ -> isUp);
        var other =
                new LinkedCluster(OTHER, remote, false, isUp ? LinkedCluster.UP : 0, level, behindSinceMillis, false);
        return TestCluster.of(OWN, TestCluster.map(1, List.of(OWN)), _ -> true)
                .withLinked(new LinkedClusters(new ClusterId(0, 1), List.of(other), Set.of(), false));
    }

    private LinkMachine machine(Safeguards safeguards) {
        ExchangeSettings usual = ExchangeSettings.DEFAULT;
        var pulls = new ExchangeSettings(
                usual.intervalMillis(),
                0,
                usual.retryMillis(),
                usual.attemptsMax(),
                1024,
                usual.hotBytesMax(),
                usual.rate(),
                usual.compareAllMillis(),
                usual.partitionsMax(),
                usual.segmentsMax(),
                usual.sweep(),
                safeguards);
        return new LinkMachine(LinkSettings.of(pulls), new DialogueTable(7), () -> hasCompleteData);
    }

    private List<Message> step(LinkInput input) {
        var out = new RecordedOutputs<LinkNotice>();
        machine.on(input, cluster, now, out);
        return out.drain().stream()
                .flatMap(output -> output instanceof Output.Send<LinkNotice>(_, var message, _)
                        ? Stream.of(message)
                        : Stream.empty())
                .toList();
    }

    private List<Message> tickAfter(long millis) {
        now = new Now(now.nanosAfterMillis(millis), now.wallMillis() + millis);
        return step(new LinkInput.Ticked(Set.of()));
    }

    private static <M> M one(Class<M> type, List<Message> sent) {
        List<M> found = sent.stream().filter(type::isInstance).map(type::cast).toList();
        assertEquals(1, found.size(), sent::toString);
        return found.getFirst();
    }

    private static PartitionClock clock(long from, long to) {
        PartitionClock clock = new PartitionClock();
        clock.addRange(WRITER, from, to);
        return clock;
    }

    private static SyncReply.MissingSent lastPage(long correlation, PartitionClock dots, KeyedObject... objects) {
        return new SyncReply.MissingSent(
                correlation, List.of(objects), List.of(new SyncReply.Looked(0, 0, dots, true, false)));
    }

    private List<Message> showClock(List<Message> sent, PartitionClock clock) {
        long correlation = one(SyncRequest.ShowClocks.class, sent).correlation();
        var shown = new SyncReply.ClocksShown(correlation, List.of(new ReplicaClock(0, 1, 0, PURGE_EPOCH, clock)));
        return step(new LinkInput.Answered(OWN, shown));
    }

    /// Completes the fetch that begins in `sent`.
    private void fetch(List<Message> sent) {
        var request = one(SyncRequest.SendDeltas.class, showClock(sent, new PartitionClock()));
        step(new LinkInput.Answered(REMOTE, lastPage(request.correlation(), new PartitionClock())));
    }

    /// Lets the remote node fetch and confirm the announcement in `sent`.
    private void confirm(List<Message> sent) {
        var request = new SyncRequest.SendMissing(1, List.of(new ReplicaClock(0, 1, 0, 0, clock(1, 3))), 1024);
        var reply = new SyncReply.DeltasSent(lastPage(1, clock(4, 5)), List.of());
        step(new LinkInput.Served(REMOTE, new SyncRequest.SendDeltas(request), reply));
        long id = one(SyncMessage.Unpushed.class, sent).correlation();
        step(new LinkInput.Confirmed(REMOTE, new SyncMessage.PullEnded(id, List.of())));
    }

    private void catchUp() {
        List<Message> first = tickAfter(0);
        confirm(first);
        fetch(first);
    }

    /// A replica with an empty clock would ask for everything, and keep values whose deletes its own region has purged.
    @Test
    void replicaThatLacksDataFetchesNothing() {
        hasCompleteData = false;
        assertEquals(List.of(), tickAfter(0));
        hasCompleteData = true;
        one(SyncRequest.ShowClocks.class, tickAfter(0));
    }

    @Test
    void withoutSafeguardReplicaThatLacksDataFetches() {
        hasCompleteData = false;
        machine = machine(Safeguards.without(Safeguard.LINK_NEEDS_COMPLETE_DATA));
        one(SyncRequest.ShowClocks.class, tickAfter(0));
    }

    @Test
    void newGatewayKeepsTheKnownLagAndCatchesUpInBothDirections() {
        cluster = linked(true, Feature.ownLevel(), now.wallMillis() - 7_000);
        List<Message> first = tickAfter(0);
        assertEquals(7_000, machine.behindMillis(OTHER, now));

        fetch(first);
        assertTrue(machine.isCatchingUp(OTHER));
        confirm(first);
        assertFalse(machine.isCatchingUp(OTHER));
        assertEquals(0, machine.behindMillis(OTHER, now));
    }

    @Test
    void cutWithoutWritesIsNoLagButNeedsAFetch() {
        catchUp();
        cluster = linked(false, Feature.ownLevel(), now.wallMillis());
        assertEquals(List.of(), tickAfter(5_000));
        assertEquals(0, machine.behindMillis(OTHER, now));

        cluster = linked(true, Feature.ownLevel(), LinkedCluster.UP);
        List<Message> sent = tickAfter(1_000);
        assertTrue(machine.isCatchingUp(OTHER));
        fetch(sent);
        assertFalse(machine.isCatchingUp(OTHER));
    }

    @Test
    void answersTheLastRequestAgainAndCountsTheLagUntilThatIsConfirmed() {
        catchUp();
        var read = one(SyncRequest.SendDeltas.class, step(new LinkInput.Changed(List.of(0))));
        assertEquals(clock(1, 5), read.missing().known().getFirst().clock());
        var deltas = new SyncReply.DeltasSent(lastPage(read.correlation(), clock(6, 6)), List.of());
        assertEquals(
                List.of(new SyncMessage.Offered(List.of(0), read.missing().known(), deltas)),
                step(new LinkInput.Served(OWN, read, deltas)));

        assertEquals(List.of(new SyncMessage.Unpushed(read.correlation(), List.of(0))), tickAfter(1_000));
        assertEquals(1_000, machine.behindMillis(OTHER, now));
    }

    /// A replica may refuse an offered object that it would accept as a reply.
    @Test
    void failedPartitionIsAnnouncedWithoutAPage() {
        catchUp();
        long id = one(SyncRequest.SendDeltas.class, step(new LinkInput.Changed(List.of(0))))
                .correlation();
        assertEquals(List.of(), step(new LinkInput.Confirmed(REMOTE, new SyncMessage.PullEnded(id, List.of(0)))));
        one(SyncMessage.Unpushed.class, tickAfter(250));
    }

    @Test
    void clusterOfTheLastReleaseGetsPlainAnnouncements() {
        cluster = linked(true, Feature.LINKS.level(), LinkedCluster.UP);
        catchUp();
        List<Message> sent = step(new LinkInput.Changed(List.of(0)));
        assertEquals(List.of(one(SyncMessage.Unpushed.class, sent)), sent);
    }

    /// Receives an offer of event 6 that assumes the events up to 5, and returns what follows the own clock.
    private List<Message> offerTo(PartitionClock own) {
        catchUp();
        SyncReply.MissingSent page = lastPage(44, clock(6, 6), new KeyedObject(0, Key.of("k"), objectOf(6)));
        var offered = new SyncMessage.Offered(
                List.of(0),
                List.of(new ReplicaClock(0, 1, 0, 0, clock(1, 5))),
                new SyncReply.DeltasSent(page, List.of()));
        return showClock(step(new LinkInput.Offered(REMOTE, offered, page)), own);
    }

    private List<Message> store(List<Message> sent) {
        long correlation = one(ReplicaRequest.Merge.class, sent).routing().correlation();
        return step(new LinkInput.Stored(new ReplicaReply.Stored(correlation)));
    }

    @Test
    void storesAnOfferWithoutARequestAndWithoutRestoringPurgedKeys() {
        List<Message> sent = offerTo(clock(1, 5));
        assertEquals(1, sent.size());
        assertNotEquals(PURGE_EPOCH, one(ReplicaRequest.Merge.class, sent).askedAt());
        assertEquals(List.of(new SyncMessage.PullEnded(44, List.of())), store(sent));
    }

    @Test
    void requestsOnlyTheEventsThatAnOfferHasWronglyAssumed() {
        List<Message> sent = offerTo(clock(1, 3));
        PartitionClock known = one(SyncRequest.SendDeltas.class, sent)
                .missing()
                .known()
                .getFirst()
                .clock();
        assertEquals(clock(4, 5), clock(1, 6).minus(known));
        assertEquals(List.of(), store(sent));
    }

    @Test
    void withoutSafeguardConfirmsAnOfferDespiteMissingEvents() {
        machine = machine(Safeguards.without(Safeguard.OFFER_NEEDS_CLOCK));
        one(SyncMessage.PullEnded.class, store(offerTo(clock(1, 3))));
    }

    /// The announcer tries again after a pause. A second pull at once would only fetch the same objects again.
    @Test
    void reportsAPartitionWhoseObjectWasHeldBack() {
        long correlation =
                one(ReplicaRequest.Merge.class, offerTo(clock(1, 5))).routing().correlation();
        assertEquals(
                List.of(new SyncMessage.PullEnded(44, List.of(0))),
                step(new LinkInput.Stored(new ReplicaReply.Refused(correlation, Refusal.BEHIND))));
    }

    /// Loses the link while the replica stores event 6, which has superseded the earlier ones.
    private long cutWhileStoring() {
        List<Message> first = tickAfter(0);
        var request = one(SyncRequest.SendDeltas.class, showClock(first, new PartitionClock()));
        var page = lastPage(request.correlation(), clock(1, 6), new KeyedObject(0, Key.of("k"), objectOf(6)));
        var merge = one(ReplicaRequest.Merge.class, step(new LinkInput.Answered(REMOTE, page)));
        cluster = linked(false, Feature.ownLevel(), now.wallMillis());
        assertEquals(List.of(), tickAfter(100));
        return merge.routing().correlation();
    }

    private static StoredObject objectOf(long counter) {
        Dot dot = new Dot(WRITER, counter);
        return StoredObject.of(
                VersionVector.of(dot), List.of(new Sibling(dot, 9, new OperationId(9, 3), Value.of("v"))));
    }

    @Test
    void adoptsSupersededEventsAlthoughThePeerIsLost() {
        var stored = new ReplicaReply.Stored(cutWhileStoring());

        var adoption = one(ReplicaRequest.FillVoid.class, step(new LinkInput.Stored(stored)));

        assertEquals(clock(1, 5), clock(adoption.from(), adoption.to()));
    }

    /// The loss of a region can also change the gateway.
    @Test
    void formerGatewayAdoptsSupersededEvents() {
        var stored = new ReplicaReply.Stored(cutWhileStoring());
        cluster = TestCluster.of(OWN, TestCluster.map(1, List.of(new NodeId(0xC), OWN)), _ -> true)
                .withLinked(cluster.linked());
        assertNotEquals(OWN, cluster.gatewayOf(0));

        one(ReplicaRequest.FillVoid.class, step(new LinkInput.Stored(stored)));
    }

    @Test
    void adoptsNothingAfterAnUnlink() {
        var stored = new ReplicaReply.Stored(cutWhileStoring());
        cluster = cluster.withLinked(LinkedClusters.NONE);

        assertEquals(List.of(), step(new LinkInput.Stored(stored)));
    }

    /// Fetches event 1, which is the source of a move whose target does not arrive.
    private List<Message> holdSource() {
        catchUp();
        var request = one(SyncRequest.SendDeltas.class, showClock(announce(44), new PartitionClock()));
        var mark = new MoveMark(0, Key.of("target").hash(), new Dot(WRITER, 9));
        StoredObject source = MoveMark.addTo(objectOf(1), List.of(mark), new Dot(WRITER, 1));
        var page = lastPage(request.correlation(), clock(1, 1), new KeyedObject(0, Key.of("source"), source));
        return step(new LinkInput.Answered(REMOTE, page));
    }

    private List<Message> announce(long id) {
        return step(new LinkInput.Notified(REMOTE, new SyncMessage.Unpushed(id, List.of(0))));
    }

    /// Returns whether the next comparison, which finds different roots, goes on to the keys.
    private boolean comparesKeys() {
        List<Message> sent = tickAfter(ExchangeSettings.DEFAULT.compareAllMillis());
        var request = one(SyncRequest.SendMissing.class, showClock(sent, new PartitionClock()));
        return step(new LinkInput.Answered(REMOTE, lastPage(request.correlation(), new PartitionClock()))).stream()
                .anyMatch(SyncRequest.class::isInstance);
    }

    @Test
    void comparisonGoesOnToTheKeys() {
        catchUp();
        assertTrue(comparesKeys());
    }

    @Test
    void comparisonSkipsAPartitionWithAHeldObject() {
        holdSource();
        assertFalse(comparesKeys());
    }

    @Test
    void confirmsAShortHoldButNotALongOne() {
        assertEquals(List.of(), one(SyncMessage.PullEnded.class, holdSource()).failed());
        tickAfter(1_000);

        assertEquals(new SyncMessage.PullEnded(-1, List.of(0)), one(SyncMessage.PullEnded.class, tickAfter(10)));

        var request = one(SyncRequest.SendDeltas.class, showClock(announce(45), new PartitionClock()));
        assertEquals(clock(1, 1), request.missing().known().getFirst().clock());
        List<Message> sent =
                step(new LinkInput.Answered(REMOTE, lastPage(request.correlation(), new PartitionClock())));
        assertEquals(new SyncMessage.PullEnded(45, List.of(0)), one(SyncMessage.PullEnded.class, sent));
    }

    @Test
    void revokedConfirmationCountsAsLagAndIsAnnouncedAgain() {
        catchUp();

        one(
                SyncRequest.SendDeltas.class,
                step(new LinkInput.Confirmed(REMOTE, new SyncMessage.PullEnded(-1, List.of(0)))));

        one(SyncMessage.Unpushed.class, tickAfter(1_000));
        assertEquals(1_000, machine.behindMillis(OTHER, now));
    }

    @Test
    void formerGatewayRevokesWhatItDiscards() {
        holdSource();
        var other = new NodeId(0xC);
        cluster = TestCluster.of(OWN, TestCluster.map(2, List.of(other)), _ -> true)
                .withLinked(cluster.linked());

        assertEquals(new SyncMessage.PullEnded(-1, List.of(0)), one(SyncMessage.PullEnded.class, tickAfter(10)));
    }
}
