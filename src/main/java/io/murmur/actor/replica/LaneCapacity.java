package io.murmur.actor.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.eviction.LaneEvictor;
import io.murmur.leaderless.eviction.LaneRows;
import io.murmur.leaderless.eviction.ReplicaSizes;
import io.murmur.leaderless.eviction.VictimChecks;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Runs a lane's [ReplicaSizes] and [LaneEvictor] between its batches, and paces them. Not thread-safe.
///
/// They run on the lane's thread, because the thread of the other background work yields to clients. A cache would
/// outgrow its limit under load.
final class LaneCapacity {

    /// Counting pauses for this multiple of the time that its last step took, except for the first count of an idle
    /// node. A full namespace with expiring keys counts again for as long as it refuses writes.
    private static final int COUNT_PAUSE_FACTOR = 9;

    /// For how long after its last request a lane counts as serving clients.
    private static final long SERVING_MILLIS = 100;

    /// For how long a lane watches the limits closely after a change. Other nodes report their sizes late.
    private static final long WATCH_MILLIS = 2_000;

    private final ReplicaDependencies dependencies;
    private final LaneActor.Lane lane;
    private final LaneRows rows;
    private final VictimChecks checks;
    private ReplicaSizes sizes;
    private LaneEvictor evictor;
    private long nextCountNanos;
    private long servingUntilNanos;
    private long readsSeen;
    private long watchUntilNanos;
    private boolean storesValueBytes;

    LaneCapacity(ReplicaDependencies dependencies, LaneActor.Lane lane, Outputs<?> out) {
        this.dependencies = dependencies;
        this.lane = lane;
        this.rows = new IndexedRows(dependencies.dataDirectory().objects());
        this.checks = new VictimChecks(
                rows,
                lane.namespaces(),
                out,
                Safeguards.ALL,
                ThreadLocalRandom.current().nextLong());
        Now now = dependencies.clock().now();
        this.sizes = newSizes(now);
        this.evictor = new LaneEvictor(sizes, rows, checks);
        this.nextCountNanos = now.nanos();
        this.servingUntilNanos = now.nanos();
        this.watchUntilNanos = now.nanos();
    }

    private ReplicaSizes newSizes(Now now) {
        return new ReplicaSizes(lane.partitions(), lane.namespaces(), dependencies.capacities(), rows, now);
    }

    /// Counts from the beginning, because the lane has recovered from its journal.
    void restart() {
        sizes.withdraw();
        sizes = newSizes(dependencies.clock().now());
        evictor = new LaneEvictor(sizes, rows, checks);
    }

    /// Does the work that is due before a batch.
    ///
    /// @param queued the number of commands in the lane's inbox
    void beforeBatch(int queued) {
        Now now = dependencies.clock().now();
        if (sizes.isCounting() && now.hasReached(nextCountNanos)) {
            sizes.countStep(now);
            long endNanos = dependencies.clock().nanos();
            boolean pauses = isServing(now) || sizes.hasCountedAll();
            nextCountNanos = endNanos + (pauses ? COUNT_PAUSE_FACTOR * (endNanos - now.nanos()) : 0);
        }
        ClusterState cluster = dependencies.cluster().get();
        ReplicaGate gate = dependencies.gate();
        if (sizes.review(cluster, gate.hasCompleteData(), now)) {
            dependencies.statistics().tombstones(lane.number(), sizes.tombstones());
        }
        evictor.step(cluster, gate::mayDelete, queued, now);
        if (evictor.isActive()) {
            watchUntilNanos = now.nanosAfterMillis(WATCH_MILLIS);
        }
    }

    /// See [VictimChecks#onReply].
    ReplicaRequest.@Nullable Merge onReply(NodeId from, ReplicaReply reply) {
        return checks.onReply(from, reply, dependencies.clock().now());
    }

    /// Returns the evictions for the batch that has just been gathered.
    List<ReplicaRequest.Evict> takeEvictions() {
        return checks.takeConfirmed(
                dependencies.cluster().get(), dependencies.clock().now());
    }

    /// Returns whether clients are being served. Reads bypass the lane, but their coordinators share its threads.
    private boolean isServing(Now now) {
        long reads = dependencies.statistics().reads();
        if (reads != readsSeen) {
            readsSeen = reads;
            servingUntilNanos = now.nanosAfterMillis(SERVING_MILLIS);
        }
        return !now.hasReached(servingUntilNanos);
    }

    void onBatchDecided(LaneBatch batch) {
        Now now = dependencies.clock().now();
        servingUntilNanos = now.nanosAfterMillis(SERVING_MILLIS);
        if (sizes.onStored(batch.recorded(), now)) {
            watchUntilNanos = now.nanosAfterMillis(WATCH_MILLIS);
        }
    }

    void onEvicted(Key key) {
        sizes.capacityOf(key).recordEvictions(key.database(), 1);
    }

    /// Returns whether the lane should go on at once, even if it has no request.
    boolean hasMoreWork(Now now) {
        return evictor.hasMoreWork()
                || checks.hasMoreConfirmed()
                || (sizes.isCounting() && now.hasReached(nextCountNanos));
    }

    /// Returns whether work may become due within milliseconds.
    boolean isBusy(Now now) {
        return sizes.isCounting() || !now.hasReached(watchUntilNanos);
    }

    /// Returns whether index rows may contain the size of their values, which earlier releases cannot read.
    boolean storesValueBytes() {
        storesValueBytes = storesValueBytes
                || Feature.SIZE_LIMITS.isAvailableAt(
                        dependencies.dataDirectory().level());
        return storesValueBytes;
    }
}
