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

/// Tracks the progress of a node that lost data and is fetching it again from the other replicas.
///
/// A write that was acknowledged before the loss is on W replicas, which may include this node. It is therefore on at
/// least W - 1 of the N - 1 other replicas, and any N - W + 1 of those include one that has it. Once this node has
/// caught up with that number of replicas in every partition, it holds all acknowledged writes. If the same number of
/// replicas know that a key of this node was purged, the key is removed. The same replicas also show which
/// operations may have been executed ([OperationCopy]). An operation that was read may be known to only R replicas,
/// so a lower R of at least 2 takes the place of W.
///
/// If too many data directories were lost for that, an operator names the remaining nodes. Their combined data is
/// then all that exists, and this node must hold all of it before it serves requests. A remaining node that is also
/// being refilled may hold data that no clock covers, so catching up by clocks is not enough: the two nodes must
/// agree. A key counts as deleted if any remaining node has seen it deleted.
///
/// Mutable, and not thread-safe.
public final class Rebuild {

    /// For each partition, the peers with which this node has caught up.
    private final Map<Integer, Set<NodeId>> caughtUp = new TreeMap<>();
    /// The partitions from which all keys that the other replicas have purged are removed.
    private final Set<Integer> cleaned = new TreeSet<>();

    /// For each partition, the peers whose operation ids this node has copied.
    private final Map<Integer, Set<NodeId>> operationSources = new TreeMap<>();
    /// For each partition, the nodes that were known to be lost when this node last copied operation ids.
    private final Map<Integer, Set<NodeId>> lostAtCopy = new TreeMap<>();

    private final IntSupplier refillQuorum;
    /// The nodes that still had their data directories when all others were declared lost, or null if there was no
    /// such declaration.
    private final @Nullable Set<NodeId> survivors;
    private final Predicate<NodeId> isComplete;
    private final Safeguards safeguards;

    private Rebuild(
            IntSupplier refillQuorum,
            @Nullable Set<NodeId> survivors,
            Predicate<NodeId> isComplete,
            Safeguards safeguards) {
        this.refillQuorum = refillQuorum;
        this.survivors = survivors;
        this.isComplete = isComplete;
        this.safeguards = safeguards;
    }

    /// Starts tracking an ordinary rebuild.
    ///
    /// @param refillQuorum returns the smallest quorum that the sources must intersect
    public static Rebuild of(IntSupplier refillQuorum, Safeguards safeguards) {
        return new Rebuild(refillQuorum, null, _ -> true, safeguards);
    }

    /// Starts tracking a rebuild after an operator has declared all data directories lost except some.
    ///
    /// @param survivors the nodes that still had their data directories
    /// @param isComplete tests whether a node's data is complete
    public static Rebuild fromSurvivors(Set<NodeId> survivors, Predicate<NodeId> isComplete, Safeguards safeguards) {
        return new Rebuild(() -> 1, survivors, isComplete, safeguards);
    }

    /// Returns how many other replicas are needed to intersect every quorum of the size `refillQuorum`.
    public static int sourcesNeeded(PartitionMap partitionMap, int refillQuorum) {
        return Math.min(
                partitionMap.replicationFactor() - 1,
                Quorums.intersecting(partitionMap.replicationFactor(), refillQuorum));
    }

    /// Records the result of an exchange.
    public void recordProgress(ExchangeNotice notice) {
        switch (notice) {
            // Equal data means that the partitions are both caught up and free of purged keys.
            case ExchangeNotice.Agreed(var peer, var partitions) -> recordProgress(peer, partitions, partitions);
            case ExchangeNotice.CaughtUp(var peer, var partitions) -> {
                // Normally this is not enough, because purged keys may remain. Only tests disable the safeguard.
                if (!safeguards.has(Safeguard.DROP_PURGED_AFTER_LOSS)) {
                    recordProgress(peer, partitions, partitions);
                }
            }
            case ExchangeNotice.PurgedRemoved(var peer, var partitions, var fullyCleaned) -> {
                boolean oneIsEnough = survivors != null || !safeguards.has(Safeguard.DROP_PURGED_WITH_QUORUM);
                if (isComplete.test(peer)) {
                    recordProgress(peer, partitions, oneIsEnough ? partitions : fullyCleaned);
                }
            }
            case ExchangeNotice.OperationsCopied(var peer, var partitions, var lost) -> {
                for (int partition : partitions) {
                    operationSources
                            .computeIfAbsent(partition, _ -> new TreeSet<>())
                            .add(peer);
                    lostAtCopy.put(partition, new TreeSet<>(lost));
                }
            }
            case ExchangeNotice.Fetched _,
                    ExchangeNotice.Ended _,
                    ExchangeNotice.GivenUp _,
                    ExchangeNotice.Pulled _ -> {}
        }
    }

