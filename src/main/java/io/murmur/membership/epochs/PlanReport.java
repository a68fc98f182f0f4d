package io.murmur.membership.epochs;

import io.murmur.capacity.Capacities;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.PreferredLeaders;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.config.settings.ClusterRules;
import io.murmur.config.settings.DiskDemand;
import io.murmur.config.settings.NodeResources;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the [PlanDocument] that `murmur plan` shows: the members, the draft and the running plan of one epoch.
final class PlanReport {

    private static final int FORMAT = 1;
    private static final double MILLIS_PER_SECOND = 1e3;

    private final EpochHost host;
    private final FormedCluster formed;
    private final Viewpoint viewpoint;
    private final long replicaBytes;
    private final long bytesPerSecondMax;
    private final Capacities capacities;
    private final NodeResources resources;
    private final Function<NodeId, OptionalLong> spareDiskBytes;

    PlanReport(
            EpochHost host,
            long bytesPerSecondMax,
            Capacities capacities,
            NodeResources resources,
            Function<NodeId, OptionalLong> spareDiskBytes) {
        this.capacities = capacities;
        this.resources = resources;
        this.spareDiskBytes = spareDiskBytes;
        this.host = host;
        this.formed = host.formed();
        this.viewpoint = host.viewpoint();
        this.replicaBytes = host.replicaBytes();
        this.bytesPerSecondMax = bytesPerSecondMax;
    }

    PlanDocument build() {
        List<Planning.Change> draft = formed.planning().draft();
        FormedCluster preview = formed;
        PlanDocument.Draft estimate = null;
        try {
            if (!draft.isEmpty()) {
                preview = Orders.preview(formed, viewpoint);
                estimate = estimateOf(preview);
            }
        } catch (PlanRefused refused) {
            estimate = new PlanDocument.Draft(
                    descriptionsOf(draft), refused.getMessage(), 0, 0, 0, 0, false, 0, 0, List.of());
        }
        Planning.Plan runningPlan = formed.planning().plan();
        return new PlanDocument(
                FORMAT,
                formed.cluster().toString(),
                formed.epoch(),
                host.isMember(),
                formed.rules().replicas(),
                nodesOf(preview),
                estimate,
                runningPlan == null ? null : progressOf(runningPlan),
                formed.planning().outcome(),
                formed.planning().outcome().startsWith(Steps.DONE),
                Stream.of(
                                host.warnings(),
                                host.selfRepairWarningsOf(preview),
                                PreferredLeaders.warningsOf(preview),
                                diskWarningsOf(preview),
                                cacheWarningsOf(preview),
                                pauseWarnings(),
                                LinkPlans.notesOf(formed, preview))
                        .flatMap(List::stream)
                        .toList(),
                formed.rules().settings(),
                host.features().level(),
                KeyMovePlans.describe(formed, viewpoint, host.features()));
    }

    private List<String> pauseWarnings() {
        return formed.planning().repairs().isPaused()
                ? List.of("self-repair is paused; murmur plan self-repair resume ends the pause")
                : List.of();
    }

    private static Namespaces plannedNamespacesOf(FormedCluster preview) {
        Planning.Plan plan = preview.planning().plan();
        return ClusterRules.namespacesOf(plan == null ? preview.rules() : plan.rules());
    }

    private List<String> cacheWarningsOf(FormedCluster preview) {
        return Stream.ofNullable(resources.warningFor(plannedNamespacesOf(preview)))
                .toList();
    }

    /// Returns a warning for the first node whose disk is too small for the size limits at the end of the plan.
    private List<String> diskWarningsOf(FormedCluster preview) {
        Planning.Plan plan = preview.planning().plan();
        PartitionMap target = plan == null ? preview.partitionMap() : plan.target();
        Namespaces namespaces = plannedNamespacesOf(preview);
        for (FormedCluster.Member member : preview.members()) {
            OptionalLong spareBytes = spareDiskBytes.apply(member.node());
            double share = (double) target.partitionsOf(member.node()).size()
                    / target.partitions().count();
            String warning = spareBytes.isEmpty()
                    ? null
                    : DiskDemand.warningFor(
                            namespaces,
                            member.name(),
                            share,
                            spareBytes.getAsLong() + host.storedBytesOf(member.node()));
            if (warning != null) {
                return List.of(warning);
            }
        }
        return List.of();
    }

