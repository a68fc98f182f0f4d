package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Voters;
import java.util.ArrayList;
import java.util.List;

/// Selects the replicas and the quorum for an operation, based on one state of the cluster.
public record Targets(ClusterState cluster, NamespaceSource namespaces, Safeguards safeguards) {

    /// Returns the replicas that hold all data of the partition. A node that is still joining is left out.
    public Target ofCompleteReplicas(int partition, long correlation) {
        return targetOf(partition, Voters.of(cluster.replicasOf(partition).nodes()), List.of(), correlation);
    }

    /// Returns the nodes whose replies count towards a quorum of the partition. In the joint stage of a move, these
    /// are the nodes of both the old and the new list of replicas.
    public Target of(int partition, long correlation) {
        return safeguards.has(Safeguard.ASK_BOTH_LISTS)
                ? targetOf(partition, cluster.replicasOf(partition).voters(), List.of(), correlation)
                : ofCompleteReplicas(partition, correlation);
    }

    /// Returns the replicas of the operation's key. If the namespace has sloppy quorums and too few replicas are
    /// reachable, fallback nodes replace unreachable replicas.
    public Target of(ClientOperation.OfKey operation, long correlation) {
        int partition = cluster.partitionOf(operation.key());
        Target strictTarget = of(partition, correlation);
        if (!namespaces.of(operation.key()).sloppy()) {
            return strictTarget;
        }
        int quorum = operation.isWrite() ? writeQuorum(operation, strictTarget) : readQuorum(operation, strictTarget);
        if (canReach(quorum, strictTarget)) {
            return strictTarget;
        }
        List<NodeId> sloppyReplicas = cluster.sloppyReplicasOf(partition, quorum);
        List<NodeId> fallbacks = new ArrayList<>(sloppyReplicas);
        fallbacks.removeAll(cluster.replicasOf(partition).nodes());
        return fallbacks.isEmpty()
                ? strictTarget
                : targetOf(partition, Voters.of(sloppyReplicas), fallbacks, correlation);
    }

    private Target targetOf(int partition, Voters voters, List<NodeId> fallbacks, long correlation) {
        boolean awaitsHandoff = cluster.replicasOf(partition).isInStage(Move.Stage.LEAVING);
        return new Target(
                cluster.self(),
                partition,
                cluster.epochOf(partition),
                voters,
                fallbacks,
                awaitsHandoff,
                correlation,
                Distances.of(cluster.self(), cluster.linkTimes()));
    }

    /// Returns whether the epoch of the target's partition has changed since the target was created.
    public boolean isOutdated(Target target) {
        return cluster.epochOf(target.partition()) != target.epoch();
    }

    /// Returns whether nodes may disagree about the target's replicas, because a replica is moving or has just moved.
    public boolean isMoving(Target target) {
        return isOutdated(target) || cluster.replicasOf(target.partition()).move() != null;
    }

    /// Returns the write quorum W of an operation.
    public int writeQuorum(ClientOperation.OfKey operation, Target target) {
        return quorumOf(operation.writeQuorum(), namespaces.of(operation.key()).writeQuorum(), target);
    }

    /// Returns the read quorum R of an operation. For a write, this is the R of its namespace.
    public int readQuorum(ClientOperation.OfKey operation, Target target) {
        return quorumOf(operation.readQuorum(), namespaces.of(operation.key()).readQuorum(), target);
    }

    /// Returns the consistency level of a write. A replica that is leaving the partition is not a quorum by itself.
    /// So it sends the write to the other replicas even in a namespace in which they normally fetch writes.
    public Level writeLevel(ClientOperation.OfKey put, Target target) {
        Namespace namespace = namespaces.of(put.key());
        int writeQuorum = writeQuorum(put, target);
        boolean pushes = namespace.replicatesBeforeReply(writeQuorum) || target.isLeaving();
        int witnessesMin = namespaces
                .current()
                .witnessesDuringPlan(put.key(), target.voters().size());
        return new Level(readQuorum(put, target), writeQuorum, namespace.conflict(), pushes, witnessesMin);
    }

