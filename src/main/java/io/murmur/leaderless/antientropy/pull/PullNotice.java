package io.murmur.leaderless.antientropy.pull;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Tracks the partitions in which one peer still has to fetch writes from this node, and notifies the peer of them.
///
/// At most one notification is pending. It is resent until the peer confirms that it has fetched the writes. Writes
/// that happen in the meantime are collected for the next notification. A resent notification names their partitions
/// too, so that a partition which the peer cannot fetch does not hold back the others.
///
/// Mutable, owned by one [PullMachine].
final class PullNotice {

    private static final long NEVER = Long.MIN_VALUE;

    private final NodeId peer;
    private final Correlations notificationIds;
    private final RetryPolicy retryPolicy;
    private final TreeSet<Integer> unannouncedPartitions = new TreeSet<>();
    private SyncMessage.@Nullable Unpushed pending;
    private Poll poll;
    private long unannouncedSinceNanos = NEVER;
    private long pendingSinceNanos = NEVER;

    PullNotice(NodeId peer, Correlations notificationIds, RetryPolicy retryPolicy) {
        this.peer = peer;
        this.notificationIds = notificationIds;
        this.retryPolicy = retryPolicy;
        this.poll = new Poll(List.of(peer), 1, retryPolicy);
    }

    void onWritten(List<Integer> partitions, ClusterState cluster, Now now, Outputs<?> out) {
        for (Integer partition : partitions) {
            if (isShared(partition, cluster)) {
                // Keep the time of the oldest unannounced write. The replication lag is measured from it.
                unannouncedSinceNanos = unannouncedPartitions.isEmpty() ? now.nanos() : unannouncedSinceNanos;
                unannouncedPartitions.add(partition);
            }
        }
        notifyPeer(now, out);
    }

    private boolean isShared(int partition, ClusterState cluster) {
        return cluster.isReplica(partition) && cluster.partitionMap().isReplica(peer, partition);
    }

    /// Forgets the partitions that have moved away from either node, because the peer could never confirm them. The
    /// pending notification keeps its id. If each move changed the id, a pull that takes longer than the time
    /// between two moves could never confirm a notification.
    void retainSharedPartitions(ClusterState cluster, Now now, Outputs<?> out) {
        if (pending != null) {
            List<Integer> shared = pending.partitions().stream()
                    .filter(partition -> isShared(partition, cluster))
                    .toList();
            pending = shared.isEmpty() ? null : new SyncMessage.Unpushed(pending.correlation(), shared);
        }
        unannouncedPartitions.removeIf(partition -> !isShared(partition, cluster));
        notifyPeer(now, out);
    }

    private void notifyPeer(Now now, Outputs<?> out) {
        if (pending == null && !unannouncedPartitions.isEmpty()) {
            pending = new SyncMessage.Unpushed(notificationIds.next(), List.copyOf(unannouncedPartitions));
            poll = new Poll(List.of(peer), 1, retryPolicy);
            pendingSinceNanos = unannouncedSinceNanos;
            unannouncedPartitions.clear();
            poll.send(pending, now, out);
        }
    }

    void tick(Now now, Outputs<?> out) {
        if (pending != null && poll.tick(now)) {
            TreeSet<Integer> partitions = new TreeSet<>(unannouncedPartitions);
            partitions.addAll(pending.partitions());
            poll.send(new SyncMessage.Unpushed(pending.correlation(), List.copyOf(partitions)), now, out);
        }
    }

    /// Handles the peer's confirmation of a notification, and sends the next notification if there are new writes.
    ///
    /// @return the nanoseconds since the oldest confirmed write, or a negative number if that notification is not
    ///     pending
    long onConfirmation(long notificationId, Now now, Outputs<?> out) {
        if (pending == null || notificationId != pending.correlation()) {
            return -1;
        }
        pending = null;
        long lagNanos = now.nanos() - pendingSinceNanos;
        notifyPeer(now, out);
        return lagNanos;
    }

    /// Returns the age of the oldest write that the peer has not fetched, as far as this node knows.
    ///
    /// @return the age in nanoseconds, or 0 if the peer has fetched all writes
    long replicationLagNanos(Now now) {
        if (pending != null) {
            return now.nanos() - pendingSinceNanos;
        }
        return unannouncedPartitions.isEmpty() ? 0 : now.nanos() - unannouncedSinceNanos;
    }
}
