package io.murmur.actor.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.PendingCollections;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.machine.Now;
import io.murmur.storage.failure.Remedy;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Paces the background work of a lane's large collections. Not thread-safe.
final class LaneCollections {
    private static final Logger LOG = LoggerFactory.getLogger(LaneCollections.class);

    /// The pause between two steps of background work.
    private static final long PAUSE_MILLIS = 15;

    private static final int COLLECTIONS_PER_STEP = 8;

    private final ReplicaDependencies dependencies;
    private final RowStore store;
    private PendingCollections pending = new PendingCollections();
    private long nextStepNanos;
    private boolean hasLoggedDamage;

    LaneCollections(ReplicaDependencies dependencies, ObjectLoader objects) {
        this.dependencies = dependencies;
        this.store = new TableRows(dependencies.dataDirectory().objects(), objects::load, this::report);
        this.nextStepNanos = dependencies.clock().nanos();
    }

    /// Finds the work that was left when the lane stopped.
    void restart(List<Integer> partitions) {
        pending = new PendingCollections();
        for (int partition : partitions) {
            try {
                pending.load(store, partition);
            } catch (RowStore.Damaged _) {
                // The work continues when a command uses the collection.
            }
        }
    }

    void onBatchDurable(LaneBatch batch) {
        batch.recorded().forEach(recorded -> pending.onStored(recorded.localRows()));
    }

    boolean hasWork() {
        return !pending.isEmpty();
    }

    /// Returns the requests for the next step, if it is due.
    List<ReplicaRequest.MaintainRows> takeStep(Now now) {
        if (!hasWork() || !now.hasReached(nextStepNanos)) {
            return List.of();
        }
        nextStepNanos = now.nanosAfterMillis(PAUSE_MILLIS);
        ClusterState cluster = dependencies.cluster().get();
        return pending.next(COLLECTIONS_PER_STEP).stream()
                .map(key -> {
                    int partition = cluster.partitionOf(key);
                    return new ReplicaRequest.MaintainRows(
                            new Routing(Routing.NO_REPLY, partition, cluster.epochOf(partition)), key);
                })
                .toList();
    }

    RowStore store() {
        return store;
    }

    private void report(IOException corrupt) {
        dependencies.statistics().damaged();
        if (!hasLoggedDamage) {
            hasLoggedDamage = true;
            LOG.error(
                    "The index of a large collection is damaged: {}. While the other nodes hold the" + " data, {}",
                    corrupt.getMessage(),
                    Remedy.REFILL);
        }
    }
}
