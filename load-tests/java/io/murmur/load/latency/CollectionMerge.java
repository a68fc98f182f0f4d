package io.murmur.load.latency;

import io.murmur.load.drill.NumberedCollection;
import io.murmur.load.drill.NumberedCollection.DataType;
import io.murmur.load.latency.CollectionCluster.Growth;
import io.murmur.load.latency.CollectionCluster.Reading;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// Changes one `passive` set on both sides of a network partition, and checks it on every node after the heal.
///
/// The set starts with as many members as each side changes. Each side removes a different two fifths of them, and then
/// adds new members. The merged set is larger than that of either side, so its size shows when a node has converged.
final class CollectionMerge {

    private static final int WAIT_MILLIS_LIMIT = 1_000;
    private static final int IDLE_SECONDS = 3;

    private final CollectionCluster cluster;
    private final int changes;
    private final NumberedCollection set = new NumberedCollection(DataType.SET, CollectionCluster.TAG + "merged");
    private final BitSet expected = new BitSet();
    private long changedBytes;

    CollectionMerge(CollectionCluster cluster, int changes) {
        this.cluster = cluster;
        this.changes = changes;
    }

    void run() throws IOException, InterruptedException {
        cluster.fill(set, changes);
        expected.set(0, changes);
        cluster.awaitSize(set, changes);
        cluster.admin().awaitAgreement(0);
        Samples samples = new Samples();
        Windows divided = new Windows();
        Windows healed = new Windows();
        cluster.besideOtherKeys(samples, () -> {
            Growth usual = cluster.watch(IDLE_SECONDS);
            divided.started();
            cluster.isolate(List.of(cluster.isolated()), () -> {});
            change(cluster.isolated());
            change(cluster.writer());
            divided.ended();
            healed.started();
            merge(usual);
            healed.ended();
        });
        cluster.judgeWaits("during the partition", samples.in(divided.all()), WAIT_MILLIS_LIMIT);
        cluster.judgeWaits("after the heal", samples.in(healed.all()), WAIT_MILLIS_LIMIT);
        // Otherwise another replica could answer a slow read, and hide what a node lacks.
        cluster.isolate(CollectionCluster.NODES, () -> {});
        for (int node : CollectionCluster.NODES) {
            check(node);
        }
        cluster.heal();
        cluster.say("%s", cluster.admin().awaitAgreement(0));
    }

    private void change(int node) throws IOException {
        int removals = changes / 5 * 2;
        int oldest = expected.nextSetBit(0);
        int next = expected.length();
        cluster.change(node, oldest, oldest + removals, NumberedCollection.BATCH, set::remove);
        cluster.change(node, next, next + changes - removals, NumberedCollection.BATCH, set::add);
        noteChanged(oldest, oldest + removals);
        noteChanged(next, next + changes - removals);
    }

    private void noteChanged(int from, int until) {
        expected.flip(from, until);
        changedBytes += IntStream.range(from, until)
                .mapToLong(number -> NumberedCollection.name(number).length())
                .sum();
    }

    private void merge(Growth usual) throws IOException {
        Reading before = cluster.read();
        cluster.heal();
        try {
            cluster.awaitSize(set, expected.cardinality());
            cluster.say(
                    "converged %.1f s after the heal",
                    Window.since(before.nanos()).seconds());
        } catch (IOException timeout) {
            // The scans that follow tell which members are wrong.
            cluster.require(false, timeout.toString());
        }
        Pause.millis(IDLE_SECONDS * 1_000L);
        Growth growth = cluster.since(before);
        double sent = growth.sentBeyond(usual);
        cluster.say("each side changed %,d members, whose names have %,d bytes in all", changes, changedBytes);
        cluster.say(
                "sent %,.0f bytes after the heal, or %,.0f per change; %,.0f with the usual traffic of the other keys",
                sent,
                sent / 2 / changes,
                growth.perSecond(CollectionCluster.SENT) * growth.window().seconds());
    }

    private void check(int node) throws IOException {
        try (Caller caller = cluster.connect(node)) {
            BitSet wrong = set.read(caller);
            wrong.xor(expected);
            long lost = wrong.stream().filter(expected::get).count();
            cluster.say("node %d: %,d members lost, %,d returned", node, lost, wrong.cardinality() - lost);
            cluster.require(wrong.isEmpty(), "node " + node + " has wrong members");
        }
    }
}
