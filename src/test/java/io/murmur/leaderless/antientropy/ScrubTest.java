package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.repair.scrub.ScrubInput;
import io.murmur.leaderless.repair.scrub.ScrubMachine;
import io.murmur.leaderless.repair.scrub.ScrubNotice;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScrubTest {

    private static final NodeId SELF = new NodeId(0xA);
    private static final ActorId WRITER = new ActorId(new NodeId(0xC), 7);
    private static final int KEYS = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Partitions partitions = new Partitions(8);
    private final ModelNode node = new ModelNode(SELF, new NodeId(0xB), partitions, ExchangeSettings.DEFAULT);
    private final ClusterState cluster = ClusterState.of(SELF, Planner.firstMap(List.of(SELF), partitions, 1));
    private final TreeMap<Integer, Long> counters = new TreeMap<>();
    private final List<ScrubNotice> notices = new ArrayList<>();
    private ScrubMachine scrub = machine(ScrubSettings.DEFAULT);
    private long millis;
    private boolean answers = true;
    private boolean declines;

    private ScrubMachine machine(ScrubSettings settings) {
        return new ScrubMachine(cluster, settings, new DialogueTable(1).openPermanent(), 3);
    }

    @BeforeEach
    void write() {
        for (int number = 0; number < KEYS; number++) {
            write(number);
        }
    }

    private static Key key(int number) {
        return Key.of("user:" + number);
    }

    private static int segmentOf(int number) {
        return MerkleTree.segmentOf(key(number).hash());
    }

    private void write(int number) {
        long counter = counters.merge(partitions.of(key(number)), 1L, Long::sum);
        node.write(WRITER, counter, key(number), Value.of("v"));
    }

    private void run(long untilMillis) {
        for (; millis < untilMillis; millis += 50) {
            step(new ScrubInput.Ticked(0));
        }
    }

    private void step(ScrubInput input) {
        RecordedOutputs<ScrubNotice> out = new RecordedOutputs<>();
        Now now = new Now(millis * NANOS_PER_MILLI, millis);
        scrub.on(input, cluster, now, out);
        for (Output<ScrubNotice> output : out.drain()) {
            if (output instanceof Output.Publish<ScrubNotice>(ScrubNotice notice)) {
                notices.add(notice);
            } else if (answers && output instanceof Output.Send<ScrubNotice>(_, var request, _)) {
                node.on(SELF, request, now).forEach(this::hear);
            }
        }
    }

    private void hear(Output<ExchangeNotice> answer) {
        if (answer instanceof Output.Send<ExchangeNotice>(_, SyncReply reply, _)) {
            step(new ScrubInput.Answered(
                    declines ? new SyncReply.Declined(reply.correlation(), Refusal.OVERLOADED) : reply));
        }
    }

    private <N extends ScrubNotice> List<N> noticed(Class<N> kind) {
        return notices.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private int rows() {
        return noticed(ScrubNotice.Read.class).stream()
                .mapToInt(ScrubNotice.Read::rows)
                .sum();
    }

    @Test
    void spreadsFullScanOverConfiguredPeriod() {
        scrub = machine(new ScrubSettings(80_000, 1L << 30, 4_096));
        run(45_000);
        assertTrue(rows() > KEYS / 4 && rows() < 3 * KEYS / 4, rows() + " rows in half of the time");
        run(95_000);
        assertTrue(rows() >= KEYS, rows() + " rows");
        assertEquals(List.of(), noticed(ScrubNotice.Found.class));
        assertEquals(3, noticed(ScrubNotice.Finished.class).getFirst().partition());
    }

    @Test
    void respectsReadRateLimit() {
        scrub = machine(new ScrubSettings(1_000, 10_000, 1_024));
        run(10_000);
        long bytes = noticed(ScrubNotice.Read.class).stream()
                .mapToLong(ScrubNotice.Read::bytes)
                .sum();
        assertTrue(bytes > 50_000 && bytes < 130_000, bytes + " bytes in ten seconds");
    }

    @Test
    void findsUnreadableAndMissingRows() {
        scrub = machine(new ScrubSettings(8_000, 1L << 30, 1 << 20));
        node.spoil(key(5));
        node.hide(key(6));
        run(20_000);
        List<Flaw> found = noticed(ScrubNotice.Found.class).stream()
                .map(ScrubNotice.Found::flaw)
                .toList();
        assertTrue(found.contains(new Flaw(Flaw.Kind.OBJECT_UNREADABLE, segmentOf(5), key(5))), found::toString);
        assertTrue(found.contains(new Flaw(Flaw.Kind.INDEX_UNLIKE_TREE, segmentOf(6), null)), found::toString);
    }

    @Test
    void declinedScanDoesNotCountAsRead() {
        scrub = machine(new ScrubSettings(8_000, 1L << 30, 1 << 20));
        declines = true;
        run(20_000);
        assertEquals(List.of(), notices);
    }

    @Test
    void retriesWithoutReply() {
        scrub = machine(new ScrubSettings(8_000, 1L << 30, 1 << 20));
        answers = false;
        run(5_000);
        answers = true;
        run(120_000);
        assertTrue(rows() >= KEYS, rows() + " rows");
    }
}
