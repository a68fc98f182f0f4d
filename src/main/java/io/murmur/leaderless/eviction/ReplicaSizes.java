package io.murmur.leaderless.eviction;

import io.murmur.capacity.Capacities;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Counts the keys, bytes and tombstones of a lane's replicas, and reports them to [Capacities]. Not thread-safe.
///
/// The sums are not stored. After a start, this class counts the index of each partition in short steps, and then
/// follows the lane's changes. It counts again in these cases:
///
/// | case | partitions |
/// |---|---|
/// | a plan has added or removed a namespace, or changed a protocol | all |
/// | a corrupt or lost row was repaired, whose earlier size is not known | that of the row |
/// | a namespace refuses writes, and keys may have expired since the last count | those with such keys |
/// | keys may have expired, and cannot be purged because a replica is unreachable or moves | those with such keys |
/// | the wall clock has gone back, so that keys were wrongly counted as expired | all |
///
/// A replica reports only while it is complete. The sums of a fallback node or a joining node are kept, but not
/// reported.
public final class ReplicaSizes {

    /// The number of index rows that one step counts.
    private static final int ROWS_PER_STEP = 1024;

    /// The interval in which databases without a limit are reported.
    private static final long REVIEW_MILLIS = 250;

    /// The minimum time between two counts of a partition that look for expired keys.
    private static final long EXPIRY_RECOUNT_MILLIS = 1_000;

    /// The same for a partition that cannot be purged. That count only corrects figures, so it can be rarer.
    private static final long UNPURGED_RECOUNT_MILLIS = 60_000;

    /// The age up to which a write counts as a use of its key when it arrives. Older writes come from repair or a move.
    private static final long RECENT_WRITE_MILLIS = 10_000;

    private final List<Integer> partitions;
    private final NamespaceSource namespaceSource;
    private final Capacities capacities;
    private final LaneRows rows;
    private final List<PartitionSize> sizes = new ArrayList<>();
    /// The entries of `sizes`, indexed by partition.
    private final @Nullable PartitionSize[] byPartition;

    private Namespaces namespaces;
    private List<LaneNamespace> leaderless = List.of();
    /// The capacity of each namespace, by its index.
    private List<NamespaceCapacity> byNamespace = List.of();

    /// For each namespace, by its index, the number of keys that other nodes have evicted from this lane.
    private long[] evictionsReceived = {};

    private @Nullable PartitionMap reviewedMap;
    private boolean wasComplete;
    private long nextReviewNanos;
    private boolean mayHaveCountDue;
    /// The position in `sizes` of the partition that is being counted.
    private int countPosition;

    /// Creates the sizes of a lane that has just started.
    ///
    /// @param partitions the partitions of the lane, ascending
    public ReplicaSizes(
            List<Integer> partitions, NamespaceSource namespaces, Capacities capacities, LaneRows rows, Now now) {
        this.partitions = List.copyOf(partitions);
        this.namespaceSource = namespaces;
        this.capacities = capacities;
        this.rows = rows;
        this.byPartition = new PartitionSize[partitions.stream().reduce(0, Math::max) + 1];
        this.namespaces = namespaces.current();
        beginCount(now);
    }

    private void beginCount(Now now) {
        List<LaneNamespace> stored = new ArrayList<>();
        List<NamespaceCapacity> all = new ArrayList<>();
        for (Namespace namespace : namespaces.all()) {
            NamespaceCapacity capacity =
                    isCounted(namespace) ? capacities.of(namespace.name()) : NamespaceCapacity.UNLIMITED;
            if (isCounted(namespace)) {
                stored.add(new LaneNamespace(all.size(), namespace.name(), capacity));
            }
            all.add(capacity);
        }
        leaderless = List.copyOf(stored);
        byNamespace = List.copyOf(all);
        evictionsReceived = new long[all.size()];
        sizes.clear();
        for (int partition : partitions) {
            PartitionSize size = new PartitionSize(partition, all.size(), now);
            sizes.add(size);
            byPartition[partition] = size;
        }
        mayHaveCountDue = true;
        nextReviewNanos = now.nanos();
    }

    /// Withdraws all reports, because the lane stops or counts from the beginning.
    public void withdraw() {
        sizes.forEach(size -> size.setReporting(false, leaderless));
    }

