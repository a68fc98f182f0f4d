package io.murmur.actor.replica;

import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.ReplicaLimits;
import java.util.function.Supplier;
import org.apache.pekko.persistence.typed.SnapshotAdapter;

/// Converts the state of a lane to and from snapshot bytes. The state is encoded as soon as the snapshot is taken,
/// because it keeps changing while the snapshot is written.
final class LaneSnapshots implements SnapshotAdapter<LaneState> {

    private final Supplier<LaneState> emptyState;
    private final ReplicaLimits limits;

    LaneSnapshots(Supplier<LaneState> emptyState, ReplicaLimits limits) {
        this.emptyState = emptyState;
        this.limits = limits;
    }

    @Override
    public Object toJournal(LaneState state) {
        return state.toBytes();
    }

    @Override
    public LaneState fromJournal(Object stored) {
        if (stored instanceof byte[] bytes) {
            LaneState state = emptyState.get();
            state.restore(bytes, limits);
            return state;
        }
        throw new IllegalStateException("the snapshot of a lane is a " + stored.getClass() + ", not bytes");
    }
}
