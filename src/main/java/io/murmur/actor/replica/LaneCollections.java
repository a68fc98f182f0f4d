package io.murmur.actor.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.PendingCollections;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.machine.Now;
import io.murmur.storage.failure.Remedy;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Paces the background work of a lane's large collections. Not thread-safe.
final class LaneCollections {
    private static final Logger LOG = LoggerFactory.getLogger(LaneCollections.class);

    /// The shortest time from one step of background work to the next.
    private static final long PAUSE_MILLIS = 15;

    private static final int COLLECTIONS_PER_STEP = 8;

    /// The time between two looks at the collections whose work is for later.
    private static final long WAKE_MILLIS = 10_000;

    /// The number of fetched rows from which merging them counts as background work.
    private static final int BULK_ROWS_MIN = 128;

    /// For how long after another request the lane counts as serving clients.
    private static final long SERVING_MILLIS = 1_000;

    /// For how long after its last step a partition counts as freeing rows. The other replicas may be behind.
    private static final long FREEING_MILLIS = 5_000;

    private final ReplicaDependencies dependencies;
    private final RowStore store;
    private PendingCollections pending = new PendingCollections();
    private final ArrayDeque<ReplicaRequest.Change> fetched = new ArrayDeque<>();

    /// When the current batch began, if it has background work.
    private @Nullable Long stepBeganNanos;

    private long servingUntilNanos;
    private long nextStepNanos;
    private long nextWakeNanos;
    private boolean hasLoggedDamage;

    LaneCollections(ReplicaDependencies dependencies, ObjectLoader objects) {
        this.dependencies = dependencies;
        this.store = new TableRows(dependencies.dataDirectory().objects(), objects::load, this::report);
        this.nextStepNanos = dependencies.clock().nanos();
        this.servingUntilNanos = nextStepNanos;
        this.nextWakeNanos = nextStepNanos;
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
        for (Recorded recorded : batch.recorded()) {
            if (!recorded.localRows().isEmpty()) {
                pending.onStored(recorded.localRows());
            }
            RowChange row = stepBeganNanos == null ? null : recorded.row();
            if (row != null
                    && row.key().isElementRow()
                    && row.after().siblings().isEmpty()) {
                dependencies
                        .statistics()
                        .freeingUntil(
                                row.partition(), dependencies.clock().now().nanosAfterMillis(FREEING_MILLIS));
            }
        }
    }

    boolean hasWork() {
        return !pending.isEmpty() || !fetched.isEmpty();
    }

    /// Returns whether a request waits for a later [step][#takeStep]. Each exchange has one such page at a time.
    boolean defers(ReplicaRequest.Change request, Now now) {
        if (request instanceof ReplicaRequest.MergeRows page && page.askedAt() != ReplicaRequest.Merge.UNASKED) {
            return isBulk(page.delta(), now) && fetched.add(page);
        }
        if (request instanceof ReplicaRequest.SpoolRows page) {
            // A page that another replica has passed on must keep its place, because its sender does not wait.
            boolean isOwn = page.askedAt() != ReplicaRequest.Merge.UNASKED;
            return isOwn && !page.page().hasMore() && isBulk(page.page(), now) && fetched.add(page);
        }
        onServing(now);
        return false;
    }

    private boolean isBulk(RowDelta page, Now now) {
        return page.rows().size() >= BULK_ROWS_MIN && !now.hasReached(servingUntilNanos);
    }

    /// Notes that the lane has requests of clients.
    void onServing(Now now) {
        servingUntilNanos = now.nanosAfterMillis(SERVING_MILLIS);
    }

    /// Leaves clients at least two thirds of the lane's time.
    void onBatchEnded(Now now) {
        if (stepBeganNanos != null && !now.hasReached(servingUntilNanos)) {
            nextStepNanos = now.nanos() + Math.max(nextStepNanos - now.nanos(), 2 * (now.nanos() - stepBeganNanos));
        }
        stepBeganNanos = null;
    }

    /// Returns the requests for the next step, if it is due.
    List<? extends ReplicaRequest.Change> takeStep(Now now) {
        if (now.hasReached(nextWakeNanos)) {
            nextWakeNanos = now.nanosAfterMillis(WAKE_MILLIS);
            pending.wakeWaiting();
        }
        if (!hasWork() || !now.hasReached(nextStepNanos)) {
            return List.of();
        }
        nextStepNanos = now.nanosAfterMillis(PAUSE_MILLIS);
        stepBeganNanos = now.nanos();
        if (!fetched.isEmpty()) {
            return List.of(fetched.remove());
        }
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