    /// Follows changes of the namespaces and of the partition map. Must be called before each batch.
    ///
    /// @param isComplete false while this node lacks data, or its start is not confirmed
    /// @return whether the reports were brought up to date, which happens a few times per second
    @SuppressWarnings("ReferenceEquality") // Namespaces and maps that do not change stay the same objects.
    public boolean review(ClusterState cluster, boolean isComplete, Now now) {
        Namespaces current = namespaceSource.current();
        if (current == namespaces
                && cluster.partitionMap() == reviewedMap
                && isComplete == wasComplete
                && !now.hasReached(nextReviewNanos)) {
            return false;
        }
        if (current != namespaces) {
            follow(current, now);
        }
        reviewedMap = cluster.partitionMap();
        wasComplete = isComplete;
        nextReviewNanos = now.nanosAfterMillis(REVIEW_MILLIS);
        List<LaneNamespace> refusing =
                leaderless.stream().filter(ReplicaSizes::isRefusing).toList();
        for (PartitionSize size : sizes) {
            size.setReporting(isComplete && cluster.isReplica(size.partition()), leaderless);
            for (LaneNamespace namespace : leaderless) {
                size.report(namespace.index(), Key.ALL_DATABASES, namespace.capacity());
            }
            reviewExpiry(size, refusing, now);
            reviewUnpurged(size, cluster, now);
            mayHaveCountDue |= size.isCountDue(now);
        }
        return true;
    }

    private void follow(Namespaces current, Now now) {
        boolean isSameLayout = layoutOf(current).equals(layoutOf(namespaces));
        namespaces = current;
        if (!isSameLayout) {
            withdraw();
            beginCount(now);
        }
    }

    private static List<String> layoutOf(Namespaces namespaces) {
        return namespaces.all().stream()
                .map(namespace -> namespace.describe() + isCounted(namespace))
                .toList();
    }

    private static boolean isCounted(Namespace namespace) {
        return namespace.isLeaderless() && !namespace.isHidden();
    }

    private static boolean isRefusing(LaneNamespace namespace) {
        for (int limited = namespace.capacity().limitedDatabases(); limited != 0; limited &= limited - 1) {
            Room room = namespace.capacity().room(Integer.numberOfTrailingZeros(limited));
            if (room == Room.HEADROOM || room == Room.NONE) {
                return true;
            }
        }
        return false;
    }

    /// Removes expired keys from the sums of a full namespace by counting again. This replica must not delete them,
    /// because another replica may have acknowledged a later expiry time.
    private static void reviewExpiry(PartitionSize size, List<LaneNamespace> refusing, Now now) {
        Tally tally = size.counted();
        if (tally == null) {
            return;
        }
        boolean isOutdated = now.wallMillis() < tally.beganMillis() - EXPIRY_RECOUNT_MILLIS;
        for (LaneNamespace namespace : refusing) {
            isOutdated |= tally.earliestExpiry(namespace.index()) <= now.wallMillis();
        }
        if (isOutdated) {
            size.countAgainAfter(EXPIRY_RECOUNT_MILLIS, now);
        }
    }

    /// Turns expired keys that cannot be purged into tombstones by counting again. Otherwise they would count as keys
    /// for as long as a replica is away.
    private void reviewUnpurged(PartitionSize size, ClusterState cluster, Now now) {
        Tally tally = size.counted();
        if (tally == null
                || leaderless.stream()
                        .allMatch(namespace -> tally.earliestExpiry(namespace.index()) > now.wallMillis())) {
            return;
        }
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(size.partition());
        if (replicas.move() != null || !replicas.nodes().stream().allMatch(cluster::isReachable)) {
            size.countAgainAfter(UNPURGED_RECOUNT_MILLIS, now);
        }
    }

    /// Returns whether [#countStep] may have work.
    public boolean isCounting() {
        return mayHaveCountDue;
    }

    /// Returns whether each partition has been counted at least once.
    public boolean hasCountedAll() {
        return sizes.stream().allMatch(size -> size.counted() != null);
    }

    /// Counts about [#ROWS_PER_STEP] index rows. No batch may be in flight.
    public void countStep(Now now) {
        int rowsLeft = ROWS_PER_STEP;
        for (int skipped = 0; skipped < sizes.size(); ) {
            PartitionSize size = sizes.get(countPosition);
            if (!size.isCountDue(now)) {
                countPosition = (countPosition + 1) % sizes.size();
                skipped++;
            } else if (rowsLeft > 0) {
                rowsLeft -= size.countPage(rows, namespaces, rowsLeft, now);
                skipped = 0;
            } else {
                return;
            }
        }
        mayHaveCountDue = false;
        nextReviewNanos = now.nanos();
    }

