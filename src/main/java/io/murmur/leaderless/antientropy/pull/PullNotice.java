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

/// What one peer still has to fetch from this node, and since when.
///
/// Nothing open -> Open: something was written, and the peer is told. Open -> Open: time has passed, and it is told
/// once more. Open -> Nothing open, or Open again with what was written meanwhile: it has fetched all it was told of.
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

    /// The peer has fetched what a telling said.
    ///
    /// @return nanoseconds since the first of it was written; negative if that telling is not open
    long confirmed(long confirmedNumber, Now now, Outputs<?> out) {
        if (open == null || confirmedNumber != open.correlation()) {
            return -1;
        }
        open = null;
        long lag = now.nanos() - toldSinceNanos;
        tell(now, out);
        return lag;
    }

    /// How long the first write that the peer has not fetched has been here, as far as this node knows.
    ///
    /// @return nanoseconds; 0 if it has fetched all
    long behindNanos(Now now) {
        if (open != null) {
            return now.nanos() - toldSinceNanos;
        }
        return untold.isEmpty() ? 0 : now.nanos() - untoldSinceNanos;
    }
}
