package io.murmur.node;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.PlainPortTold;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.consensus.group.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.node.transport.PlainPorts;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.ShardStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Collects what clients are told about members, replicas and leaders. Thread-safe.
final class NodeTopology implements TopologyView {

    private final ClusterTracker tracker;
    private final CurrentCluster cluster;
    private final RaftGroups raft;
    private final PlainPorts ports;

    NodeTopology(ClusterTracker tracker, CurrentCluster cluster, RaftGroups raft, NodeReport report) {
        this.tracker = tracker;
        this.cluster = cluster;
        this.raft = raft;
        this.ports = new PlainPorts(tracker::members, () -> new PlainPortTold(report.singlePort()));
    }

    PlainPorts ports() {
        return ports;
    }

    @Override
    public Topology topology() {
        // The tracker is the last to follow an epoch. So nothing that is read after it is older than its epoch.
        FormedCluster formed = tracker.formed();
        SlotOrder order = cluster.order();
        GroupPlan plan = raft.plan();
        return new Topology(
                formed.cluster().toString(),
                formed.partitionMap().epoch(),
                Stream.of(Feature.values()).filter(order.features()::has).toList(),
                tracker.current().nodes().stream()
                        .map(node -> memberOf(node, formed))
                        .toList(),
                order.contacts(),
                IntStream.range(0, plan.namespaces().size())
                        .mapToObj(place -> groupsAt(place, plan))
                        .toList());
    }

    private Topology.Member memberOf(ClusterNode node, FormedCluster formed) {
        FormedCluster.Member member = formed.member(node.id());
        return new Topology.Member(node, toldBy(node).port(), member == null ? "" : member.zone());
    }

    private PlainPortTold toldBy(ClusterNode node) {
        return node.self() ? ports.own() : ports.of(node.id());
    }

    private Topology.Groups groupsAt(int place, GroupPlan plan) {
        Namespace namespace = plan.namespaces().get(place);
        List<GroupId> groups = namespace.kind() instanceof NamespaceKind.Raft ? plan.groupsAt(place) : List.of();
        return new Topology.Groups(
                namespace,
                groups.stream().map(group -> candidatesOf(group, plan)).toList());
    }

    private List<NodeId> candidatesOf(GroupId group, GroupPlan plan) {
        ShardStatistics statistics = raft.statistics();
        NodeId leader = statistics == null ? null : statistics.leaders().get(group);
        List<NodeId> voters = Objects.requireNonNull(plan.replicas().get(group)).voters();
        return Stream.concat(Stream.ofNullable(leader), voters.stream()).toList();
    }
}
