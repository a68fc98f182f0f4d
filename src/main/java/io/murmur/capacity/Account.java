package io.murmur.capacity;

import io.murmur.capacity.SizeFigures.Counters;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The size and the counters of one namespace in one database, on one node. Thread-safe.
///
/// The size is the sum of this node's replicas, which follows each report at once, and of a [Remote] part, which
/// [SizeExchange] replaces at its ticks.
final class Account {

    /// What the messages of other nodes add to this node's own figures.
    ///
    /// @param usage the size of the partitions without a replica here, and the correction of outvoted replicas
    /// @param otherPartitions the size that `usage` includes for each partition without a replica here
    /// @param partitionCount the number of partitions that have a report from any node
    /// @param ownBytesBefore the size of this node's replicas at about the time when the messages were sent
    /// @param weight the number of partitions that only other nodes report, for each one that this node reports
    /// @param leadBytes what outvoted replicas of this node have gained over the others. `usage` takes it off the
    ///     size
    /// @param deficitBytes what outvoted replicas of this node lack, compared with the others. `usage` includes it,
    ///     but it may be this node's own evictions, which the others have not fetched yet
    record Remote(
            Usage usage,
            Map<Integer, Usage> otherPartitions,
            Counters counters,
            long emptySearches,
            int partitionCount,
            long ownBytesBefore,
            double weight,
            long leadBytes,
            long deficitBytes) {

        static final Remote NONE = new Remote(Usage.NONE, Collections.emptyMap(), Counters.NONE, 0, 0, 0, 0, 0, 0);

        /// Returns a copy that no longer includes a partition.
        Remote without(int partition) {
            Usage included = otherPartitions.get(partition);
            if (included == null) {
                return this;
            }
            Map<Integer, Usage> rest = new TreeMap<>(otherPartitions);
            rest.remove(partition);
            Usage smaller = new Usage(usage.keys() - included.keys(), usage.bytes() - included.bytes());
            return new Remote(
                    smaller,
                    rest,
                    counters,
                    emptySearches,
                    partitionCount,
                    ownBytesBefore,
                    weight,
                    leadBytes,
                    deficitBytes);
        }
    }

    private static final VarHandle REPORTS = MethodHandles.arrayElementVarHandle(SharedLongs[].class);
    private static final VarHandle REMOTE = MethodHandles.arrayElementVarHandle(Remote[].class);
    private static final VarHandle SAMPLES = MethodHandles.arrayElementVarHandle(AgeSample[].class);

    private static final int BYTES = 0;
    private static final int EVICTIONS = 1;
    private static final int REFUSALS = 2;
    private static final int HITS = 3;
    private static final int MISSES = 4;
    private static final int EMPTY_SEARCHES = 5;
    private static final int MOVED_BYTES = 6;

    private final int partitionCount;
    private final SharedLongs sums = new SharedLongs(MOVED_BYTES + 1);
    /// Holds the keys and the bytes of each partition. Most databases stay empty, so it is filled on demand.
    private final @Nullable SharedLongs[] reports = new SharedLongs[1];

    /// Holds the current [Remote], which several threads replace.
    private final Remote[] remote = {Remote.NONE};

    private final @Nullable AgeSample[] samples;
    private final AgeExchange ages;

    Account(int partitionCount) {
        this.partitionCount = partitionCount;
        this.samples = new AgeSample[partitionCount];
        this.ages = new AgeExchange(this, partitionCount);
    }

    /// Returns this node's last sample of a partition, which may have expired.
    @Nullable
    AgeSample sample(int partition) {
        return (AgeSample) SAMPLES.getAcquire(samples, partition);
    }

    void setSample(int partition, AgeSample sample) {
        SAMPLES.setRelease(samples, partition, sample);
    }

    /// Returns the sums of all nodes' samples. Only the thread of the ticks may use them.
    AgeExchange ages() {
        return ages;
    }

