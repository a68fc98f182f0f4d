package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds out when a new region has copied the data of a linked cluster. Mutable, owned by one [LinkMachine].
///
/// For each partition, it reads the clock of a linked gateway, which is the *target*. It then polls the local
/// replicas. The partition is copied when the clocks of a majority of them, and of all reachable ones, cover the
/// target.
final class FirstCopy {

    /// The number of polls after which the targets are read again, because they may cover events that were since
    /// lost.
    private static final int POLLS_PER_TARGET = 60;

    private final Correlations correlations;
    private final long pollMillis;
    private final NavigableSet<Integer> remaining = new TreeSet<>();
    private final Map<Integer, PartitionClock> targets = new TreeMap<>();
    private final Map<Integer, Set<NodeId>> covering = new TreeMap<>();

    /// The id of all requests until the targets are read again. A late reply does no harm, although it shows an
    /// older clock. An older clock of a gateway is still a valid target, and one of a local replica only covers
    /// less.
    private long correlation;

    private long nextPollNanos;
    private int polls;

    FirstCopy(Correlations correlations, long pollMillis, ClusterState cluster) {
        this.correlations = correlations;
        this.pollMillis = pollMillis;
        IntStream.range(0, cluster.partitionMap().partitions().count()).forEach(remaining::add);
    }

    void tick(ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        if (polls > 0 && !now.hasReached(nextPollNanos)) {
            return;
        }
        nextPollNanos = now.nanosAfterMillis(pollMillis);
        if (polls++ % POLLS_PER_TARGET == 0) {
            correlation = correlations.next();
            targets.clear();
        }
        remaining.removeIf(partition -> isCopied(partition, cluster));
        Map<NodeId, List<Integer>> asked = new TreeMap<>();
        for (int partition : remaining) {
            nodesToAsk(partition, cluster)
                    .forEach(node ->
                            asked.computeIfAbsent(node, _ -> new ArrayList<>()).add(partition));
        }
        asked.forEach((node, partitions) -> out.send(node, new SyncRequest.ShowClocks(correlation, partitions)));
        if (remaining.isEmpty()) {
            out.publish(new LinkNotice.Copied());
        }
    }

    private List<NodeId> nodesToAsk(int partition, ClusterState cluster) {
        return targets.containsKey(partition)
                ? cluster.replicasOf(partition).nodes()
                : cluster.linked().all().stream()
                        .filter(cluster.linked()::isSource)
                        .flatMap(link -> Stream.ofNullable(link.gatewayOf(partition)))
                        .limit(1)
                        .toList();
    }

    private boolean isCopied(int partition, ClusterState cluster) {
        List<NodeId> replicas = cluster.replicasOf(partition).nodes();
        Set<NodeId> covered = covering.getOrDefault(partition, Collections.emptySet());
        return replicas.stream().filter(covered::contains).count() >= Quorums.majorityOf(replicas.size())
                && replicas.stream().filter(cluster::isReachable).allMatch(covered::contains);
    }

    void onReply(NodeId from, SyncReply reply, ClusterState cluster) {
        if (reply.correlation() != correlation || !(reply instanceof SyncReply.ClocksShown(_, var clocks))) {
            return;
        }
        for (ReplicaClock shown : clocks) {
            PartitionClock target = targets.get(shown.partition());
            if (cluster.linked().clusterOf(from) != null) {
                targets.putIfAbsent(shown.partition(), shown.clock());
            } else if (target != null && shown.clock().coversAll(target)) {
                covering.computeIfAbsent(shown.partition(), _ -> new TreeSet<>())
                        .add(from);
            }
        }
    }
}
