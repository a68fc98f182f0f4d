package io.murmur.leaderless.antientropy.pull;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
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
    private final Patience patience;
    private final TreeSet<Integer> untold = new TreeSet<>();
    private SyncMessage.@Nullable Unpushed open;
    private Poll poll;
    private long untoldSinceNanos = NEVER;
    private long toldSinceNanos = NEVER;

    PullNotice(NodeId peer, Correlations numbers, Patience patience) {
        this.peer = peer;
        this.numbers = numbers;
        this.patience = patience;
        this.poll = new Poll(List.of(peer), 1, patience);
    }

    void written(List<Integer> partitions, ClusterState cluster, Now now, Outputs<?> out) {
        for (Integer partition : partitions) {
            if (cluster.isReplica(partition) && cluster.partitionMap().isReplica(peer, partition)) {
                untoldSinceNanos = untold.isEmpty() ? now.nanos() : untoldSinceNanos;
                untold.add(partition);
            }
        }
        tell(now, out);
    }

    private void tell(Now now, Outputs<?> out) {
        if (open == null && !untold.isEmpty()) {
            open = new SyncMessage.Unpushed(numbers.next(), List.copyOf(untold));
            poll = new Poll(List.of(peer), 1, patience);
            toldSinceNanos = untoldSinceNanos;
            untold.clear();
            poll.ask(open, now, out);
        }
    }

    void tick(Now now, Outputs<?> out) {
        if (open != null && poll.tick(now)) {
            poll.ask(open, now, out);
        }
    }

    /// Handles the peer's confirmation of a notification, and sends the next notification if there are new writes.
    ///
    /// @return the nanoseconds since the oldest confirmed write, or a negative number if that notification is not
    ///     pending
    long confirmed(long confirmedNumber, Now now, Outputs<?> out) {
        if (open == null || confirmedNumber != open.correlation()) {
            return -1;
        }
        open = null;
        long lag = now.nanos() - toldSinceNanos;
        tell(now, out);
        return lag;
    }

    /// Returns the age of the oldest write that the peer has not fetched, as far as this node knows.
    ///
    /// @return the age in nanoseconds, or 0 if the peer has fetched all writes
    long behindNanos(Now now) {
        if (open != null) {
            return now.nanos() - toldSinceNanos;
        }
        return untold.isEmpty() ? 0 : now.nanos() - untoldSinceNanos;
    }
}
