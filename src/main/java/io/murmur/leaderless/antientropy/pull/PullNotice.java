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
/// that happen in the meantime are collected for the next notification.
///
/// Mutable, owned by one [PullMachine].
final class PullNotice {

    private static final long NEVER = Long.MIN_VALUE;

    private final NodeId peer;
    private final Correlations numbers;
    private final RetryPolicy retryPolicy;
    private final TreeSet<Integer> unannounced = new TreeSet<>();
    private SyncMessage.@Nullable Unpushed pending;
    private Poll poll;
    private long unannouncedSinceNanos = NEVER;
    private long pendingSinceNanos = NEVER;

    PullNotice(NodeId peer, Correlations numbers, RetryPolicy retryPolicy) {
        this.peer = peer;
        this.numbers = numbers;
        this.retryPolicy = retryPolicy;
        this.poll = new Poll(List.of(peer), 1, retryPolicy);
    }

    void written(List<Integer> partitions, ClusterState cluster, Now now, Outputs<?> out) {
        for (Integer partition : partitions) {
            if (cluster.isReplica(partition) && cluster.partitionMap().isReplica(peer, partition)) {
                // Keep the time of the oldest unannounced write. The replication lag is measured from it.
                unannouncedSinceNanos = unannounced.isEmpty() ? now.nanos() : unannouncedSinceNanos;
                unannounced.add(partition);
            }
        }
        notifyPeer(now, out);
    }

    private void notifyPeer(Now now, Outputs<?> out) {
        if (pending == null && !unannounced.isEmpty()) {
            pending = new SyncMessage.Unpushed(numbers.next(), List.copyOf(unannounced));
            poll = new Poll(List.of(peer), 1, retryPolicy);
            pendingSinceNanos = unannouncedSinceNanos;
            unannounced.clear();
            poll.ask(pending, now, out);
        }
    }

    void tick(Now now, Outputs<?> out) {
        if (pending != null && poll.tick(now)) {
            poll.ask(pending, now, out);
        }
    }

    /// Handles the peer's confirmation of a notification, and sends the next notification if there are new writes.
    ///
    /// @return the nanoseconds since the oldest confirmed write, or a negative number if that notification is not
    ///     pending
    long confirmed(long confirmedNumber, Now now, Outputs<?> out) {
        if (pending == null || confirmedNumber != pending.correlation()) {
            return -1;
        }
        pending = null;
        long lag = now.nanos() - pendingSinceNanos;
        notifyPeer(now, out);
        return lag;
    }

    /// Returns the age of the oldest write that the peer has not fetched, as far as this node knows.
    ///
    /// @return the age in nanoseconds, or 0 if the peer has fetched all writes
    long behindNanos(Now now) {
        if (pending != null) {
            return now.nanos() - pendingSinceNanos;
        }
        return unannounced.isEmpty() ? 0 : now.nanos() - unannouncedSinceNanos;
    }
}
