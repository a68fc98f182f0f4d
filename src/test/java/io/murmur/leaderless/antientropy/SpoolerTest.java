package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Budget;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Runs pulls against a peer whose pages are given. The peer has a set whose head announces the rows 1 to 3.
/// `SpoolSimulationTest` runs whole regions.
final class SpoolerTest {

    private static final NodeId SELF = new NodeId(0xA);
    private static final NodeId PEER = new NodeId(0xB);
    private static final Key SET = Key.of("set");

    private final ClusterState cluster = TestCluster.of(SELF, TestCluster.map(1, List.of(SELF, PEER)), _ -> true);
    private final LinkSpools spools = new LinkSpools(new ClusterId(0, 2));
    private final DialogueTable dialogues = new DialogueTable(1);
    private final RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
    private final List<Message> sent = new ArrayList<>();
    private ActorId writer = new ActorId(PEER, cluster.incarnationOf(PEER));
    private Spooler spooler = spools.newSpooler(cluster);
    private long millis;
    private boolean refusesPages;
    private boolean isOvertaken;

    private record Page(List<KeyedObject> objects, PartitionClock dots, boolean isComplete) {}

    private KeyedObject object(Key key, long counter, Part part) {
        var event = new Sibling(new Dot(writer, counter), counter, new OperationId(1, counter), null, null, part);
        return new KeyedObject(0, key, StoredObject.of(VersionVector.of(event.dot()), List.of(event)));
    }

    private KeyedObject head() {
        return object(SET, 4, new RowSpan(KeyType.SET, 1, 3));
    }

    private KeyedObject row(long counter) {
        Value name = Value.of("member" + counter);
        return object(ElementRows.keyOf(SET, name), counter, new Element(KeyType.SET, name));
    }

    private PartitionClock dots(long... counters) {
        var dots = new PartitionClock();
        LongStream.of(counters).forEach(counter -> dots.add(new Dot(writer, counter)));
        return dots;
    }

    /// Returns the partitions that a pull has completed. After the given pages, the peer has nothing new.
    private List<Integer> pull(Page... pages) {
        ExchangeSettings settings = ExchangeSettings.DEFAULT.withSettleMillis(0);
        var budget = new Budget(settings.rate());
        budget.tick(1_000);
        spooler = spools.newSpooler(cluster);
        var context = ExchangePhase.Context.forSinglePhase(
                SELF, PEER, settings, new RequestSender(500, 4, dialogues.open()), budget);
        var pull = new Pull(context.spooling(spooler), List.of(0), _ -> false);
        var unsent = new ArrayDeque<>(List.of(pages));
        sent.clear();
        pull.begin(new Now(0, millis), out);
        for (int step = 0; !pull.isDone(); step++) {
            assertTrue(step < 100, "the pull does not end");
            var now = new Now(step * 10_000_000L, millis);
            for (Output<ExchangeNotice> output : out.drain()) {
                if (output instanceof Output.Send<ExchangeNotice>(_, var message, _)) {
                    sent.add(message);
                    reply(pull, message, unsent, now);
                }
            }
            pull.tick(now, out);
        }
        return pull.fetchedPartitions();
    }

    private void reply(Pull pull, Message message, ArrayDeque<Page> unsent, Now now) {
        if (message instanceof SyncRequest.ShowClocks(var correlation, _)) {
            var clock = new ReplicaClock(0, 1, 0, 0, new PartitionClock());
            pull.onReply(SELF, new SyncReply.ClocksShown(correlation, List.of(clock)), now, out);
        } else if (message instanceof SyncRequest.SendMissing(var correlation, _, _)) {
            if (isOvertaken) {
                spools.newSpooler(cluster).resume(0, now);
            }
            Page page = unsent.isEmpty() ? new Page(List.of(), dots(), true) : unsent.remove();
            var looked = new SyncReply.Looked(0, 0, page.dots(), page.isComplete(), false);
            pull.onReply(PEER, new SyncReply.MissingSent(correlation, page.objects(), List.of(looked)), now, out);
        } else if (message instanceof ReplicaRequest request) {
            long correlation = request.routing().correlation();
            pull.onStored(
                    refusesPages && request instanceof ReplicaRequest.SpoolRows
                            ? new ReplicaReply.Refused(correlation, Refusal.BEHIND)
                            : new ReplicaReply.Stored(correlation),
                    now,
                    out);
        }
    }

