package io.murmur.leaderless.eviction;

import io.murmur.capacity.Cutoff;
import io.murmur.capacity.Evictable;
import io.murmur.capacity.EvictionPace;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.capacity.Usage;
import io.murmur.capacity.VictimSearch;
import io.murmur.capacity.VictimSearch.Found;
import io.murmur.capacity.Victims;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Chooses the keys that a lane evicts, in the partitions of which this node is the first reachable replica. Each side
/// of a network partition therefore chooses for itself. Two nodes may evict the same key, which is like two deletes.
///
/// A *pool* is one database of one namespace in all of these partitions. The amount to evict is computed for each
/// pool, and a step serves one pool. Once [VictimChecks] has confirmed the victims, their deletes join a batch of
/// the lane and share its sync. A larger batch takes more evictions, so eviction keeps up with clients. Not
/// thread-safe.
public final class LaneEvictor {

    /// A pool evicts when the amount that is due reaches this fraction of a batch of evictions ([EvictionPace]).
    private static final double PHASE = 0.5;

    /// A step examines enough candidates for this number of victims, even if it needs fewer.
    private static final int VICTIMS_MIN = 16;

    /// The limits of the number of victims that a step aims for. Between them, it is twice the number of requests.
    private static final int STEP_VICTIMS_IDLE = 128;

    private static final int STEP_VICTIMS_MAX = 1024;

    /// While more than `BACKLOG_REQUESTS` requests wait, a step aims for only `STEP_VICTIMS_BACKLOG` victims if the
    /// namespace replicates its writes before the reply.
    private static final int BACKLOG_REQUESTS = 2048;

    private static final int STEP_VICTIMS_BACKLOG = 64;

    /// The number of partitions that one step samples.
    private static final int STEP_SAMPLES_MAX = 8;

    /// While writes wait for eviction, a lane ignores its [FairShare] if the excess is below this fraction of the
    /// data. The reason is that the other nodes may have only keys that are too recently used to evict. With a
    /// larger excess, too many keys would be lost if every node removed all of it.
    private static final double TAKEOVER_SHARE_MAX = 0.1;

    /// The pause after a search that found nothing. It grows with the work of that search.
    private static final long PAUSE_MILLIS_MIN = 100;

    private static final long PAUSE_ROWS_PER_MILLI = 50;

    /// The eviction of one namespace in one database.
    private static final class Pool {
        private final LaneNamespace namespace;
        private final int database;
        private final Sweep sweep;
        private final EvictionPace pace;
        private final FairShare fairShare = new FairShare();
        private final List<PartitionSize> partitions = new ArrayList<>();
        private boolean isAboveLimit;
        private long dueBytes;
        private boolean foundNothing;
        private long pauseEndNanos;
        private Usage usage = Usage.NONE;

        Pool(LaneNamespace namespace, int database, LaneRows rows, Now now) {
            this.namespace = namespace;
            this.database = database;
            this.sweep = new Sweep(namespace, database, rows);
            this.pace = new EvictionPace(PHASE, now.nanos());
        }
    }

    private final ReplicaSizes sizes;
    private final LaneRows rows;
    private final VictimChecks checks;
    /// The pools that have been above their limit. The pool that was served last is at the end.
    private final List<Pool> pools = new ArrayList<>();
    private List<LaneNamespace> namespaces = List.of();
    /// For each entry of `namespaces`, the bit mask of the databases that have a pool.
    private int[] pooledDatabases = {};

    private boolean isActive;
    private boolean hasMoreWork;

    public LaneEvictor(ReplicaSizes sizes, LaneRows rows, VictimChecks checks) {
        this.sizes = sizes;
        this.rows = rows;
        this.checks = checks;
    }

