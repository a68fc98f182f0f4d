package io.murmur.sim;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Usage;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.List;

/// Recounts the rows of all nodes at the end of a run with eviction, and records the result beside their reports.
record SizeProbe(SimCluster cluster, SimLimit limit, List<SimNode> nodes) {

    void run() {
        History history = cluster.history();
        for (SimNode node : nodes) {
            if (node.isAlive()) {
                noteSizes(node);
                long rows = node.disk().keys().stream()
                        .filter(key -> !key.isElementRow()
                                && PurgeRule.isDeleted(node.disk().object(key)))
                        .count();
                long counted =
                        node.lanes().stream().mapToLong(SimLane::tombstones).sum();
                history.note(new Fact.Tombstones(node.id(), counted, rows));
            }
        }
        // A node that was declared lost may still run, and report rows that no longer count.
        if (limit.evictableIn(SimLimit.EVICTING) == Evictable.ALL
                && history.all(Fact.DeclaredLost.class).isEmpty()) {
            long bytes = 0;
            for (int partition = 0; partition < cluster.options().partitions(); partition++) {
                NodeId first = cluster.partitionMap().replicasOf(partition).getFirst();
                bytes += recount(nodes.get(cluster.indexOf(first)), SimLimit.EVICTING, partition)
                        .bytes();
            }
            history.note(new Fact.Total(bytes, limit.bytesMax()));
        }
    }

    private void noteSizes(SimNode node) {
        for (int partition = 0; partition < cluster.options().partitions(); partition++) {
            boolean isComplete = node.isSource() && node.known().isReplica(partition);
            for (String namespace : List.of(SimLimit.EVICTING, SimLimit.KEPT)) {
                cluster.history()
                        .note(new Fact.Size(
                                node.id(),
                                namespace,
                                partition,
                                limit.reportOf(node.id(), namespace, partition),
                                isComplete ? recount(node, namespace, partition) : null));
            }
        }
    }

    private static Usage recount(SimNode node, String namespace, int partition) {
        Usage usage = Usage.NONE;
        for (Key key : node.disk().keys()) {
            StoredObject object = node.disk().object(key);
            if (object.isAlive()
                    && !key.isElementRow()
                    && node.partitionOf(key) == partition
                    && node.namespaces().of(key).name().equals(namespace)) {
                int values =
                        object.siblings().stream().mapToInt(Sibling::length).sum();
                usage = usage.plus(new Usage(1, key.length() + Math.max(values, object.statedBytes())));
            }
        }
        return usage;
    }
}
