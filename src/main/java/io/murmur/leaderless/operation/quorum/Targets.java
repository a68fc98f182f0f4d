package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Voters;
import java.util.ArrayList;
import java.util.List;

/// Selects the replicas for an operation and the quorum it needs, given the current state of the cluster.
public record Targets(ClusterState cluster, NamespaceSource namespaces, Safeguards safeguards) {

    /// The replicas of a partition that have all its data.
    public Target ofWhole(int partition, long correlation) {
        return targetOf(partition, Voters.of(cluster.replicasOf(partition).nodes()), List.of(), correlation);
    }

    /// The nodes of a partition whose answers make a quorum: in the joint stage of a move, those of both lists.
    public Target of(int partition, long correlation) {
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
        if (!replicas.isIn(Move.Stage.JOINT) || !safeguards.has(Safeguard.ASK_BOTH_LISTS)) {
            return ofWhole(partition, correlation);
        }
        List<NodeId> both = new ArrayList<>(replicas.nodes());
        NodeId joining = replicas.joining();
        if (joining != null) {
            both.add(joining);
        }
        return targetOf(partition, new Voters(both, joining, replicas.leaving()), List.of(), correlation);
    }

    /// The replicas of a key. In a sloppy namespace, other nodes take the place of unreachable ones.
    public Target of(ClientOperation.OfKey operation, long correlation) {
        int partition = cluster.partitionOf(operation.key());
        Target strict = of(partition, correlation);
        if (!namespaces.of(operation.key()).sloppy()) {
            return strict;
        }
        int needed = operation.isWrite() ? writeQuorum(operation, strict) : readQuorum(operation, strict);
        if (canReach(needed, strict)) {
            return strict;
        }
        List<NodeId> asked = cluster.sloppyReplicasOf(partition, needed);
        List<NodeId> fallbacks = new ArrayList<>(asked);
        fallbacks.removeAll(cluster.replicasOf(partition).nodes());
        return fallbacks.isEmpty() ? strict : targetOf(partition, Voters.of(asked), fallbacks, correlation);
    }

    private Target targetOf(int partition, Voters voters, List<NodeId> fallbacks, long correlation) {
        boolean awaitsRows = cluster.replicasOf(partition).isIn(Move.Stage.LEAVING);
        return new Target(
                cluster.self(), partition, cluster.epochOf(partition), voters, fallbacks, awaitsRows, correlation);
    }

    /// Whether the partition of a target has another epoch by now.
    public boolean isOutdated(Target target) {
        return cluster.epochOf(target.partition()) != target.epoch();
    }

    /// Whether nodes may disagree about the replicas of a target, because one of them moves or has just moved.
    public boolean isMoving(Target target) {
        return isOutdated(target) || cluster.replicasOf(target.partition()).move() != null;
    }

    /// The write quorum W of an operation.
    public int writeQuorum(ClientOperation.OfKey operation, Target target) {
        return level(operation.writeQuorum(), namespaces.of(operation.key()).writeQuorum(), target);
    }

    /// The read quorum R of an operation; for a write that of its namespace.
    public int readQuorum(ClientOperation.OfKey operation, Target target) {
        return level(operation.readQuorum(), namespaces.of(operation.key()).readQuorum(), target);
    }

    /// The greatest read quorum of any namespace.
    public int readQuorumMax(Target target) {
        return level(0, namespaces.current().readQuorumMax(), target);
    }

    private static int level(int wanted, int usual, Target target) {
        return Math.min(wanted > 0 ? wanted : usual, target.voters().size());
    }

    /// Whether the reachable nodes of the target are a quorum of `needed`.
    public boolean canReach(int needed, Target target) {
        return target.voters().count(cluster::isReachable) >= needed;
    }

    /// Whether this node may coordinate the operation. It forwards the operation if it is no replica, or its replica
    /// does not answer: it has lost data, or the start of the node is not confirmed yet.
    public boolean isDoneHere(Target target) {
        NodeId self = cluster.self();
        return target.replicas().contains(self) && !self.equals(target.voters().joining()) && cluster.isReachable(self);
    }

    /// The target's nodes in order of preference: this node, reachable ones, the rest.
    public List<NodeId> inOrder(Target target) {
        return cluster.reachableFirst(target.replicas());
    }

    /// The other nodes that are reachable, in the order of [#inTurn].
    public List<NodeId> reachableOthers(Target target) {
        List<NodeId> others = inTurn(target);
        others.remove(cluster.self());
        return others;
    }

    /// The reachable nodes that should execute a write instead of this one, if its reply depends on the order of
    /// writes. Empty if this node is the one.
    public List<NodeId> reachableBefore(Target target) {
        if (cluster.firstContactOf(target.partition()).equals(cluster.self())) {
            return List.of();
        }
        List<NodeId> all = inTurn(target);
        return all.subList(0, Math.max(0, all.indexOf(cluster.self())));
    }

    /// The reachable nodes in the order in which clients are sent to them, those outside the replica set last. Nodes
    /// that see the same nodes as reachable agree on the first one.
    private List<NodeId> inTurn(Target target) {
        List<NodeId> turn = new ArrayList<>(target.replicas().size());
        turn.add(cluster.firstContactOf(target.partition()));
        turn.addAll(cluster.contactsOf(target.partition()));
        turn.addAll(target.fallbacks());
        List<NodeId> reachable = new ArrayList<>(turn.size());
        for (NodeId node : turn) {
            if (target.replicas().contains(node) && cluster.isReachable(node) && !reachable.contains(node)) {
                reachable.add(node);
            }
        }
        return reachable;
    }
}
