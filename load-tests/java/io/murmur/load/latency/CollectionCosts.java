package io.murmur.load.latency;

import io.murmur.load.drill.NumberedCollection;
import io.murmur.load.drill.NumberedCollection.DataType;
import io.murmur.load.latency.CollectionCluster.Growth;
import io.murmur.load.latency.CollectionCluster.Reading;
import io.murmur.load.target.Pause;
import io.murmur.load.target.ProcessCpu;
import io.murmur.load.target.Quiet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Measures the cost of adding and of repairing one element, in small and in large collections. Then deletes the large
/// collections beside the clients of other keys.
final class CollectionCosts {

    static final int SMALL = 1_000;

    private static final int COMMITTED_BYTES_LIMIT = 8 << 10;
    private static final int SENT_BYTES_LIMIT = 4 << 10;
    private static final int CPU_RATIO_LIMIT = 3;
    private static final int WAIT_MILLIS_LIMIT = 100;

    private static final int WRITES_PER_TURN = 400;
    private static final int SPACED_WRITES = 20;

    /// Bytes are measured with this pause after each write, so that writes do not share a commit or a pull.
    private static final int SPACING_MILLIS = 100;

    private static final int IDLE_SECONDS = 3;
    private static final int REPAIR_SECONDS = 6;
    private static final int SETTLE_SECONDS_MAX = 60;

    private final CollectionCluster cluster;
    private final int elements;
    private final Map<NumberedCollection, Integer> sizes = new HashMap<>();

    CollectionCosts(CollectionCluster cluster, int elements) {
        this.cluster = cluster;
        this.elements = elements;
    }

    void run(List<DataType> types, int warmUpSeconds, int rounds, int watchSeconds)
            throws IOException, InterruptedException {
        List<NumberedCollection> large = new ArrayList<>();
        for (DataType type : types) {
            long startNanos = System.nanoTime();
            large.add(create(type, elements));
            cluster.say(
                    "%s loaded in %.1f s",
                    title(large.getLast()), Window.since(startNanos).seconds());
        }
        long warmUpNanos = System.nanoTime();
        for (int turn = 0; Window.since(warmUpNanos).seconds() < warmUpSeconds; turn++) {
            NumberedCollection next = large.get(turn % large.size());
            add(turn % 2 == 0 ? next : create(next.type(), SMALL), WRITES_PER_TURN);
        }
        List<NumberedCollection> all = new ArrayList<>();
        for (NumberedCollection collection : large) {
            compareCpu(collection, rounds);
            all.addAll(List.of(create(collection.type(), SMALL), collection));
        }
        Quiet.await(cluster.pids(), SETTLE_SECONDS_MAX);
        Growth idle = cluster.watch(REPAIR_SECONDS);
        cluster.say("idle nodes send %,.0f bytes a second", idle.perSecond(CollectionCluster.SENT));
        for (NumberedCollection collection : all) {
            measureBytes(collection, idle);
        }
        double reconnecting =
                medianHeal("no missed write", () -> {}, idle, rounds).sentBeyond(idle);
        for (NumberedCollection collection : all.subList(0, 2)) {
            measureRepair(collection, idle, reconnecting, rounds);
        }
        measureDelete(large, watchSeconds);
    }

    private NumberedCollection create(DataType type, int size) throws IOException {
        var collection = new NumberedCollection(type, CollectionCluster.TAG + "collection-" + sizes.size());
        cluster.fill(collection, size);
        cluster.awaitSize(collection, size);
        sizes.put(collection, size);
        return collection;
    }

    private String title(NumberedCollection collection) {
        return String.format(Locale.ROOT, "%s of %,d", collection.type(), sizes.get(collection));
    }

    /// Adds new elements, one at a time.
    private void add(NumberedCollection collection, int count) throws IOException {
        int size = sizes.merge(collection, count, Integer::sum);
        cluster.change(cluster.writer(), size - count, size, 1, collection::add);
    }

    /// Each round takes a new small collection, because the writes enlarge it. The order of the sizes alternates.
    private void compareCpu(NumberedCollection large, int rounds) throws IOException {
        double[] micros = new double[2];
        for (int round = 0; round < rounds; round++) {
            List<NumberedCollection> pair = List.of(create(large.type(), SMALL), large);
            Quiet.await(cluster.pids(), IDLE_SECONDS);
            for (int side : List.of(round % 2, 1 - round % 2)) {
                long before = cpuMicros();
                add(pair.get(side), WRITES_PER_TURN);
                micros[side] += (double) (cpuMicros() - before) / WRITES_PER_TURN / rounds;
            }
        }
        cluster.say(
                "%s, CPU microseconds per write: %,.0f, and %,.0f at %,d", title(large), micros[1], micros[0], SMALL);
        cluster.judge(title(large) + ", CPU ratio", micros[1] / micros[0], CPU_RATIO_LIMIT);
    }

    private long cpuMicros() throws IOException {
        return ProcessCpu.ofProcesses(cluster.pids()) - CompilerCpu.micros(cluster.pids());
    }