    private static List<String> descriptionsOf(List<Planning.Change> changes) {
        return changes.stream().map(Planning.Change::toString).toList();
    }

    /// @param preview the epoch that would result from committing the draft, or the current epoch if there is no valid
    ///     draft
    private List<PlanDocument.Node> nodesOf(FormedCluster preview) {
        Planning.Plan plan = preview.planning().plan();
        PartitionMap target = plan == null ? formed.partitionMap() : plan.target();
        List<PlanDocument.Node> nodes = new ArrayList<>();
        for (FormedCluster.Member member : formed.members()) {
            FormedCluster.Member planned = Objects.requireNonNullElse(preview.member(member.node()), member);
            nodes.add(nodeOf(planned, member.state().name().toLowerCase(Locale.ROOT), target));
        }
        formed.lost().stream()
                .filter(lost -> formed.partitionMap().involves(lost.member().node()))
                .forEach(lost -> nodes.add(nodeOf(lost.member(), "lost", target)));
        return nodes;
    }

    private PlanDocument.Node nodeOf(FormedCluster.Member member, String state, PartitionMap target) {
        NodeId node = member.node();
        return new PlanDocument.Node(
                member.name(),
                member.isAddressFixed()
                        ? member.address()
                        : Objects.requireNonNullElse(host.addressOf(member.name()), member.address()),
                member.zone(),
                member.weight(),
                state,
                host.isReachable(node),
                formed.stewards().nodes().contains(node),
                formed.partitionMap().partitionsOf(node).size(),
                target.partitionsOf(node).size());
    }

    /// Estimates the effects of the draft: its moves, bytes and duration.
    ///
    /// @param preview the epoch that would result from committing the draft
    private PlanDocument.Draft estimateOf(FormedCluster preview) {
        Planning.Plan plan = Objects.requireNonNull(preview.planning().plan());
        PartitionMap partitionMap = formed.partitionMap();
        Map<NodeId, Integer> newReplicasByNode = new TreeMap<>();
        for (int partition = 0; partition < partitionMap.partitions().count(); partition++) {
            for (NodeId node : plan.target().replicasOf(partition)) {
                // A node must fetch each planned replica that it lacks. A node that will be replaced must fetch all
                // of them.
                newReplicasByNode.merge(
                        node, partitionMap.isReplica(node, partition) && !isToBeReplaced(node) ? 0 : 1, Integer::sum);
            }
        }
        int replacedReplicas = plan.target().nodes().stream()
                .filter(this::isToBeReplaced)
                .mapToInt(node -> plan.target().partitionsOf(node).size())
                .sum();
        long bytes = replicaBytes
                * newReplicasByNode.values().stream()
                        .mapToInt(Integer::intValue)
                        .sum();
        double measuredRate = host.moveRate().bytesPerSecond();
        // Without a measured rate, assume that each node that fetches data does so at the maximum rate.
        double bytesPerSecond = measuredRate > 0
                ? measuredRate
                : bytesPerSecondMax
                        * (double) Math.max(
                                1,
                                newReplicasByNode.values().stream()
                                        .filter(count -> count > 0)
                                        .count());
        List<String> notes = new ArrayList<>();
        formed.planning().draft().stream()
                .filter(change -> Orders.isAnnounced(change) && formed.member(change.name()) == null)
                .forEach(change -> notes.add(change.name() + " is not counted yet: start it, then commit"));
        if (formed.planning().draft().stream().anyMatch(change -> change.rules() != null)) {
            notes.addAll(LimitNotes.of(
                    ClusterRules.namespacesOf(formed.rules()), ClusterRules.namespacesOf(plan.rules()), capacities));
        }
        if (!plan.rules().equals(preview.rules())) {
            String reservedNamespace = preview.reservedNamespace();
            if (reservedNamespace == null) {
                notes.add("until the plan ends, reads and writes need the larger of the old and the new quorum");
            } else {
                notes.addAll(
                        0,
                        NamespaceNotes.of(
                                reservedNamespace,
                                ClusterRules.namespacesOf(formed.rules()),
                                ClusterRules.namespacesOf(plan.rules()),
                                preview.rules().movedBy(plan.rules()) != null));
            }
            if (plan.rules().replicas() == 1 && formed.rules().replicas() > 1) {
                notes.add("with one replica, losing a disk loses its keys");
            }
            notes.addAll(NamespaceNotes.newWarnings(formed.rules(), plan.rules()));
        }
        return new PlanDocument.Draft(
                descriptionsOf(formed.planning().draft()),
                null,
                Moves.remainingMoves(partitionMap, plan.target()) + replacedReplicas,
                bytes,
                bytesPerSecond,
                bytes / bytesPerSecond,
                measuredRate > 0,
                minAliveReplicas(partitionMap, viewpoint.isReachable()),
                minAliveReplicas(plan.target(), node -> viewpoint.isReachable().test(node) || isToBeReplaced(node)),
                notes);
    }

