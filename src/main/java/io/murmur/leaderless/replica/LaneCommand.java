package io.murmur.leaderless.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The commands of a lane.
public sealed interface LaneCommand {

    /// Decide all waiting requests as one batch.
    ///
    /// @param cluster the current state of the cluster
    /// @param closed reasons to refuse requests. Each of them prevents new events. [Refusal#DISK_FULL] prevents all
    ///     other changes, too. With [Refusal#BOOTSTRAPPING] merges are applied but not acknowledged, and operation
    ///     lookups are refused
    /// @param corrections of Merkle trees, computed from the table and the state before this batch
    /// @param takesRemovals whether a disk that is full still has room for changes that delete keys or elements
    record Handle(
            ClusterState cluster,
            List<Loaded> batch,
            Set<Refusal> closed,
            List<ReplicaEvent.TreeCorrected> corrections,
            boolean takesRemovals)
            implements LaneCommand {

        public Handle(ClusterState cluster, List<Loaded> batch, Set<Refusal> closed) {
            this(cluster, batch, closed, List.of(), false);
        }

        public Handle {
            batch = List.copyOf(batch);
            corrections = List.copyOf(corrections);
            closed = Collections.unmodifiableSet(new TreeSet<>(closed));
        }

        boolean isClosedBy(Refusal reason) {
            return closed.contains(reason);
        }

        /// Why no new events may be created: the first reason in the order of [Refusal]; null if they may.
        @Nullable
        Refusal closedForCreating() {
            return closed.isEmpty() ? null : Collections.min(closed);
        }

        /// The same for the event of one write.
        @Nullable
        Refusal closedFor(Mutation write) {
            if (takesRemovals && write.isRemoval() && !(write instanceof Mutation.Expire)) {
                return closed.stream()
                        .filter(reason -> reason != Refusal.DISK_FULL)
                        .findFirst()
                        .orElse(null);
            }
            return closedForCreating();
        }
    }

    /// The journal has been replayed, and the node starts.
    ///
    /// @param clean whether the node was stopped cleanly, so that no dot can be missing in the journal
    /// @param lost whether the data directory has lost data, and with it the memory of earlier operations
    /// @param foreign the partitions of which this node is no replica, by the map in its data directory
    record Start(boolean clean, boolean lost, List<Integer> foreign) implements LaneCommand {

        public Start(boolean clean, boolean lost) {
            this(clean, lost, List.of());
        }
    }
}
