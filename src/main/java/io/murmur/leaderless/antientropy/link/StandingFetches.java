package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The last requests of one linked cluster, which this node answers again when their partitions change. Mutable.
///
/// For each partition, it keeps the clock that the requester is assumed to have by now. A wrong assumption costs
/// only bytes or a round trip, because the requester checks it (`Offer`).
final class StandingFetches {

    private record Standing(NodeId requester, PartitionClock clock, int bytesMax) {}

    private final Map<Integer, Standing> byPartition = new TreeMap<>();

    /// Records a page that this node sends. The request stands in the partitions that the page completes. In the
    /// others, the requester asks again by itself.
    void onServed(NodeId requester, SyncRequest.SendMissing request, SyncReply.MissingSent page) {
        Map<Integer, PartitionClock> known = new TreeMap<>();
        for (ReplicaClock clock : request.known()) {
            known.put(clock.partition(), clock.clock());
            byPartition.remove(clock.partition());
        }
        for (SyncReply.Looked looked : page.replicas()) {
            if (looked.complete()) {
                PartitionClock clock =
                        Objects.requireNonNull(known.get(looked.partition())).copy();
                clock.addAll(looked.dots());
                byPartition.put(looked.partition(), new Standing(requester, clock, request.bytesMax()));
            }
        }
    }

    /// Records a page from any linked cluster. Each cluster sends its own writes to all others, so this node must
    /// not pass them on, or send them back.
    void onArrived(SyncReply.MissingSent page) {
        for (SyncReply.Looked looked : page.replicas()) {
            Standing standing = byPartition.get(looked.partition());
            if (standing != null) {
                standing.clock().addAll(looked.dots());
            }
        }
    }

    /// Returns the request with which `peer` would respond to an announcement, for those of its partitions that have
    /// a standing fetch. Returns null if none has.
    SyncRequest.@Nullable SendMissing requestFor(
            NodeId peer, SyncMessage.Unpushed announced, int bytesMax, ClusterState cluster) {
        List<ReplicaClock> known = new ArrayList<>();
        int bytes = 0;
        for (int partition : announced.partitions()) {
            Standing standing = byPartition.get(partition);
            if (standing != null && standing.requester().equals(peer)) {
                known.add(new ReplicaClock(
                        partition,
                        cluster.epochOf(partition),
                        0,
                        0,
                        standing.clock().copy()));
                bytes = Math.max(bytes, standing.bytesMax());
            }
        }
        return known.isEmpty()
                ? null
                : new SyncRequest.SendMissing(announced.correlation(), known, Math.min(bytes, bytesMax));
    }

    /// Ends the standing fetch of a partition that the requester could not fetch. Its next request shows what it has.
    void forget(int partition) {
        byPartition.remove(partition);
    }

    /// Forgets the requests of unreachable nodes, which will fetch everything again when they return.
    void retainReachable(ClusterState cluster) {
        byPartition.values().removeIf(standing -> !cluster.isReachable(standing.requester()));
    }
}
