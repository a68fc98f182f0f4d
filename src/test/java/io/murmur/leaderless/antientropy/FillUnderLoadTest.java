package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Budget;
import io.murmur.machine.ByteRate;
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
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fills a partition from a node whose clients change keys between any two pages.
class FillUnderLoadTest {
    private static final NodeId SOURCE = new NodeId(1);
    private static final NodeId TARGET = new NodeId(2);
    private static final ActorId WRITER = new ActorId(new NodeId(3), 1);
    private static final Partitions PARTITIONS = new Partitions(1);
    private static final int KEYS = 2_000;

    private static final Key UNCHANGED = Key.of("unchanged");

    /// The keys of this writer are fetched last.
    private static final ActorId LATER_WRITER = new ActorId(new NodeId(4), 1);

    private final RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
    private final PartitionClock copied = new PartitionClock();
    private final ModelNode source = new ModelNode(SOURCE, TARGET, PARTITIONS, settings(Safeguards.ALL, true));
    private final ModelNode target = new ModelNode(TARGET, SOURCE, PARTITIONS, settings(Safeguards.ALL, true));
    private final List<SyncRequest> requests = new ArrayList<>();
    private UnaryOperator<SyncReply> alteration = UnaryOperator.identity();
    private long counter;
    /// The lane rejects one in this many requests, or none if this is 0.
    private int overloadPeriod;
    private int changes;

    /// A page has room for 16 keys while there are clients.
    private static ExchangeSettings settings(Safeguards safeguards, boolean sweeps) {
        var sweep = new SweepSettings(8, _ -> sweeps);
        return new ExchangeSettings(
                1_000, 0, 500, 4, 4096, 4 << 20, new ByteRate.Fixed(1L << 30), 60_000, 64, 256, sweep, safeguards);
    }

