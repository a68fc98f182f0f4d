package io.murmur.replication.linked;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.Outbox;
import io.murmur.actor.PeerDirectory;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.linked.RegionHeartbeat;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.message.Relayed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LinkRelayTest {

    private static final NodeId SELF = new NodeId(1);
    private static final ClusterId OLD_WEST = new ClusterId(0, 2);

    private final List<Message> delivered = new ArrayList<>();

    /// Returns the relay of a cluster of one node, which has no greeting of the linked clusters.
    private LinkRelay relayOf(List<LinkedCluster> linked) {
        ClusterState state = ClusterState.of(SELF, TestCluster.map(1, List.of(SELF)))
                .withMembers(Map.of(SELF, new ClusterState.Member(10, 100, true)))
                .withLinked(new LinkedClusters(new ClusterId(0, 1), linked, Set.of(), false));
        var routes = new Outbox.Routes(
                new LocalIdentity(new Peer(SELF, 10, 100), () -> new Now(0, 0)),
                (_, message, _) -> delivered.add(message),
                new PeerDirectory(),
                (_, _) -> {},
                new FrameStatistics());
        return new LinkRelay(() -> state, 1_000, new Outbox(routes, FrameLimits.DEFAULT), _ -> null);
    }

    private static RegionHeartbeat heartbeatOf(ClusterId cluster) {
        var sender = new Introduction("n1", new NodeId(21), 1, 1);
        var progress = new OwnProgress(DataDirectoryStarts.NONE, 10, true);
        return new RegionHeartbeat(cluster, sender, progress, false, List.of(), List.of(), null, false);
    }

    /// The other members may have the greeting, or a later epoch that links the sender.
    @Test
    void relaysHeartbeatsOfClustersOfWhichThisNodeHasNoGreeting() {
        LinkRelay relay = relayOf(List.of(new LinkedCluster(OLD_WEST, null, true, 0, 0, 0, false)));
        List<ClusterId> senders = List.of(OLD_WEST, new ClusterId(0, 3));

        senders.forEach(
                sender -> assertEquals(0, relay.onHeartbeat(heartbeatOf(sender).encode()).length));

        assertEquals(
                senders,
                delivered.stream()
                        .map(message -> Objects.requireNonNull(((Relayed) message).heartbeat())
                                .cluster())
                        .toList());
    }

    @Test
    void clusterWithoutLinksRelaysNothing() {
        assertEquals(0, relayOf(List.of()).onHeartbeat(heartbeatOf(OLD_WEST).encode()).length);
        assertEquals(List.of(), delivered);
    }
}