    void report(int partition, long keys, long bytes) {
        SharedLongs sizes = reports();
        if (sizes == null) {
            if (keys == 0 && bytes == 0) {
                return;
            }
            sizes = createReports();
        }
        sizes.set(2 * partition, keys);
        long growth = bytes - sizes.swap(2 * partition + 1, bytes);
        sums.add(BYTES, growth);
        sums.add(MOVED_BYTES, Math.abs(growth));
    }

    private @Nullable SharedLongs reports() {
        return (SharedLongs) REPORTS.getAcquire(reports, 0);
    }

    private SharedLongs createReports() {
        SharedLongs created = new SharedLongs(2 * partitionCount);
        SharedLongs earlier = (SharedLongs) REPORTS.compareAndExchange(reports, 0, (SharedLongs) null, created);
        return earlier == null ? created : earlier;
    }

    /// Returns the size of this node's replica of a partition.
    Usage ownUsage(int partition) {
        SharedLongs sizes = reports();
        return sizes == null ? Usage.NONE : new Usage(sizes.get(2 * partition), sizes.get(2 * partition + 1));
    }

    long ownKeys() {
        SharedLongs sizes = reports();
        long keys = 0;
        for (int partition = 0; sizes != null && partition < partitionCount; partition++) {
            keys += sizes.get(2 * partition);
        }
        return keys;
    }

    long ownBytes() {
        return sums.get(BYTES);
    }

    /// Returns by how much this node's replicas have grown so far, plus by how much they have shrunk.
    long movedBytes() {
        return sums.get(MOVED_BYTES);
    }

    /// Returns the size in the whole cluster.
    long bytes() {
        return Math.max(0, ownBytes() + remote().usage().bytes());
    }

    /// Returns the size in the whole cluster, if the other partitions have shrunk like this node's since their last
    /// reports. Otherwise each node would go on evicting for an excess that the others have already removed.
    long bytesAfterEvictions() {
        Remote known = remote();
        long ownBytes = ownBytes();
        long remoteBytes = known.usage().bytes() - known.deficitBytes();
        long assumedDrop = (long) ((known.ownBytesBefore() - ownBytes) * known.weight());
        return Math.max(0, ownBytes + remoteBytes - Math.clamp(assumedDrop, 0, Math.max(0, remoteBytes)));
    }

    Usage usage() {
        return new Usage(Math.max(0, ownKeys() + remote().usage().keys()), bytes());
    }

    Remote remote() {
        return (Remote) REMOTE.getVolatile(remote, 0);
    }

    void setRemote(Remote next) {
        REMOTE.setVolatile(remote, 0, next);
    }

    /// Stops counting the reports of other nodes for a partition.
    void removeRemote(int partition) {
        Remote known = remote();
        while (!REMOTE.compareAndSet(remote, 0, known, known.without(partition))) {
            known = remote();
        }
    }

    void addEvictions(int keys) {
        sums.add(EVICTIONS, keys);
    }

    void addRefusal() {
        sums.add(REFUSALS, 1);
    }

    void addLookups(int hits, int misses) {
        sums.add(HITS, hits);
        sums.add(MISSES, misses);
    }

    void addEmptySearch() {
        sums.add(EMPTY_SEARCHES, 1);
    }

    Counters ownCounters() {
        return new Counters(sums.get(EVICTIONS), sums.get(REFUSALS), sums.get(HITS), sums.get(MISSES));
    }

    long ownEmptySearches() {
        return sums.get(EMPTY_SEARCHES);
    }

    long clusterEvictions() {
        return sums.get(EVICTIONS) + remote().counters().evictions();
    }

    long clusterEmptySearches() {
        return ownEmptySearches() + remote().emptySearches();
    }

    /// Returns whether this node has never had keys here, and has counted nothing.
    boolean isUnused() {
        return reports() == null && ownEmptySearches() == 0 && ownCounters().equals(Counters.NONE);
    }
}