    @BeforeEach
    void writeAllKeys() {
        write(KEYS);
        source.write(LATER_WRITER, 1, UNCHANGED, Value.of("v"));
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            counter++;
            source.write(WRITER, counter, keyOf(counter), Value.of("v" + counter));
        }
    }

    private static Key keyOf(long event) {
        return Key.of("k" + event % KEYS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 500})
    void finishesWithEveryEarlierWrite(int writesPerPage) {
        assertNull(run(settings(Safeguards.ALL, true), writesPerPage).failure());

        assertTrue(holdsAllItsEvents());
        assertTrue(copied.covers(new Dot(WRITER, KEYS)) && target.hasApplied(new Dot(WRITER, KEYS), keyOf(KEYS)));
        assertEquals(source.rowOf(UNCHANGED), target.rowOf(UNCHANGED));
        assertTrue(target.hasApplied(new Dot(LATER_WRITER, 1), UNCHANGED));
        assertEquals(writesPerPage > 1, hasSwept(), "keys are compared only if the clients outrun the pages");
    }

    @Test
    void retriesWhatAnOverloadedLaneRejects() {
        overloadPeriod = 3;
        finishesWithEveryEarlierWrite(20);
    }

    @Test
    void withoutSafeguardClockCoversMissingWrites() {
        run(settings(Safeguards.without(Safeguard.FETCH_BEFORE_SWEEP_ADOPTS), true), 20);

        assertFalse(holdsAllItsEvents());
    }

    /// The source frees the rows of a replaced collection, so the sweep cannot fetch them.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fetchesAHeadThatIsReplacedDuringTheSweep(boolean hasSafeguard) {
        Key head = Key.of("large");
        source.writeHead(new Dot(LATER_WRITER, 5), head, new RowSpan(KeyType.SET, 1, 100));
        alteration = reply -> {
            if (reply instanceof SyncReply.KeysShown shown
                    && shown.objects().stream().anyMatch(StoredObject::hasRows)
                    && !source.hasApplied(new Dot(LATER_WRITER, 6), head)) {
                source.write(LATER_WRITER, 6, head, Value.of("string"));
            }
            return reply;
        };
        Safeguards safeguards = hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.SWEEP_HEADS_LAST);

        assertNull(run(settings(safeguards, true), 500).failure());

        assertTrue(source.hasApplied(new Dot(LATER_WRITER, 6), head));
        assertEquals(hasSafeguard, target.rowOf(head).context().covers(new Dot(LATER_WRITER, 6)));
    }

    @Test
    void usesOnlyClocksWhileAnEarlierReleaseRuns() {
        assertNull(run(settings(Safeguards.ALL, false), 10).failure());

        assertFalse(hasSwept());
        assertTrue(holdsAllItsEvents());
    }

    @Test
    void adoptsNothingIfTheSourceHasLostARow() {
        alteration = reply -> reply instanceof SyncReply.KeysShown(var id, var objects, var heads, _, var clock)
                ? new SyncReply.KeysShown(id, objects, heads, true, clock)
                : reply;
        assertAdoptsNothing();
    }

    @Test
    void adoptsNothingIfTheSourceCannotReadARow() {
        source.spoil(UNCHANGED);
        assertAdoptsNothing();
    }

    /// The source may have dropped its rows before it listed them.
    @Test
    void adoptsNothingIfTheSourceHasReachedAnotherEpoch() {
        alteration = reply -> hasSwept() && reply instanceof SyncReply.ClocksShown(var id, var clocks)
                ? new SyncReply.ClocksShown(
                        id,
                        clocks.stream()
                                .map(old -> new ReplicaClock(0, old.epoch() + 1, old.root(), 0, old.clock()))
                                .toList())
                : reply;
        assertAdoptsNothing();
    }

    private void assertAdoptsNothing() {
        assertNotNull(run(settings(Safeguards.ALL, true), 500).failure());

        assertTrue(hasSwept());
        assertTrue(copied.isEmpty());
        assertFalse(target.hasApplied(new Dot(WRITER, KEYS), keyOf(KEYS)));
    }

    private boolean hasSwept() {
        return requests.stream().anyMatch(SyncRequest.ListKeys.class::isInstance);
    }

    /// Returns whether the target holds each event in its clock, or a later write of that key.
    private boolean holdsAllItsEvents() {
        return LongStream.rangeClosed(1, counter)
                .filter(event -> target.hasApplied(new Dot(WRITER, event), keyOf(event)))
                .allMatch(event -> target.rowOf(keyOf(event)).context().covers(new Dot(WRITER, event)));
    }

    private Fill run(ExchangeSettings settings, int writesPerPage) {
        var budget = new Budget(settings.rate());
        IntStream.range(0, 100).forEach(_ -> budget.tick(1));
        var sender = new RequestSender(500, 4, new DialogueTable(1).open());
        var map = Planner.firstMap(List.of(SOURCE, TARGET), PARTITIONS, 2);
        var fill = new Fill(
                ExchangePhase.Context.forSinglePhase(TARGET, SOURCE, settings, sender, budget),
                new Fill.Task(0, map.epoch(), copied, false, true),
                TestCluster.of(TARGET, map, _ -> true));
        fill.begin(new Now(0, 0), out);
        for (long millis = 0; !fill.isDone(); millis += 10) {
            assertTrue(millis < 60_000, fill::describe);
            var now = new Now(millis * 1_000_000, millis);
            deliver(fill, writesPerPage, now);
            fill.tick(now, out);
        }
        return fill;
    }

    private void deliver(Fill fill, int writesPerPage, Now now) {
        for (Output<ExchangeNotice> output : out.drain()) {
            if (output instanceof Output.Send<ExchangeNotice>(_, ReplicaRequest.Change change, _)) {
                List<ReplicaReply> replies = overloadPeriod > 0 && ++changes % overloadPeriod == 0
                        ? List.of(new ReplicaReply.Refused(change.routing().correlation(), Refusal.OVERLOADED))
                        : target.repliesTo(change, now);
                replies.forEach(reply -> fill.onStored(reply, now, out));
            } else if (output instanceof Output.Send<ExchangeNotice>(var to, SyncRequest request, _)) {
                requests.add(request);
                boolean isPage = request instanceof SyncRequest.SendMissing || request instanceof SyncRequest.ShowKeys;
                write(isPage && to.equals(SOURCE) ? writesPerPage : 0);
                SyncReply reply = replyOf(to.equals(SOURCE) ? source : target, request, now);
                fill.onReply(to, alteration.apply(reply), now, out);
            }
        }
    }

    private static SyncReply replyOf(ModelNode node, SyncRequest request, Now now) {
        var answer = (Output.Send<ExchangeNotice>) node.on(TARGET, request, now).getFirst();
        return (SyncReply) answer.message();
    }
}