    /// Applies a durable batch, records its writes as uses of their keys, and reports the databases with a limit.
    ///
    /// @return whether a database with a limit has changed
    public boolean onStored(List<Recorded> batch, Now now) {
        boolean hasLimit = false;
        for (Recorded recorded : batch) {
            RowChange row = recorded.row();
            if (row != null && !row.key().isElementRow()) {
                int namespace = namespaces.indexOf(row.key());
                if (PartitionSize.isChangedBy(row)) {
                    sizeOf(row.partition()).onChanged(namespace, row);
                }
                NamespaceCapacity capacity = byNamespace.get(namespace);
                boolean isLimited = row.key().isInAnyOf(capacity.limitedDatabases());
                if (isLimited && hasRecentWrite(row, now)) {
                    capacity.touch(row.key());
                }
                evictionsReceived[namespace] += isLimited && isReceivedEviction(row) ? 1 : 0;
                hasLimit |= isLimited;
            }
            if (repairsDamage(recorded)) {
                sizeOf(recorded.event().partition()).countAgain();
                mayHaveCountDue = true;
            }
        }
        if (hasLimit) {
            reportLimited(batch);
        }
        return hasLimit;
    }

    private void reportLimited(List<Recorded> batch) {
        for (LaneNamespace namespace : leaderless) {
            int limited = namespace.capacity().limitedDatabases();
            for (int i = 0; limited != 0 && i < batch.size(); i++) {
                sizeOf(batch.get(i).event().partition()).report(namespace.index(), limited, namespace.capacity());
            }
        }
    }

    /// Returns whether the key has a recent write other than a delete. This is decided by the write's timestamp,
    /// because a `passive` replica fetches new and old writes in the same way.
    private static boolean hasRecentWrite(RowChange row, Now now) {
        for (Sibling sibling : row.after().siblings()) {
            if (!sibling.isDelete()
                    && now.ownMillis() - HybridTime.millisOf(sibling.hybridTime()) < RECENT_WRITE_MILLIS) {
                return true;
            }
        }
        return false;
    }

    private static boolean isReceivedEviction(RowChange row) {
        Provenance provenance = row.provenance();
        List<Sibling> siblings = row.after().siblings();
        return siblings.size() == 1
                && siblings.getFirst().isEviction()
                && provenance != null
                && provenance.source() != Provenance.Source.WRITTEN;
    }

    /// Returns whether an event replaces a corrupt object, rewrites a missing index row, or accounts for lost rows.
    private static boolean repairsDamage(Recorded recorded) {
        RowChange row = recorded.row();
        if (row != null && recorded.event() instanceof ReplicaEvent.ObjectChanged changed) {
            Provenance provenance = row.provenance();
            return (provenance != null && provenance.source() == Provenance.Source.RESTORED)
                    || (row.before().isKnown() && changed.digest().before() == 0);
        }
        return recorded.event() instanceof ReplicaEvent.TreeCorrected;
    }

    private PartitionSize sizeOf(int partition) {
        return Objects.requireNonNull(byPartition[partition], "the partition belongs to another lane");
    }

    /// Returns the number of deleted or expired keys that are not purged yet, in the partitions that have been counted.
    public long tombstones() {
        long tombstones = 0;
        for (PartitionSize size : sizes) {
            Tally tally = size.counted();
            tombstones += tally == null ? 0 : tally.tombstones();
        }
        return tombstones;
    }

    /// Returns the limits of a key's namespace.
    public NamespaceCapacity capacityOf(Key key) {
        return byNamespace.get(namespaces.indexOf(key));
    }

    long evictionsReceived(LaneNamespace namespace) {
        return evictionsReceived[namespace.index()];
    }

    Namespaces namespaces() {
        return namespaces;
    }

    /// Returns the leaderless namespaces. The list stays the same object until all partitions are counted anew.
    List<LaneNamespace> leaderless() {
        return leaderless;
    }

    /// Returns the sizes of all partitions of the lane.
    List<PartitionSize> partitions() {
        return sizes;
    }
}