    private boolean isToBeReplaced(NodeId node) {
        return formed.planning().draft().stream()
                .anyMatch(change ->
                        change.kind() == Planning.Kind.REPLACE && change.name().equals(formed.nameOf(node)));
    }

    private static int minAliveReplicas(PartitionMap partitionMap, Predicate<NodeId> isAlive) {
        return partitionMap.replicaSets().stream()
                .mapToInt(replicaSet ->
                        (int) replicaSet.nodes().stream().filter(isAlive).count())
                .min()
                .orElse(0);
    }

    private PlanDocument.Progress progressOf(Planning.Plan plan) {
        PartitionMap partitionMap = formed.partitionMap();
        int remainingMoves = Moves.remainingMoves(partitionMap, plan.target());
        MoveRate moves = host.moveRate();
        long nowNanos = System.nanoTime();
        CopyEstimate estimate = moves.isRepresentative(nowNanos)
                ? new CopyEstimate(moves.bytesPerSecond(), remainingMoves / moves.movesPerSecond())
                : CopyEstimate.of(
                        partitionMap.replicaSets(),
                        host::storedBytesOf,
                        host.copyRate(),
                        remainingMoves * replicaBytes);
        List<String> waits = describeWaits(plan, remainingMoves);
        return new PlanDocument.Progress(
                descriptionsOf(plan.changes()),
                Math.max(remainingMoves, plan.moves()),
                remainingMoves,
                (int) partitionMap.replicaSets().stream()
                        .filter(replicaSet -> replicaSet.move() != null)
                        .count(),
                plan.isPaused(),
                Math.max(0, viewpoint.wallMillis() - plan.begunMillis()) / MILLIS_PER_SECOND,
                estimate.bytesPerSecond(),
                waits.isEmpty() && !plan.isPaused() ? estimate.secondsLeft() : null,
                minAliveReplicas(partitionMap, viewpoint.isReachable()),
                waits.isEmpty() && moves.hasLongMove(nowNanos) ? describeCopies() : waits);
    }

    /// Describes the nodes that copy data. Their sizes show the progress within a long move.
    private List<String> describeCopies() {
        return formed.partitionMap().replicaSets().stream()
                .filter(replicaSet -> replicaSet.isInStage(Move.Stage.COPYING))
                .flatMap(replicaSet -> Stream.ofNullable(replicaSet.nodeToCatchUp()))
                .distinct()
                .map(node -> "a long copy to " + formed.nameOf(node) + ", which stores "
                        + Texts.bytes(host.storedBytesOf(node)) + " so far")
                .toList();
    }

    private List<String> describeWaits(Planning.Plan plan, int remainingMoves) {
        List<String> waits = new ArrayList<>();
        KeyMove keyMove = plan.keyMove();
        formed.lost().stream()
                .filter(lost -> !lost.replacement().isEmpty() && formed.member(lost.replacement()) == null)
                .forEach(lost -> waits.add("a node " + lost.replacement() + " with an empty data directory to start"));
        formed.members().stream()
                .filter(member -> !host.isReachable(member.node()))
                .forEach(member -> waits.add(member.name() + ", which cannot be reached"));
        if (remainingMoves == 0 && !plan.awaited().isEmpty()) {
            waits.add(plan.awaited().stream()
                            .map(formed::nameOf)
                            .filter(Objects::nonNull)
                            .collect(Collectors.joining(", "))
                    + " to catch up");
        } else if (remainingMoves == 0 && keyMove != null) {
            waits.add(KeyMovePlans.describeWait(keyMove));
        } else if (remainingMoves == 0 && formed.reservedNamespace() != null) {
            waits.add("a search for keys of the namespace " + formed.reservedNamespace());
        }
        return waits;
    }
}
