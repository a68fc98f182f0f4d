package io.murmur.sim;

import io.murmur.capacity.Capacities;
import io.murmur.leaderless.eviction.LaneEvictor;
import io.murmur.leaderless.eviction.LaneRows;
import io.murmur.leaderless.eviction.ReplicaSizes;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Counts and evicts the keys of one simulated lane, as the real actor does between its batches.
final class SimEviction implements LaneRows {

    static final long TICK_MILLIS = 50;

    private final SimCluster cluster;
    private final SimNode node;
    private final ReplicaSizes sizes;
    private final LaneEvictor evictor;
    /// The digests that the last step has examined.
    private final TreeMap<Key, Long> examined = new TreeMap<>();

    SimEviction(SimCluster cluster, SimNode node, LaneState state, Capacities capacities) {
        List<Integer> partitions =
                state.replicas().stream().map(ReplicaState::partition).toList();
        this.cluster = cluster;
        this.node = node;
        this.sizes = new ReplicaSizes(partitions, node::namespaces, capacities, this, node.now());
        this.evictor = new LaneEvictor(sizes, this);
    }

    /// Returns the evictions for the next batch. The lane itself must refuse them while the node may create no events.
    List<ReplicaRequest.Evict> beforeBatch(int requests) {
        if (sizes.isCounting()) {
            sizes.countStep(node.now());
        }
        sizes.review(node.known(), node.isSource(), node.now());
        List<ReplicaRequest.Evict> evictions = evictor.step(node.known(), () -> true, requests, node.now());
        examined.clear();
        evictions.forEach(eviction -> examined.put(eviction.key(), eviction.digest()));
        return evictions;
    }

    /// Records the evictions of a batch that has just been decided.
    void onDecided(List<Recorded> batch) {
        for (Recorded recorded : batch) {
            RowChange row = recorded.row();
            Provenance provenance = row == null ? null : row.provenance();
            if (row != null && provenance != null && provenance.source() == Provenance.Source.WRITTEN) {
                row.after().siblings().stream()
                        .filter(sibling -> sibling.isEviction() && !row.before().holds(sibling.dot()))
                        .forEach(delete -> noteEviction(row, delete));
            }
        }
    }

    private void noteEviction(RowChange row, Sibling delete) {
        String namespace = node.namespaces().of(row.key()).name();
        cluster.history()
                .note(new Fact.Evicted(
                        row.key(),
                        Objects.requireNonNull(cluster.limit()).evictableIn(namespace),
                        Objects.requireNonNull(examined.get(row.key())),
                        row.before(),
                        delete,
                        node.closed().isEmpty()));
    }

    void onStored(List<Recorded> batch) {
        sizes.onStored(batch, node.now());
    }

    long tombstones() {
        return sizes.tombstones();
    }

    /// Half of the keys have an index row of an earlier release, without the size of their values.
    @Override
    public boolean scan(int partition, long fromHash, BiPredicate<Key, IndexRow> visitor) {
        for (Key key : node.disk().keys()) {
            StoredObject object = node.disk().object(key);
            if (node.partitionOf(key) == partition
                    && Long.compareUnsigned(key.hash(), fromHash) >= 0
                    && object.isKnown()
                    && !visitor.test(
                            key, key.hash() % 2 == 0 ? IndexRow.of(object) : IndexRow.measured(object, null))) {
                break;
            }
        }
        return true;
    }

    @Override
    public @Nullable StoredObject object(int partition, Key key) {
        return node.disk().corrupt().contains(key) ? null : node.disk().object(key);
    }
}
