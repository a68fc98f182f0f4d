package io.murmur.leaderless.eviction;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.capacity.Usage;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The rows, the clock and the limits of a lane with the partitions 0 and 1. This node is the first replica of
/// partition 0, and the second replica of partition 1. The namespaces are `default` and `cache`.
final class CacheLane implements LaneRows {

    static final NodeId SELF = new NodeId(1);
    static final NodeId PEER = new NodeId(2);

    /// The limit of one namespace in one database. It compares the sum of this lane's reports with `bytesMax`.
    final class Limit implements NamespaceCapacity {
        final Map<Integer, Map<Integer, Usage>> reports = new TreeMap<>();
        final Map<Key, Long> usedMillis = new TreeMap<>();
        boolean hasNothingToEvict;
        int database;
        long bytesMax = Long.MAX_VALUE;
        Evictable evictable = Evictable.ALL;

        Usage usage(int inDatabase) {
            return reports.values().stream()
                    .map(byDatabase -> byDatabase.getOrDefault(inDatabase, Usage.NONE))
                    .reduce(Usage.NONE, Usage::plus);
        }

        @Override
        public int limitedDatabases() {
            return bytesMax == Long.MAX_VALUE ? 0 : 1 << database;
        }

        @Override
        public void report(int partition, int inDatabase, Usage usage) {
            reports.computeIfAbsent(partition, _ -> new TreeMap<>()).put(inDatabase, usage);
        }

        @Override
        public void withdraw(int partition) {
            reports.remove(partition);
        }

        @Override
        public Room room(int inDatabase) {
            return excessShare(inDatabase) > 0 && evictable == Evictable.NONE ? Room.NONE : Room.FREE;
        }

        @Override
        public Evictable evictable(int inDatabase) {
            return evictable;
        }

        @Override
        public double excessShare(int inDatabase) {
            long bytes = usage(inDatabase).bytes();
            return inDatabase == database && bytes > bytesMax ? 1 - (double) bytesMax / bytes : 0;
        }

        @Override
        public void recordNothingToEvict(int inDatabase) {
            hasNothingToEvict = true;
        }

        @Override
        public void touch(Key key) {
            usedMillis.put(key, millis);
        }

        @Override
        public long idleMillis(Key key) {
            Long used = usedMillis.get(key);
            return used == null ? Long.MAX_VALUE : millis - used;
        }
    }

    private final List<TreeMap<Key, StoredObject>> partitions = List.of(new TreeMap<>(), new TreeMap<>());
    private final Map<String, Limit> limits = new TreeMap<>();
    private long counter;
    long millis = 1_000_000;
    boolean isComplete = true;
    /// Whether the index rows have the size of their values, as from feature level 13.
    boolean isMeasured = true;
    int objectsRead;
    Namespaces namespaces =
            new Namespaces(TestNamespace.active("default", 1, 1), List.of(TestNamespace.passive("cache", 1)));
    ClusterState cluster =
            TestCluster.of(SELF, TestCluster.map(1, List.of(SELF, PEER), List.of(PEER, SELF)), _ -> true);
    ReplicaSizes sizes = newSizes();

    private ReplicaSizes newSizes() {
        return new ReplicaSizes(List.of(0, 1), () -> namespaces, this::limit, this, now());
    }

    Limit limit(String namespace) {
        return limits.computeIfAbsent(namespace, _ -> new Limit());
    }

    Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    void restart() {
        sizes.withdraw();
        sizes = newSizes();
    }

    /// Lets a second pass, and counts and reports all that is due.
    void settle() {
        millis += 1_000;
        sizes.review(cluster, isComplete, now());
        while (sizes.isCounting()) {
            sizes.countStep(now());
        }
        sizes.review(cluster, isComplete, now());
    }

    void set(int partition, Key key, int valueBytes) {
        set(partition, key, valueBytes, Expiry.NEVER);
    }

    void set(int partition, Key key, int valueBytes, long expiresAt) {
        store(partition, key, object(Value.ofOwned(new byte[valueBytes]), expiresAt, millis), Provenance.Source.SENT);
    }

    void delete(int partition, Key key) {
        store(partition, key, object(null, Expiry.NEVER, millis), Provenance.Source.SENT);
    }

    /// Applies an eviction of another node.
    void receiveEviction(int partition, Key key) {
        Dot dot = new Dot(new ActorId(PEER, 2), ++counter);
        var delete = new Sibling(dot, 0, OperationId.ofEvictions(dot.actor()), null);
        store(partition, key, StoredObject.of(VersionVector.of(dot), List.of(delete)), Provenance.Source.FETCHED);
    }

    StoredObject object(@Nullable Value value, long expiresAt, long writtenMillis) {
        Dot dot = new Dot(new ActorId(SELF, 1), ++counter);
        Expiry expiry = expiresAt == Expiry.NEVER ? null : Expiry.at(expiresAt);
        var sibling = new Sibling(dot, HybridTime.atMillis(writtenMillis), new OperationId(1, counter), value, expiry);
        return StoredObject.of(VersionVector.of(dot), List.of(sibling));
    }

    /// Stores an object. As in a real lane, the change of a restored row does not contain the earlier object.
    void store(int partition, Key key, StoredObject after, Provenance.Source source) {
        StoredObject before = source == Provenance.Source.RESTORED ? StoredObject.ABSENT : stored(partition, key);
        partitions.get(partition).compute(key, (_, _) -> after.isKnown() ? after : null);
        RowChange row = new RowChange(partition, key, before, after).withProvenance(source, now());
        var event = new ReplicaEvent.ObjectChanged(
                partition, key.hash(), List.of(), 0, List.of(), row.count(), DigestChange.between(before, after));
        sizes.onStored(List.of(new Recorded(event, row, true)), now());
    }

    StoredObject stored(int partition, Key key) {
        return partitions.get(partition).getOrDefault(key, StoredObject.ABSENT);
    }

    @Override
    public boolean scan(int partition, long fromHash, BiPredicate<Key, IndexRow> visitor) {
        for (var row :
                partitions.get(partition).tailMap(Key.beforeHash(fromHash)).entrySet()) {
            IndexRow index = isMeasured ? IndexRow.measured(row.getValue(), null) : IndexRow.of(row.getValue());
            if (!visitor.test(row.getKey(), IndexRow.decode(index.encode()))) {
                break;
            }
        }
        return true;
    }

    @Override
    public StoredObject object(int partition, Key key) {
        objectsRead++;
        return stored(partition, key);
    }
}
