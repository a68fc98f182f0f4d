package io.murmur.server.http;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.Health;
import io.murmur.server.http.status.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Builds the [NodeStatus] document for `/status`.
final class StatusReport {

    private static final double MILLIS_PER_SECOND = 1000;

    private final NodeView view;
    private final NodeView.Identity identity;
    private final NodeView.Readiness readiness;
    private final List<NodeView.Member> members;

    private StatusReport(NodeView view) {
        this.view = view;
        this.identity = view.identity();
        this.readiness = view.readiness();
        this.members = view.members();
    }

    /// Returns the current status of the node.
    ///
    /// @param withPartitions whether to list every partition
    static NodeStatus of(NodeView view, boolean withPartitions) {
        return new StatusReport(view).build(withPartitions);
    }

    private NodeStatus build(boolean withPartitions) {
        NodeView.Agreement agreement = view.agreement();
        return new NodeStatus(
                NodeStatus.FORMAT,
                describeSelf(),
                agreement == null ? null : describeCluster(agreement),
                members.stream()
                        .map(this::member)
                        .sorted(Comparator.comparing(NodeStatus.Member::name))
                        .toList(),
                agreement == null ? null : describePartitions(agreement.partitionMap(), withPartitions),
                view.keys(),
                view.traffic(),
                view.droppedFrames(),
                view.disk(),
                view.storage(),
                view.clock(),
                view.integrity(),
                view.databases(),
                view.certificates(),
                view.consensusPartitions(),
                blockedTransactions(),
                view.sizes(),
                view.selfRepair(),
                view.setAside(),
                view.failureDetection(),
                view.refusedCommands().stream().map(NodeStatus.Refused::of).toList(),
                view.tuned(),
                view.links(),
                view.backups());
    }

    private @Nullable List<NodeStatus.BlockedTransactions> blockedTransactions() {
        TransactionService service = view.transactions();
        return service == null || service.blocked().isEmpty() ? null : new TransactionReport(service).summary();
    }

    private NodeStatus.Self describeSelf() {
        return new NodeStatus.Self(
                identity.name(),
                identity.id().toString(),
                HexFormat.of().toHexDigits(identity.incarnation()),
                HexFormat.of().toHexDigits(identity.boot()),
                identity.version(),
                stateName(readiness.state()),
                readiness.detail(),
                view.uptimeMillis() / MILLIS_PER_SECOND,
                view.singlePort() == 0 ? null : view.singlePort());
    }

    static Health health(NodeView.Readiness readiness) {
        return new Health(readiness.isReady(), stateName(readiness.state()), readiness.detail());
    }

    static String stateName(NodeView.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static NodeStatus.Cluster describeCluster(NodeView.Agreement agreement) {
        List<NodeStatus.Namespace> namespaces = new ArrayList<>();
        namespaces.add(namespace(agreement.namespaces().defaultNamespace()));
        agreement.namespaces().named().forEach(named -> namespaces.add(namespace(named)));
        PartitionMap partitionMap = agreement.partitionMap();
        return new NodeStatus.Cluster(
                agreement.cluster().toString(),
                agreement.settingsVersion(),
                partitionMap.epoch(),
                partitionMap.replicationFactor(),
                partitionMap.partitions().count(),
                namespaces,
                agreement.overruled());
    }

    private static NodeStatus.Namespace namespace(Namespace namespace) {
        return new NodeStatus.Namespace(
                namespace.name(),
                namespace.writeQuorum(),
                namespace.readQuorum(),
                namespace.protocol().name().toLowerCase(Locale.ROOT),
                namespace.sloppy(),
                namespace.commit() == CommitProtocol.OFF
                        ? null
                        : namespace.commit().settingName(),
                namespace.leaders().isEmpty() ? null : namespace.leaders(),
                namespace.readsStale() ? "stale" : null,
                namespace.maxStalenessMillis() == 0 ? null : Double.valueOf(namespace.maxStalenessMillis() / 1e3),
                namespace.hasBestEffortConditions() ? "best-effort" : null);
    }

    private NodeStatus.Member member(NodeView.Member member) {
        return new NodeStatus.Member(
                member.name(),
                member.id() == null ? null : member.id().toString(),
                member.address(),
                member.redisServer(),
                member.httpServer(),
                identity.id().equals(member.id()),
                member.reachable(),
                member.answers(),
                member.forMillis() / MILLIS_PER_SECOND,
                member.pekko(),
                member.lastReport());
    }

    private NodeStatus.Partitions describePartitions(PartitionMap partitionMap, boolean includeList) {
        Set<NodeId> available = availableNodes();
        Names names = new Names(members);
        Map<Integer, Integer> countsByAvailableReplicas = new TreeMap<>();
        List<NodeStatus.Partition> partitionList = new ArrayList<>();
        int owned = 0;
        int ownedFirst = 0;
        for (int partition = 0; partition < partitionMap.partitions().count(); partition++) {
            List<NodeId> replicas = partitionMap.replicasOf(partition);
            int availableReplicas =
                    (int) replicas.stream().filter(available::contains).count();
            countsByAvailableReplicas.merge(availableReplicas, 1, Integer::sum);
            owned += replicas.contains(identity.id()) ? 1 : 0;
            ownedFirst += replicas.getFirst().equals(identity.id()) ? 1 : 0;
            if (includeList) {
                List<String> replicaNames = replicas.stream().map(names::of).toList();
                partitionList.add(new NodeStatus.Partition(
                        partition, partitionMap.epochOf(partition), replicaNames, availableReplicas));
            }
        }
        List<NodeId> ids = members.stream()
                .map(NodeView.Member::id)
                .filter(Objects::nonNull)
                .toList();
        // A replica on a node that is not a member is lost. That can be judged only if all members' ids are known.
        int withLostReplica = ids.size() < members.size() ? 0 : partitionMap.partitionsWithLostReplica(ids);
        return new NodeStatus.Partitions(
                owned,
                ownedFirst,
                countsByAvailableReplicas,
                withLostReplica == 0 ? null : withLostReplica,
                includeList ? partitionList : null);
    }

    /// Returns the nodes whose replicas are available to this node.
    static Set<NodeId> availableNodes(NodeView view) {
        return new StatusReport(view).availableNodes();
    }

    private Set<NodeId> availableNodes() {
        Set<NodeId> available = new TreeSet<>();
        for (NodeView.Member member : members) {
            NodeId id = member.id();
            // This node is always reachable from itself, so its readiness counts instead.
            boolean isUp = id != null && (id.equals(identity.id()) ? readiness.isReady() : member.reachable());
            if (isUp && member.answers()) {
                available.add(id);
            }
        }
        return available;
    }
}
