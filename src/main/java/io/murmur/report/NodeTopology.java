package io.murmur.report;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.PlainPortAnnouncement;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.membership.peers.PlainPorts;
import io.murmur.membership.view.ClientView;
import io.murmur.membership.view.KnownCluster;
import io.murmur.membership.view.SlotOrder;
import io.murmur.replication.ConsensusGroups;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.hosting.ShardStatistics;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the topology that this node shows to clients: members, replicas and leaders. `KV.TOPOLOGY` and `SENTINEL`
/// use it. Thread-safe.
public final class NodeTopology implements TopologyView {

    private final KnownCluster known;
    private final ClientView clients;
    private final ConsensusGroups consensus;
    private final NodeReport report;
    private final PlainPorts plainPorts;

    /// @param sentinelPort the sentinel port of this node, or 0 if it has none
    public NodeTopology(
            KnownCluster known, ClientView clients, ConsensusGroups consensus, NodeReport report, int sentinelPort) {
        this.known = known;
        this.clients = clients;
        this.consensus = consensus;
        this.report = report;
        this.plainPorts = new PlainPorts(
                known::members,
                report::singlePort,
                () -> known.features().has(Feature.SENTINEL_PORTS) ? sentinelPort : 0,
                this::isServing);
    }

    public PlainPorts plainPorts() {
        return plainPorts;
    }

    @Override
    public Topology topology() {
        // The epoch is read first, so that the slot order and the plan are not older than it.
        FormedCluster formed = known.formed();
        SlotOrder order = known.order();
        GroupPlan plan = consensus.plan();
        return new Topology(
                formed.cluster().toString(),
                formed.partitionMap().epoch(),
                Stream.of(Feature.values()).filter(order.features()::has).toList(),
                clients.current().nodes().stream()
                        .map(node -> memberOf(node, formed))
                        .toList(),
                order.contacts(),
                IntStream.range(0, plan.namespaces().size())
                        .mapToObj(namespaceIndex -> groupsAt(namespaceIndex, plan))
                        .toList(),
                known.linkTimes());
    }

    @Override
    public List<Topology.Member> membersByPreference() {
        FormedCluster formed = known.formed();
        GroupPlan plan = consensus.plan();
        GroupId group = defaultGroupOf(plan);
        List<NodeId> candidates = group == null ? List.of() : leaderCandidatesOf(group, plan);
        // The candidates for leader of the default namespace come first, in their order. All other nodes follow.
        return clients.current().nodes().stream()
                .sorted(Comparator.comparingInt(
                        node -> candidates.contains(node.id()) ? candidates.indexOf(node.id()) : candidates.size()))
                .map(node -> memberOf(node, formed))
                .toList();
    }

    @Override
    public int sentinelPortOf(NodeId node) {
        return plainPorts.sentinelPortOf(node);
    }

    /// Returns the group that holds all keys of the default namespace, or null if there is no such group.
    private static @Nullable GroupId defaultGroupOf(GroupPlan plan) {
        // The first namespace is the default one. `together` means that it has a single Raft group.
        return plan.namespaces().getFirst().together() ? plan.groupsAt(0).getFirst() : null;
    }

    /// Returns whether this node reaches too few other nodes to serve the default namespace.
    ///
    /// If the keys are spread over partitions, a majority of the members is enough even if some partitions lack
    /// replicas, because no other node could do better. A minority is enough if the namespace has small or sloppy
    /// quorums.
    @Override
    public boolean isCutOff() {
        ClusterState state = known.get();
        GroupPlan plan = consensus.plan();
        GroupId group = defaultGroupOf(plan);
        if (group != null) {
            return !Objects.requireNonNull(plan.replicas().get(group)).isMajority(state::isReachable);
        }
        Namespace namespace = plan.namespaces().getFirst();
        List<NodeId> nodes = known.formed().nodes();
        int reachableCount = state.countReachable(nodes);
        return reachableCount < Quorums.majorityOf(nodes.size())
                && !(namespace.sloppy() && reachableCount >= namespace.writeQuorum())
                && report.partitionsWithoutWriteQuorum() > 0;
    }

    private boolean isServing() {
        return report.readiness().isReady() && known.mayServe() && !isCutOff();
    }

    @Override
    public boolean hasSentinelClients() {
        return plainPorts.hasSentinelClients();
    }

    @Override
    public void recordSentinelClient() {
        plainPorts.noteSentinelClient();
    }

    private Topology.Member memberOf(ClusterNode node, FormedCluster formed) {
        FormedCluster.Member member = formed.member(node.id());
        PlainPortAnnouncement plainPort =
                node.self() ? plainPorts.ownAnnouncement() : plainPorts.announcementOf(node.id());
        return new Topology.Member(node, plainPort.port(), member == null ? "" : member.zone(), plainPort.isServing());
    }

    private Topology.Groups groupsAt(int namespaceIndex, GroupPlan plan) {
        Namespace namespace = plan.namespaces().get(namespaceIndex);
        List<GroupId> groups = plan.groupsAt(namespaceIndex);
        return new Topology.Groups(
                namespace,
                groups.stream().map(group -> leaderCandidatesOf(group, plan)).toList());
    }

    /// Returns the nodes at which a client should look for the leader of a group: the known leader, if any, and
    /// then all voters. The leader may therefore appear twice.
    private List<NodeId> leaderCandidatesOf(GroupId group, GroupPlan plan) {
        ShardStatistics statistics = consensus.statistics();
        NodeId leader = statistics == null ? null : statistics.leaders().get(group);
        List<NodeId> voters = Objects.requireNonNull(plan.replicas().get(group)).voters();
        return Stream.concat(Stream.ofNullable(leader), voters.stream()).toList();
    }

    @Override
    public boolean isInDoubt() {
        return known.hasOpenSuspicion();
    }
}