    /// Chooses the next victims, and starts their checks. No batch may be in flight.
    ///
    /// @param mayEvict whether the lane may create deletes at the moment
    /// @param requests the number of other requests that wait for the lane
    public void step(ClusterState cluster, BooleanSupplier mayEvict, int requests, Now now) {
        isActive = false;
        hasMoreWork = false;
        if (!findExcess(now) || !mayEvict.getAsBoolean()) {
            return;
        }
        Pool served = null;
        for (Pool pool : pools) {
            boolean isDue = pool.isAboveLimit && isDue(pool, cluster, now);
            if (pool.isAboveLimit) {
                sample(pool, cluster, now);
            }
            hasMoreWork |= isDue && served != null;
            served = isDue && served == null ? pool : served;
        }
        if (served == null || checks.isFull()) {
            hasMoreWork = false;
            return;
        }
        pools.remove(served);
        pools.add(served);
        serve(served, cluster, victimsMaxOf(served, requests), now);
    }

    /// Samples some of the partitions that need it, and evicts a key that exceeds the whole limit.
    private void sample(Pool pool, ClusterState cluster, Now now) {
        NamespaceCapacity capacity = pool.namespace.capacity();
        Evictable evictable = capacity.evictable(pool.database);
        int samplesLeft = evictable == Evictable.NONE ? 0 : STEP_SAMPLES_MAX;
        for (PartitionSize size : pool.partitions) {
            if (samplesLeft > 0 && capacity.needsSample(size.partition(), pool.database)) {
                samplesLeft--;
                hasMoreWork = true;
                evict(pool, pool.sweep.sample(size.partition(), sizes.namespaces(), evictable), cluster, now);
            }
        }
    }

    /// Returns the number of victims that a step may aim for. The deletes of an `active` namespace become requests of
    /// the other replicas. If a backlog made the steps larger, the nodes would flood each other's lanes.
    private int victimsMaxOf(Pool pool, int requests) {
        Namespace namespace = sizes.namespaces().all().get(pool.namespace.index());
        if (requests > BACKLOG_REQUESTS && namespace.replicatesBeforeReply(1)) {
            return STEP_VICTIMS_BACKLOG;
        }
        return Math.clamp(2L * requests, STEP_VICTIMS_IDLE, STEP_VICTIMS_MAX);
    }

    /// Returns whether the last step has found an excess that this lane can reduce. The next step should follow soon.
    public boolean isActive() {
        return isActive;
    }

    /// Returns whether the last step may have left work, so that the next step should follow at once.
    public boolean hasMoreWork() {
        return hasMoreWork;
    }

    /// Returns whether any limit is exceeded, and brings the pools up to date.
    @SuppressWarnings("ReferenceEquality") // The list stays the same object while the namespaces do not change.
    private boolean findExcess(Now now) {
        if (namespaces != sizes.leaderless()) {
            namespaces = sizes.leaderless();
            pooledDatabases = new int[namespaces.size()];
            pools.clear();
        }
        for (int i = 0; i < namespaces.size(); i++) {
            NamespaceCapacity capacity = namespaces.get(i).capacity();
            for (int unpooled = capacity.limitedDatabases() & ~pooledDatabases[i];
                    unpooled != 0;
                    unpooled &= unpooled - 1) {
                int database = Integer.numberOfTrailingZeros(unpooled);
                if (capacity.excessShare(database) > 0) {
                    pools.add(new Pool(namespaces.get(i), database, rows, now));
                    pooledDatabases[i] |= 1 << database;
                }
            }
        }
        boolean hasExcess = false;
        for (Pool pool : pools) {
            NamespaceCapacity capacity = pool.namespace.capacity();
            boolean isAboveLimit =
                    capacity.excessShare(pool.database) > 0 && capacity.evictable(pool.database) != Evictable.NONE;
            if (!isAboveLimit) {
                pool.dueBytes = pool.pace.bytesDue(0, pool.usage, now.nanos());
                pool.sweep.clear();
            }
            pool.isAboveLimit = isAboveLimit;
            hasExcess |= isAboveLimit;
        }
        return hasExcess;
    }

    private static boolean isFirstReachable(ClusterState cluster, int partition) {
        for (NodeId replica : cluster.replicasOf(partition).nodes()) {
            if (cluster.isReachable(replica)) {
                return replica.equals(cluster.self());
            }
        }
        return false;
    }

