package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.pull.Announcements;
import io.murmur.leaderless.antientropy.pull.Backlog;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Brings this node's writes to one linked cluster. It announces each partition to the node that it takes for that
/// cluster's gateway. If that node has a standing fetch, the announcement carries the first page. Mutable, owned by
/// one [LinkMachine].
final class Outbound {

    /// The maximum number of partitions in one announcement. A long backlog is thus split into concurrent pulls.
    static final int PARTITIONS_MAX = 32;

    /// The maximum number of pending announcements to one node. A higher limit delivers writes sooner, but costs
    /// more bytes.
    private static final int PENDING_MAX = 6;

    /// On a slow link, resends only wait behind the data, so they become rarer.
    private static final int BACKOFF_FACTOR_MAX = 8;

    private final Correlations ids;
    private final Announcements.Limits limits;
    private final int pageBytes;
    private final Map<NodeId, Announcements> byGateway = new TreeMap<>();
    /// The writes of the partitions that have no reachable gateway.
    private final Backlog stranded = new Backlog();
    /// The partitions that were stranded or taken over, and have not been confirmed since.
    private final BitSet catchingUp = new BitSet();

    private final StandingFetches standing = new StandingFetches();
    private LinkedCluster linked;

    Outbound(LinkedCluster linked, Correlations ids, LinkSettings settings) {
        this.linked = linked;
        this.ids = ids;
        this.pageBytes = settings.pulls().pageBytes();
        long resendMillis = settings.resendMillis();
        this.limits = new Announcements.Limits(
                PARTITIONS_MAX,
                PENDING_MAX,
                new RetryPolicy(resendMillis, BACKOFF_FACTOR_MAX * resendMillis, Integer.MAX_VALUE));
    }

    /// Gives the writes to the current gateways, and drops those of partitions that have left this node.
    void follow(LinkedCluster latest, ClusterState cluster) {
        linked = latest;
        standing.retainReachable(cluster);
        Backlog loose = stranded.take(_ -> true, Integer.MAX_VALUE);
        byGateway.forEach((node, announcements) -> announcements
                .takeBack(partition -> !cluster.isReplica(partition) || !node.equals(gatewayOf(partition)))
                .forEach(loose::add));
        byGateway.keySet().removeIf(node -> !linked.knows(node));
        loose.forEach((partition, sinceNanos) -> {
            if (cluster.isReplica(partition)) {
                add(partition, sinceNanos);
            } else {
                catchingUp.clear(partition);
            }
        });
    }

    private @Nullable NodeId gatewayOf(int partition) {
        return linked.downSinceMillis() == LinkedCluster.UP ? linked.gatewayOf(partition) : null;
    }

    void add(int partition, long sinceNanos) {
        NodeId gateway = gatewayOf(partition);
        if (gateway == null) {
            stranded.add(partition, sinceNanos);
            catchingUp.set(partition);
        } else {
            byGateway
                    .computeIfAbsent(gateway, _ -> new Announcements(gateway, ids, limits))
                    .add(partition, sinceNanos);
        }
    }

    /// Announces a partition whose gateway this node has become.
    void takeOver(int partition, Now now) {
        long ageMillis = Math.max(0, now.wallMillis() - linked.behindSinceMillis());
        add(partition, now.nanosAfterMillis(-ageMillis));
        catchingUp.set(partition);
    }

    /// Sends the announcements that are due. One that has a standing fetch first asks this node for its page.
    void send(ClusterState cluster, Now now, Outputs<?> out) {
        Outputs<LinkNotice> offering = (to, message, timeoutMillis) -> {
            SyncRequest.SendMissing request = message instanceof SyncMessage.Unpushed announced
                            && Feature.STANDING_FETCHES.isAvailableAt(linked.level())
                    ? standing.requestFor(to, announced, pageBytes, cluster)
                    : null;
            if (request == null) {
                out.send(to, message, timeoutMillis);
            } else {
                out.send(cluster.self(), new SyncRequest.SendDeltas(request));
            }
        };
        byGateway.values().forEach(announcements -> announcements.send(now, offering));
    }

    /// Sends the announcement for which this node has read a page, if it is one of this link.
    void onRead(SyncRequest.SendMissing request, SyncReply.DeltasSent deltas, Outputs<?> out) {
        byGateway.forEach((gateway, announcements) -> {
            List<Integer> partitions = announcements.partitionsOf(request.correlation());
            if (partitions.isEmpty()) {
                return;
            }
            // A larger page is relayed in pieces. A resend could overtake it, and the gateway would fetch it again.
            if (deltas.page().objectBytes() > pageBytes) {
                out.send(gateway, new SyncMessage.Unpushed(request.correlation(), partitions));
            } else {
                standing.onServed(gateway, request, deltas.page());
                out.send(gateway, new SyncMessage.Offered(partitions, request.known(), deltas));
            }
        });
    }

    StandingFetches standing() {
        return standing;
    }

    void tick(Now now, Outputs<?> out) {
        byGateway.values().forEach(announcements -> announcements.tick(now, out));
    }

    void onEnded(NodeId from, SyncMessage.PullEnded ended, Now now) {
        Announcements announcements = byGateway.get(from);
        if (announcements != null) {
            ended.failed().forEach(standing::forget);
            announcements
                    .onEnded(ended.correlation(), ended.failed(), now)
                    .forEach((partition, _) -> catchingUp.clear(partition));
        }
    }

    boolean isCatchingUp() {
        return !catchingUp.isEmpty();
    }

    /// Returns the age of the oldest write that the linked cluster may lack, or 0 if it has all.
    long behindNanos(Now now) {
        return byGateway.values().stream()
                .mapToLong(announcements -> announcements.behindNanos(now))
                .reduce(stranded.ageNanos(now), Math::max);
    }
}