    private <T> List<T> sent(Class<T> type) {
        return sent.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private boolean hasEndedSpool() {
        return sent(ReplicaRequest.SpoolRows.class).stream()
                .anyMatch(request -> !request.page().hasMore());
    }

    private PartitionClock adopted() {
        var dots = new PartitionClock();
        sent(ReplicaRequest.FillVoid.class).forEach(gap -> dots.addRange(gap.actor(), gap.from(), gap.to()));
        return dots;
    }

    private Page pageWithGap() {
        return new Page(List.of(head(), row(1)), dots(1, 2, 4), true);
    }

    @Test
    void waitsForRowsThatThePeerItselfLacks() {
        assertEquals(List.of(), pull(pageWithGap()));
        millis += 10 * Spooler.LOST_AFTER_MILLIS;
        assertEquals(List.of(), pull(new Page(List.of(), dots(2), true)));
        assertFalse(hasEndedSpool());
        assertEquals(dots(), adopted());

        assertEquals(List.of(0), pull(new Page(List.of(head(), row(3)), dots(2, 3), true)));

        assertTrue(hasEndedSpool());
        assertEquals(
                dots(1, 4),
                sent(SyncRequest.SendMissing.class)
                        .getFirst()
                        .known()
                        .getFirst()
                        .clock());
        assertTrue(adopted().covers(new Dot(writer, 2)));
    }

    @Test
    void asksAgainForAnEventThatIsStillInFlightAtThePeer() {
        assertEquals(List.of(0), pull(pageWithGap(), new Page(List.of(), dots(3), true)));
        assertTrue(hasEndedSpool());
    }

    @Test
    void anUnfinishedSpoolDoesNotHoldUpOtherKeys() {
        KeyedObject other = object(Key.of("other"), 6, new Element(KeyType.SET, Value.of("member")));

        pull(new Page(List.of(head(), row(1), other), dots(1, 2, 4, 5, 6), true));

        assertEquals(other.key(), sent(ReplicaRequest.Merge.class).getFirst().key());
        assertEquals(dots(5), adopted());
    }

    @Test
    void stopsWaitingForTheRowsOfAWriterThatIsGone() {
        writer = new ActorId(new NodeId(0xC), 1);
        assertEquals(List.of(), pull(pageWithGap()));
        millis += Spooler.LOST_AFTER_MILLIS;

        assertEquals(List.of(0), pull(new Page(List.of(), dots(2), true)));

        assertTrue(hasEndedSpool());
    }

    @Test
    void beginsAgainAfterTheReplicaHasRefusedAPage() {
        refusesPages = true;
        assertEquals(
                List.of(),
                pull(
                        new Page(List.of(head(), row(1)), dots(1), false),
                        new Page(List.of(head(), row(2), row(3)), dots(2, 3, 4), true)));
        assertFalse(hasEndedSpool());
        assertEquals(dots(), adopted());

        refusesPages = false;
        assertEquals(List.of(0), pull(new Page(List.of(head(), row(1), row(2), row(3)), dots(1, 2, 3, 4), true)));

        assertEquals(
                dots(),
                sent(SyncRequest.SendMissing.class)
                        .getFirst()
                        .known()
                        .getFirst()
                        .clock());
        assertEquals(0, sent(ReplicaRequest.SpoolRows.class).getFirst().index());
    }

    @Test
    void aPullThatAnotherHasOvertakenNeitherEndsNorAdoptsASpool() {
        pull(pageWithGap());
        isOvertaken = true;

        assertEquals(List.of(), pull(new Page(List.of(head(), row(3)), dots(2, 3), true)));

        assertEquals(List.of(), sent(ReplicaRequest.SpoolRows.class));
        assertEquals(dots(), adopted());
    }

    @Test
    void theComparisonOfKeysRepairsOnlyEventsThatThePullHasCovered() {
        pull(new Page(List.of(), dots(1, 2), true));

        assertFalse(spooler.isNewPart(row(2)));
        assertTrue(spooler.isNewPart(row(3)));
        assertTrue(spooler.isNewPart(head()));
        assertFalse(spooler.isNewPart(object(Key.of("small"), 9, new Element(KeyType.SET, Value.of("member")))));
    }
}