    /// Returns the settings of a read that asks the replicas in the order `preferred`.
    public ReadRequest readRequest(Key key, int readQuorum, Target target, List<NodeId> preferred, VersionVector seen) {
        Namespace namespace = namespaces.of(key);
        int writeQuorum = Math.min(namespace.writeQuorum(), target.voters().size());
        var level = new Level(readQuorum, writeQuorum, namespace.conflict(), true);
        boolean allReachable = cluster.countReachable(preferred) == preferred.size();
        return new ReadRequest(key, level, namespace.repair(), preferred, allReachable, seen);
    }

    /// Returns the greatest read quorum of any namespace.
    public int readQuorumMax(Target target) {
        return quorumOf(0, namespaces.current().readQuorumMax(), target);
    }

    private static int quorumOf(int requestedQuorum, int defaultQuorum, Target target) {
        return Math.min(
                requestedQuorum > 0 ? requestedQuorum : defaultQuorum,
                target.voters().size());
    }

    /// Returns whether the reachable nodes of the target form a quorum of size `quorum`.
    public boolean canReach(int quorum, Target target) {
        return target.voters().count(cluster::isReachable) >= quorum;
    }

    /// Returns whether this node may coordinate the operation. It may not if it is not a replica, or if its replica
    /// does not serve requests. A replica does not serve requests after it has lost data, or before the start of
    /// its node is confirmed.
    public boolean mayCoordinate(Target target) {
        NodeId self = cluster.self();
        return target.replicas().contains(self) && !self.equals(target.voters().joining()) && cluster.isReachable(self);
    }

    /// Returns the target's nodes in order of preference: this node, then the reachable nodes with the nearest
    /// first, then the rest.
    public List<NodeId> inPreferenceOrder(Target target) {
        return nearestFirst(cluster.reachableFirst(target.replicas()), target);
    }

    /// Sorts the other reachable replicas by distance. Fallback nodes, and nodes that join or leave, keep their places.
    private List<NodeId> nearestFirst(List<NodeId> nodes, Target target) {
        return target.distances().nearestFirst(nodes, node -> isSortedByDistance(node, target));
    }

    private boolean isSortedByDistance(NodeId node, Target target) {
        return !node.equals(cluster.self())
                && cluster.isReachable(node)
                && !target.mayHoldPurged(node)
                && !node.equals(target.voters().leaving());
    }

    /// Returns the nodes to which this node may forward an operation that it cannot execute, in order of preference.
    /// The nearest node comes first, unless the reply depends on the order of writes. All nodes must send such
    /// writes to the same replica.
    public List<NodeId> forwardingOrder(ClientOperation.OfKey operation, Target target) {
        List<NodeId> others = reachableOthers(target);
        return operation.replyDependsOnOrder() ? others : nearestFirst(others, target);
    }

    /// Returns the reachable nodes of the target except this node, in the order of [#inContactOrder].
    public List<NodeId> reachableOthers(Target target) {
        List<NodeId> others = inContactOrder(target);
        others.remove(cluster.self());
        return others;
    }

    /// Returns the reachable nodes that precede this node in the order of [#inContactOrder]. They should execute a
    /// write whose reply depends on the order of writes. The list is empty if this node comes first.
    public List<NodeId> reachableBefore(Target target) {
        if (cluster.firstContactOf(target.partition()).equals(cluster.self())) {
            return List.of();
        }
        List<NodeId> ordered = inContactOrder(target);
        // If this node is not in the list, the index is -1 and the result is empty.
        return ordered.subList(0, Math.max(0, ordered.indexOf(cluster.self())));
    }

    /// Returns the reachable nodes in the order in which clients are directed to them, with fallback nodes last.
    /// Nodes that agree on which nodes are reachable also agree on the first node.
    private List<NodeId> inContactOrder(Target target) {
        List<NodeId> candidates = new ArrayList<>(target.replicas().size());
        candidates.add(cluster.firstContactOf(target.partition()));
        candidates.addAll(cluster.contactsOf(target.partition()));
        candidates.addAll(target.fallbacks());
        List<NodeId> reachable = new ArrayList<>(candidates.size());
        for (NodeId node : candidates) {
            if (target.replicas().contains(node) && cluster.isReachable(node) && !reachable.contains(node)) {
                reachable.add(node);
            }
        }
        return reachable;
    }
}
