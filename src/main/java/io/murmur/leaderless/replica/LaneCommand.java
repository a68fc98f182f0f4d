package io.murmur.leaderless.replica;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A command for the [LaneDecider].
public sealed interface LaneCommand {

    /// Asks the lane to decide all waiting requests as one batch.
    ///
    /// @param cluster the current state of the cluster
    /// @param refusals the conditions for which the node currently refuses requests. Each of them prevents new
    ///     events. [Refusal#DISK_FULL] also prevents all other changes. With [Refusal#BOOTSTRAPPING], merges are
    ///     applied but not acknowledged, and lookups of operations are refused
    /// @param corrections corrections of the Merkle trees, computed from the table and from the state before this
    ///     batch
    /// @param acceptsRemovals whether a full disk still has enough space for changes that delete keys or elements
    /// @param runner executes the programs of the batch, or null if it has none
    /// @param features tells which kinds of events all members can read
    record Handle(
            ClusterState cluster,
            List<Loaded> batch,
            Set<Refusal> refusals,
            List<ReplicaEvent.TreeCorrected> corrections,
            boolean acceptsRemovals,
            @Nullable CommandRunner runner,
            RowStore store,
            CommonFeatures features)
            implements LaneCommand {

        public Handle(
                ClusterState cluster,
                List<Loaded> batch,
                Set<Refusal> refusals,
                List<ReplicaEvent.TreeCorrected> corrections,
                boolean acceptsRemovals,
                @Nullable CommandRunner runner) {
            this(
                    cluster,
                    batch,
                    refusals,
                    corrections,
                    acceptsRemovals,
                    runner,
                    RowStore.EMPTY,
                    feature -> feature != Feature.LEADERLESS_COMMANDS);
        }

        public Handle(ClusterState cluster, List<Loaded> batch, Set<Refusal> refusals) {
            this(cluster, batch, refusals, List.of(), false);
        }

        public Handle(
                ClusterState cluster,
                List<Loaded> batch,
                Set<Refusal> refusals,
                List<ReplicaEvent.TreeCorrected> corrections,
                boolean acceptsRemovals) {
            this(cluster, batch, refusals, corrections, acceptsRemovals, null);
        }

        public Handle {
            batch = List.copyOf(batch);
            corrections = List.copyOf(corrections);
            refusals = Collections.unmodifiableSet(new TreeSet<>(refusals));
        }

        boolean hasRefusal(Refusal reason) {
            return refusals.contains(reason);
        }

        /// Returns why the replica may not create events, or null if it may. If there are several reasons, returns
        /// the first in the order of [Refusal].
        @Nullable
        Refusal refusalToCreate() {
            return refusals.isEmpty() ? null : Collections.min(refusals);
        }

        /// Returns why the replica may not create an event for `write`, or null if it may. A full disk does not
        /// prevent a removal while [#acceptsRemovals] is true.
        @Nullable
        Refusal refusalFor(Mutation write) {
            boolean fitsOnFullDisk = acceptsRemovals && write.isRemoval() && !(write instanceof Mutation.Expire);
            return fitsOnFullDisk ? refusalBesidesDisk() : refusalToCreate();
        }

        /// Returns the first reason other than a full disk for which the replica may not create events, or null.
        @Nullable
        Refusal refusalBesidesDisk() {
            return refusals.stream()
                    .filter(reason -> reason != Refusal.DISK_FULL)
                    .findFirst()
                    .orElse(null);
        }
    }

    /// Tells the lane that its journal has been replayed and that the node is starting.
    ///
    /// @param wasCleanShutdown whether the node was shut down cleanly, so that the journal contains every dot that
    ///     was created
    /// @param hasLostData whether the data directory has lost data, including its record of earlier operations
    /// @param unownedPartitions the partitions of which this node is not a replica, according to the partition map
    ///     in its data directory
    record Start(boolean wasCleanShutdown, boolean hasLostData, List<Integer> unownedPartitions)
            implements LaneCommand {

        public Start(boolean wasCleanShutdown, boolean hasLostData) {
            this(wasCleanShutdown, hasLostData, List.of());
        }
    }
}