    private void recordProgress(NodeId peer, List<Integer> partitions, List<Integer> cleanedPartitions) {
        cleaned.addAll(cleanedPartitions);
        partitions.forEach(partition ->
                caughtUp.computeIfAbsent(partition, _ -> new TreeSet<>()).add(peer));
    }

    /// Returns how many other replicas must know that a key was purged before this node removes it.
    public int sourcesNeeded(ClusterState cluster) {
        return survivors == null && safeguards.has(Safeguard.BOOTSTRAP_FROM_ENOUGH)
                ? sourcesNeeded(cluster.partitionMap(), refillQuorum.getAsInt())
                : 1;
    }

    /// Returns whether this node may still lack data of `partition`. A partition without other replicas counts as
    /// complete.
    private boolean mayLackData(int partition, ClusterState cluster) {
        List<NodeId> sources = sourcesOf(partition, cluster);
        int needed = requiredSourceCount(sources, cluster);
        sources.retainAll(caughtUp.getOrDefault(partition, Collections.emptySet()));
        if (safeguards.has(Safeguard.COPY_OPERATIONS)) {
            // A replica estimates the ids during a copy, and only if it then knows that its sources are too few.
            if (needed > 0 && needed < sourcesNeeded(cluster) && hasLostReplicaSinceCopy(partition, cluster)) {
                return true;
            }
            sources.retainAll(operationSources.getOrDefault(partition, Collections.emptySet()));
        }
        return sources.size() < needed || (needed > 0 && !cleaned.contains(partition));
    }

    private boolean hasLostReplicaSinceCopy(int partition, ClusterState cluster) {
        Set<NodeId> known = lostAtCopy.getOrDefault(partition, Collections.emptySet());
        return cluster.replicasOf(partition).nodes().stream()
                .anyMatch(node -> cluster.isLost(node) && !known.contains(node));
    }

    private List<NodeId> sourcesOf(int partition, ClusterState cluster) {
        List<NodeId> sources = new ArrayList<>(cluster.replicasOf(partition).nodes());
        sources.removeIf(node -> node.equals(cluster.self()) || cluster.isLost(node));
        if (survivors != null) {
            sources.retainAll(survivors);
        }
        return sources;
    }

    private int requiredSourceCount(List<NodeId> sources, ClusterState cluster) {
        boolean needsAll = survivors != null && safeguards.has(Safeguard.RECOVER_FROM_ALL);
        return needsAll ? sources.size() : Math.min(sources.size(), sourcesNeeded(cluster));
    }

    /// Returns whether enough complete replicas are reachable to finish the rebuild.
    public boolean isPossible(ClusterState cluster) {
        return cluster.partitions().stream()
                .filter(partition -> mayLackData(partition, cluster))
                .map(partition -> sourcesOf(partition, cluster))
                .allMatch(sources -> cluster.countReachable(sources) >= requiredSourceCount(sources, cluster));
    }

    /// Returns whether the rebuild is complete. This includes the partitions in which this node is about to become
    /// a replica, because the node may have reported their data as copied before it lost the data.
    public boolean isDone(ClusterState cluster) {
        return IntStream.range(0, cluster.partitionMap().partitions().count())
                .filter(partition -> cluster.isReplica(partition)
                        || (cluster.isJoining(partition)
                                && cluster.replicasOf(partition).isInStage(Move.Stage.JOINT)))
                .noneMatch(partition -> mayLackData(partition, cluster));
    }
}
