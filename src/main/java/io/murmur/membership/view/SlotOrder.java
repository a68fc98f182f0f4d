package io.murmur.membership.view;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The order in which clients are directed to the replicas of each partition. All nodes must use the same order, so
/// the order of the first release stays in use until every member supports the new order. Thread-safe.
///
/// - Before -> Changing: every member supports the new order. Clients list the keys of a cluster node by node. Such a
///   client would miss the keys of a partition that moved from a node it has not yet scanned to a node it has already
///   scanned. Therefore each node lists the partitions of both orders for an hour.
/// - Changing -> Settled: the hour has passed. A cluster that never served clients in the old order is settled
///   immediately.
public final class SlotOrder {

    private static final long TRANSITION_NANOS = TimeUnit.HOURS.toNanos(1);

    /// The progress of the change from the old order to the new order.
    public enum Phase {
        BEFORE,
        CHANGING,
        SETTLED
    }

    private final CommonFeatures features;
    private final LongSupplier nanoClock;
    private final List<List<NodeId>> former;
    private final List<List<NodeId>> contacts;
    private volatile boolean isSettled;
    private volatile long transitionStartNanos;

    /// Creates the order for a partition map.
    ///
    /// @param hasServed whether an earlier process of this node may have served clients
    public SlotOrder(PartitionMap partitionMap, CommonFeatures features, boolean hasServed, LongSupplier nanoClock) {
        this.features = features;
        this.nanoClock = nanoClock;
        this.former = partitionMap.replicaSets().stream()
                .map(PartitionMap.ReplicaSet::nodes)
                .toList();
        this.contacts = ContactOrder.of(partitionMap);
        this.isSettled = !hasServed || features.has(Feature.SLOTS_IN_RUNS);
    }

    /// Returns the order for the partition map of a later epoch.
    SlotOrder forEpoch(PartitionMap nextPartitionMap) {
        return new SlotOrder(nextPartitionMap, features, false, nanoClock);
    }

    /// Returns the features that all members support.
    public CommonFeatures features() {
        return features;
    }

    /// Returns the current phase of the change.
    public Phase phase() {
        if (!features.has(Feature.SLOTS_IN_RUNS)) {
            return Phase.BEFORE;
        }
        if (!isSettled) {
            long nowNanos = nanoClock.getAsLong();
            // The transition starts at the first call that sees the feature. 0 means that it has not started.
            transitionStartNanos = transitionStartNanos == 0 ? nowNanos : transitionStartNanos;
            isSettled = nowNanos - transitionStartNanos >= TRANSITION_NANOS;
        }
        return isSettled ? Phase.SETTLED : Phase.CHANGING;
    }

    /// Returns the replicas of each partition, in the order that is in use.
    public List<List<NodeId>> contacts() {
        return features.has(Feature.SLOTS_IN_RUNS) ? contacts : former;
    }

    /// Returns the replicas of each partition in the old order, or an empty list unless the change is in progress.
    public List<List<NodeId>> former() {
        return phase() == Phase.CHANGING ? former : List.of();
    }
}
