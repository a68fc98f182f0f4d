package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaRequest;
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
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fills a partition from a node whose clients change keys between any two pages.
class FillUnderLoadTest {
    private static final NodeId SOURCE = new NodeId(1);
    private static final NodeId TARGET = new NodeId(2);
    private static final ActorId WRITER = new ActorId(new NodeId(3), 1);
    private static final Partitions PARTITIONS = new Partitions(1);
    private static final int KEYS = 2_000;

    /// A page has room for 16 keys while there are clients.
    private static final ExchangeSettings SETTINGS = new ExchangeSettings(
            1_000, 0, 500, 4, 4096, 4 << 20, new ByteRate.Fixed(1L << 30), 60_000, 64, 256, Safeguards.ALL);

    private final ModelNode source = new ModelNode(SOURCE, TARGET, PARTITIONS, SETTINGS);
    private final ModelNode target = new ModelNode(TARGET, SOURCE, PARTITIONS, SETTINGS);
    private final RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
    private long counter;
    private long counterAtLastPage;
    private int largestPageBytes;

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
    void finishesWithEveryWrite(int writesPerPage) {
        write(KEYS);
        Fill fill = newFill();
        fill.begin(new Now(0, 0), out);
        for (long millis = 0; !fill.isDone(); millis += 10) {
            assertTrue(millis < 30_000, fill::describe);
            var now = new Now(millis * 1_000_000, millis);
            deliver(fill, writesPerPage, now);
            fill.tick(now, out);
        }

        assertNull(fill.failure());
        for (long event = 1; event <= counterAtLastPage; event++) {
            assertTrue(target.hasApplied(new Dot(WRITER, event), keyOf(event)));
            assertTrue(target.rowOf(keyOf(event)).context().covers(new Dot(WRITER, event)));
        }
        assertEquals(writesPerPage > 1, largestPageBytes > SETTINGS.pageBytes(), "pages grow only if they must");
    }

    private static Fill newFill() {
        var budget = new Budget(SETTINGS.rate());
        IntStream.range(0, 100).forEach(_ -> budget.tick(1));
        var requests = new RequestSender(500, 4, new DialogueTable(1).open());
        var map = Planner.firstMap(List.of(SOURCE, TARGET), PARTITIONS, 2);
        return new Fill(
                ExchangePhase.Context.forSinglePhase(TARGET, SOURCE, SETTINGS, requests, budget),
                new Fill.Task(0, map.epoch(), new PartitionClock(), false, true),
                TestCluster.of(TARGET, map, _ -> true));
    }

    private void deliver(Fill fill, int writesPerPage, Now now) {
        for (Output<ExchangeNotice> output : out.drain()) {
            if (!(output instanceof Output.Send<ExchangeNotice>(var to, var request, _))) {
                continue;
            }
            if (request instanceof ReplicaRequest.Change change) {
                target.repliesTo(change, now).forEach(reply -> fill.onStored(reply, now, out));
                continue;
            } else if (request instanceof SyncRequest.SendMissing missing) {
                write(writesPerPage);
                counterAtLastPage = counter;
                largestPageBytes = Math.max(largestPageBytes, missing.bytesMax());
            }
            for (Output<ExchangeNotice> answer : (to.equals(SOURCE) ? source : target).on(TARGET, request, now)) {
                if (answer instanceof Output.Send<ExchangeNotice>(_, SyncReply reply, _)) {
                    fill.onReply(to, reply, now, out);
                }
            }
        }
    }
}
