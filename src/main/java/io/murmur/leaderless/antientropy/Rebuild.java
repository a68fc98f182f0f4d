package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// How far a data directory that lost data has come in getting it back.
///
/// A write that was acknowledged before the loss is on W replicas, this node perhaps among them; so it is on W
/// - 1 of the N - 1 others, and among any N - W + 1 of them one has it. When this node has held the same as
/// so many others, partition by partition, it holds all that was acknowledged. And when so many have said of
/// what it holds and they do not that they have seen it go, it was deleted and purged, and is dropped.
///
/// Where more data directories were lost than that, an operator has named those that are left. Then what they hold
/// together is all there is: this node has to hold it all before it speaks. Others that are being filled, too, may hold
/// what no clock tells of, so with them it has to agree. What one of them has seen go was deleted. Mutable; not
/// thread-safe.
public final class Rebuild {

    /// With which other nodes each partition has caught up.
    private final Map<Integer, Set<NodeId>> caughtUp = new TreeMap<>();
    /// The partitions in which what the others have purged is gone.
    private final Set<Integer> weeded = new TreeSet<>();

    private final IntSupplier writeQuorumMin;
    /// The nodes whose data directories were there, when all others were declared lost; null if none was.
    private final @Nullable Set<NodeId> left;
    private final Predicate<NodeId> isWhole;
    private final Safeguards safeguards;

    private Rebuild(
            IntSupplier writeQuorumMin, @Nullable Set<NodeId> left, Predicate<NodeId> isWhole, Safeguards safeguards) {
        this.writeQuorumMin = writeQuorumMin;
        this.left = left;
        this.isWhole = isWhole;
        this.safeguards = safeguards;
    }

    /// Nothing has been got back yet.
    ///
    /// @param writeQuorumMin the least W that a write may have been acknowledged at
    public static Rebuild of(IntSupplier writeQuorumMin, Safeguards safeguards) {
        return new Rebuild(writeQuorumMin, null, _ -> true, safeguards);
    }

    /// Nothing has been got back yet, and all data directories but some were declared lost.
    ///
    /// @param left the nodes whose data directories were there
    /// @param isWhole whether a node lacks nothing any more
    public static Rebuild among(Set<NodeId> left, Predicate<NodeId> isWhole, Safeguards safeguards) {
        return new Rebuild(() -> 1, left, isWhole, safeguards);
    }

    /// How many others hold, between them, all that was acknowledged.
    public static int sourcesNeeded(PartitionMap partitionMap, int writeQuorumMin) {
        return Math.min(
                partitionMap.replicationFactor() - 1,
                Quorums.meeting(partitionMap.replicationFactor(), writeQuorumMin));
    }

    /// Takes in what an exchange came to.
    public void note(ExchangeNotice notice) {
        switch (notice) {
            case ExchangeNotice.Agreed(var peer, var partitions) -> note(peer, partitions, partitions);
            case ExchangeNotice.CaughtUp(var peer, var partitions) -> {
                if (!safeguards.has(Safeguard.WEED_AFTER_LOSS)) {
                    note(peer, partitions, partitions);
                }
            }
            case ExchangeNotice.PurgedRemoved(var peer, var partitions, var enough) -> {
                boolean oneIsEnough = left != null || !safeguards.has(Safeguard.WEED_WITH_ENOUGH);
                if (isWhole.test(peer)) {
                    note(peer, partitions, oneIsEnough ? partitions : enough);
                }
            }
            case ExchangeNotice.Fetched _,
                    ExchangeNotice.Ended _,
                    ExchangeNotice.GivenUp _,
                    ExchangeNotice.Pulled _ -> {}
        }
    }

    private void note(NodeId peer, List<Integer> partitions, List<Integer> clean) {
        weeded.addAll(clean);
        partitions.forEach(partition ->
                caughtUp.computeIfAbsent(partition, _ -> new TreeSet<>()).add(peer));
    }

    /// How many others have to say of what this node holds that they have seen it go, before it is dropped.
    public int sourcesNeeded(ClusterState cluster) {
        return left == null && safeguards.has(Safeguard.BOOTSTRAP_FROM_ENOUGH)
                ? sourcesNeeded(cluster.partitionMap(), writeQuorumMin.getAsInt())
                : 1;
    }

    /// A partition that nobody else has waits for nobody.
    private boolean isLacking(int partition, ClusterState cluster) {
        List<NodeId> sources = sourcesOf(partition, cluster);
        int needed = neededOf(sources, cluster);
        sources.retainAll(caughtUp.getOrDefault(partition, Collections.emptySet()));
        return sources.size() < needed || (needed > 0 && !weeded.contains(partition));
    }

    private List<NodeId> sourcesOf(int partition, ClusterState cluster) {
        List<NodeId> sources = new ArrayList<>(cluster.replicasOf(partition).nodes());
        sources.removeIf(node -> node.equals(cluster.self()) || cluster.isLost(node));
        if (left != null) {
            sources.retainAll(left);
        }
        return sources;
    }

    private int neededOf(List<NodeId> sources, ClusterState cluster) {
        boolean needsAll = left != null && safeguards.has(Safeguard.RECOVER_FROM_ALL);
        return needsAll ? sources.size() : Math.min(sources.size(), sourcesNeeded(cluster));
    }

    /// Whether enough complete replicas are reachable to end the rebuild.
    public boolean isPossible(ClusterState cluster) {
        return cluster.partitions().stream()
                .filter(partition -> isLacking(partition, cluster))
                .map(partition -> sourcesOf(partition, cluster))
                .allMatch(sources -> cluster.reachableOf(sources) >= neededOf(sources, cluster));
    }

    /// Partitions count, too, in which this node is about to become a replica: it may have said that it has their
    /// data before it lost them.
    public boolean isDone(ClusterState cluster) {
        return IntStream.range(0, cluster.partitionMap().partitions().count())
                .filter(partition -> cluster.isReplica(partition)
                        || (cluster.isJoining(partition)
                                && cluster.replicasOf(partition).isIn(Move.Stage.JOINT)))
                .noneMatch(partition -> isLacking(partition, cluster));
    }
}
