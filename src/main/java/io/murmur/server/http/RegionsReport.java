package io.murmur.server.http;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.RegionFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Collects this node's [RegionFacts], for `/regions` and `/regions/facts`. It reads only memory, and sends nothing to
/// other nodes.
final class RegionsReport {

    private static final double MICROS_PER_SECOND = 1e6;

    private final NodeView view;
    private final NodeView.Agreement agreement;
    private final NodeView.Geography geography;
    private final Names names;
    /// The ids of the members, ordered by name.
    private final List<NodeId> nodes;

    private RegionsReport(NodeView view, NodeView.Agreement agreement) {
        this.view = view;
        this.agreement = agreement;
        this.geography = view.geography();
        List<NodeView.Member> members = view.members();
        this.names = new Names(members);
        this.nodes = members.stream()
                .sorted(Comparator.comparing(NodeView.Member::name))
                .map(NodeView.Member::id)
                .filter(Objects::nonNull)
                .toList();
    }

    /// Returns the facts. Also starts the sampling of commands, or keeps it running.
    static RegionFacts of(NodeView view, NodeView.Agreement agreement) {
        return new RegionsReport(view, agreement).facts();
    }

    private RegionFacts facts() {
        String self = view.identity().name();
        Set<NodeId> available = StatusReport.availableNodes(view);
        return new RegionFacts(
                RegionFacts.FORMAT,
                self,
                geography.isUpgraded(),
                nodes.stream()
                        .map(node -> new RegionFacts.Node(
                                names.of(node), geography.zones().getOrDefault(node, ""), available.contains(node)))
                        .toList(),
                links(),
                agreement.namespaces().all().stream().map(this::describe).toList(),
                List.of(self),
                view.activity().medians().stream()
                        .map(median -> new RegionFacts.Median(
                                self, median.namespace(), median.writes(), median.seconds(), median.samples()))
                        .toList());
    }

    private List<RegionFacts.Link> links() {
        LinkTimes times = geography.linkTimes();
        List<RegionFacts.Link> links = new ArrayList<>();
        for (int index = 0; index < nodes.size(); index++) {
            NodeId from = nodes.get(index);
            nodes.subList(index + 1, nodes.size()).stream()
                    .filter(to -> times.isKnown(from, to))
                    .map(to -> new RegionFacts.Link(
                            names.of(from), names.of(to), times.roundTripMicros(from, to) / MICROS_PER_SECOND))
                    .forEach(links::add);
        }
        return links;
    }

    private RegionFacts.Namespace describe(Namespace namespace) {
        Map<List<NodeId>, List<NodeView.Group>> byReplicas = new LinkedHashMap<>();
        for (NodeView.Group group : groupsOf(namespace)) {
            byReplicas.computeIfAbsent(group.voters(), _ -> new ArrayList<>()).add(group);
        }
        boolean isRaft = !namespace.isLeaderless() && !namespace.isPaxos();
        return new RegionFacts.Namespace(
                namespace.name(),
                namespace.protocol().settingName(),
                namespace.commit().settingName(),
                namespace.writeQuorum(),
                namespace.readQuorum(),
                namespace.leaders(),
                namespace.readsStale(),
                namespace.maxStalenessMillis() > 0,
                byReplicas.values().stream()
                        .map(groups -> describe(groups, isRaft))
                        .toList());
    }

    private List<NodeView.Group> groupsOf(Namespace namespace) {
        if (namespace.isLeaderless()) {
            return agreement.partitionMap().replicaSets().stream()
                    .map(PartitionMap.ReplicaSet::nodes)
                    .map(replicas -> new NodeView.Group(
                            namespace.name(), replicas.stream().sorted().toList(), null))
                    .toList();
        }
        return geography.groups().stream()
                .filter(group -> group.namespace().equals(namespace.name()))
                .toList();
    }

    /// Describes groups that have the same voters.
    private RegionFacts.Groups describe(List<NodeView.Group> groups, boolean isRaft) {
        List<NodeId> voters = groups.getFirst().voters();
        Map<String, Integer> leaders = new TreeMap<>();
        for (NodeView.Group group : groups) {
            if (group.leader() != null) {
                leaders.merge(names.of(group.leader()), 1, Integer::sum);
            }
        }
        boolean knowsLeaders = isRaft && voters.contains(view.identity().id());
        return new RegionFacts.Groups(
                voters.stream().map(names::of).toList(), groups.size(), knowsLeaders ? leaders : null);
    }
}