    /// Computes the bytes that a pool owes, and returns whether it should evict now.
    private boolean isDue(Pool pool, ClusterState cluster, Now now) {
        List<PartitionSize> all = sizes.partitions();
        Namespace namespace = sizes.namespaces().all().get(pool.namespace.index());
        pool.partitions.clear();
        for (PartitionSize size : all) {
            if (isFirstReachable(cluster, size.partition())
                    && VictimChecks.canConfirm(namespace, size.partition(), cluster)) {
                pool.partitions.add(size);
            }
        }
        pool.usage = usageIn(pool.partitions, pool);
        double share = pool.namespace.capacity().excessShare(pool.database);
        double averageBytes = (double) usageIn(all, pool).bytes() / Math.max(1, countReporting(all));
        long fairBytes = (long) ((1 - share) * averageBytes * countReporting(pool.partitions));
        long pendingBytes = checks.pendingBytes(pool.namespace.index(), pool.database);
        long owedBytes = pool.pace.bytesDue(mayHaveVictims(pool) ? share : 0, pool.usage, now.nanos());
        long allowedBytes = pool.fairShare.bytesAllowed(
                pool.usage.bytes() - fairBytes, sizes.evictionsReceived(pool.namespace), now);
        boolean takesOver =
                share < TAKEOVER_SHARE_MAX && pool.namespace.capacity().room(pool.database) == Room.EVICTION_BEHIND;
        pool.dueBytes = takesOver ? owedBytes : Math.min(owedBytes, allowedBytes - pendingBytes);
        if (pendingBytes > 0) {
            // The excess still includes the victims that are being checked.
            pool.dueBytes = Math.min(pool.dueBytes, (long) (share * pool.usage.bytes()) - pendingBytes);
        }
        if (pool.usage.keys() == 0
                || pool.usage.bytes() == 0
                || (pool.foundNothing && !now.hasReached(pool.pauseEndNanos))) {
            return false;
        }
        isActive = true;
        return pool.dueBytes > 0;
    }

    private static boolean mayHaveVictims(Pool pool) {
        return pool.partitions.stream()
                .anyMatch(size -> usageIn(List.of(size), pool).keys() > 0
                        && pool.namespace.capacity().mayHaveVictims(size.partition(), pool.database));
    }

    private static Usage usageIn(List<PartitionSize> partitions, Pool pool) {
        Usage usage = Usage.NONE;
        for (PartitionSize size : partitions) {
            usage = size.isReporting() ? usage.plus(size.usage(pool.namespace.index(), pool.database)) : usage;
        }
        return usage;
    }

    private static long countReporting(List<PartitionSize> partitions) {
        return partitions.stream().filter(PartitionSize::isReporting).count();
    }

    private void serve(Pool pool, ClusterState cluster, int victimsMax, Now now) {
        Evictable evictable = pool.namespace.capacity().evictable(pool.database);
        long dueKeys = VictimSearch.keysIn(pool.dueBytes, pool.usage);
        int candidates = Victims.CANDIDATES_PER_VICTIM * Math.clamp(dueKeys, VICTIMS_MIN, victimsMax);
        if (!pool.sweep.search(pool.partitions, sizes.namespaces(), evictable, candidates)) {
            hasMoreWork = true;
            return;
        }
        pool.pauseEndNanos = now.nanosAfterMillis(PAUSE_MILLIS_MIN + pool.sweep.rowsRead() / PAUSE_ROWS_PER_MILLI);
        pool.foundNothing = !pool.sweep.hasCandidates();
        if (pool.foundNothing) {
            pool.namespace.capacity().recordNothingToEvict(pool.database);
        }
        Cutoff cutoff = pool.namespace.capacity().cutoff(pool.database);
        evict(pool, pool.sweep.choose(pool.dueBytes, cutoff, now), cluster, now);
    }

    private void evict(Pool pool, List<Found<Sweep.Examined>> victims, ClusterState cluster, Now now) {
        for (Found<Sweep.Examined> victim : victims) {
            if (checks.start(victim.subject(), cluster, now)) {
                pool.pace.recordEvicted(victim.bytes());
                hasMoreWork = true;
            }
        }
    }
}