    private void measureBytes(NumberedCollection collection, Growth idle) throws IOException {
        String title = title(collection);
        Reading before = cluster.read();
        for (int write = 0; write < SPACED_WRITES; write++) {
            add(collection, 1);
            Pause.millis(SPACING_MILLIS);
        }
        Growth growth = cluster.since(before);
        double committed = CollectionCluster.NODES.stream()
                .mapToDouble(node -> (double) growth.at(node, CollectionCluster.COMMITTED))
                .max()
                .orElseThrow();
        cluster.judge(
                title + ", bytes committed per write by the busiest replica",
                committed / SPACED_WRITES,
                COMMITTED_BYTES_LIMIT);
        cluster.judge(title + ", bytes sent per write", growth.sentBeyond(idle) / SPACED_WRITES, SENT_BYTES_LIMIT);
    }

    /// @param reconnecting the bytes that the nodes send after a partition in which nothing was written
    private void measureRepair(NumberedCollection collection, Growth idle, double reconnecting, int rounds)
            throws IOException, InterruptedException {
        String title = title(collection);
        Growth growth = medianHeal(title, () -> add(collection, 1), idle, rounds);
        long fetched = growth.at(cluster.isolated(), "murmur_exchange_fetched_bytes_total");
        cluster.say("%s, repair fetched objects of %,d bytes", title, fetched);
        if (fetched == 0) {
            long committed = growth.at(cluster.isolated(), CollectionCluster.COMMITTED);
            cluster.notShown(title + ", repair: the node fetched nothing, and committed " + committed + " bytes");
            return;
        }
        cluster.judge(
                title + ", further bytes sent to repair one element",
                Math.max((double) fetched, growth.sentBeyond(idle) - reconnecting),
                SENT_BYTES_LIMIT);
    }

    /// Returns the median of several heals. They differ, because the nodes may compare their data once or twice.
    private Growth medianHeal(String title, SmallClients.Work missed, Growth idle, int rounds)
            throws IOException, InterruptedException {
        List<Growth> heals = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            heals.add(afterPartition(missed));
        }
        heals.sort(Comparator.comparingDouble(heal -> heal.sentBeyond(idle)));
        cluster.say(
                "%s, bytes sent after each heal: %s",
                title,
                heals.stream().map(heal -> Math.round(heal.sentBeyond(idle))).toList());
        return heals.get(rounds / 2);
    }

    /// Reads no key, because a read could repair it.
    private Growth afterPartition(SmallClients.Work missed) throws IOException, InterruptedException {
        cluster.isolate(List.of(cluster.isolated()), () -> {
            // A write that is sent before the nodes notice the partition would wait in a queue, and arrive after the
            // heal.
            Pause.millis(IDLE_SECONDS * 1_000L);
            missed.run();
        });
        Reading before = cluster.read();
        cluster.heal();
        Pause.millis(REPAIR_SECONDS * 1_000L);
        return cluster.since(before);
    }

    private void measureDelete(List<NumberedCollection> large, int watchSeconds)
            throws IOException, InterruptedException {
        Samples samples = new Samples();
        Windows deleting = new Windows();
        cluster.besideOtherKeys(samples, () -> {
            // The first writes of strings are slow, because their code is not compiled yet.
            Pause.millis(IDLE_SECONDS * 1_000L);
            Growth usual = cluster.watch(IDLE_SECONDS);
            cluster.say(
                    "longest wait of other keys before DEL, ms: %.1f",
                    samples.in(List.of(usual.window())).maxMillis());
            // The first DEL of a process loads classes, whatever the size. It is judged separately.
            long firstNanos = System.nanoTime();
            delete(sizes.keySet().stream()
                    .filter(collection -> !large.contains(collection))
                    .toList());
            Pause.millis(REPAIR_SECONDS * 1_000L);
            cluster.judgeWaits(
                    "beside the first DEL, of the small collections",
                    samples.in(List.of(Window.since(firstNanos))),
                    WAIT_MILLIS_LIMIT);
            deleting.started();
            delete(large);
            Pause.millis(watchSeconds * 1_000L);
            watchWhileBusy(usual);
            deleting.ended();
        });
        cluster.judgeWaits(
                "in the " + Math.round(deleting.seconds()) + " s from DEL of the large collections",
                samples.in(deleting.all()),
                WAIT_MILLIS_LIMIT);
    }

    private void delete(List<NumberedCollection> collections) throws IOException {
        for (NumberedCollection collection : collections) {
            String reply = cluster.admin().ask(0, "DEL", collection.key());
            cluster.require(reply.equals("1"), "DEL returned " + reply);
            cluster.awaitSize(collection, 0);
        }
    }

    /// Extends the watch while the nodes commit much more than the other keys explain.
    private void watchWhileBusy(Growth usual) throws IOException {
        for (int seconds = 0; seconds < SETTLE_SECONDS_MAX; seconds += IDLE_SECONDS) {
            double rate = cluster.watch(IDLE_SECONDS).perSecond(CollectionCluster.COMMITTED);
            if (rate < 2 * usual.perSecond(CollectionCluster.COMMITTED)) {
                return;
            }
        }
        cluster.say("the nodes may still be removing rows at the end of the watch");
    }
}
