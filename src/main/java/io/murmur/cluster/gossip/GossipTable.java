package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.BucketHashes;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The newest known report about each node. Immutable; a change copies one bucket and shares the others.
///
/// The table is a lattice: [#merge] keeps the newest report about each node, so it commutes, associates and is
/// idempotent.
///
/// Nodes are assigned to buckets by a hash of their id. The number of buckets is about the square root of five times
/// the number of members. That minimises the total size of all bucket hashes and the versions of one bucket: 2 KB with
/// 10,000 members.
public final class GossipTable {

    private static final int BYTES_RATIO = 5;

    private final List<Bucket> buckets;
    private final long hash;

    private GossipTable(List<Bucket> buckets, long hash) {
        this.buckets = buckets;
        this.hash = hash;
    }

    /// An empty table.
    ///
    /// @param members nodes that may have reports
    public static GossipTable ofNobody(int members) {
        int count = 1;
        while ((long) count * count < (long) BYTES_RATIO * members && count < BucketHashes.BUCKETS_MAX) {
            count *= 2;
        }
        Bucket[] empty = new Bucket[count];
        Arrays.fill(empty, Bucket.EMPTY);
        return new GossipTable(List.of(empty), 0);
    }

    /// The report about `origin`; null if there is none.
    public @Nullable DatedReport of(NodeId origin) {
        return buckets.get(Bucket.indexOf(origin, buckets.size())).of(origin);
    }

    /// This table with `known`, or this same object if it has a newer report about that node.
    public GossipTable with(DatedReport known) {
        DatedReport mine = of(known.origin());
        return mine == null || known.isNewerThan(mine) ? put(known) : this;
    }

    /// This table with `known` in any case.
    GossipTable put(DatedReport known) {
        int index = Bucket.indexOf(known.origin(), buckets.size());
        Bucket[] next = buckets.toArray(new Bucket[0]);
        long before = next[index].hash();
        next[index] = next[index].put(known);
        return new GossipTable(List.of(next), hash - before + next[index].hash());
    }

    /// The newest reports of both tables.
    public GossipTable merge(GossipTable other) {
        GossipTable merged = this;
        for (Bucket bucket : other.buckets) {
            for (DatedReport known : bucket.reports()) {
                merged = merged.with(known);
            }
        }
        return merged;
    }

    /// Only the reports about these nodes.
    GossipTable keeping(Members members) {
        GossipTable kept = ofNobody(members.count());
        for (DatedReport known : all()) {
            kept = members.contains(known.origin()) ? kept.put(known) : kept;
        }
        return kept;
    }

    /// All reports, sorted by node.
    public List<DatedReport> all() {
        List<DatedReport> all = new ArrayList<>();
        buckets.forEach(bucket -> all.addAll(bucket.reports()));
        all.sort(Comparator.comparing(DatedReport::origin));
        return all;
    }

    /// Number of reports.
    public int size() {
        return buckets.stream().mapToInt(bucket -> bucket.reports().size()).sum();
    }

    /// Equal for tables with equal versions.
    public long hash() {
        return hash;
    }

    int bucketCount() {
        return buckets.size();
    }

    /// Hashes of `count` buckets, a power of two.
    BucketHashes hashes(int count) {
        long[] hashes = new long[count];
        if (count == buckets.size()) {
            Arrays.setAll(hashes, bucket -> buckets.get(bucket).hash());
        } else {
            for (DatedReport known : all()) {
                hashes[Bucket.indexOf(known.origin(), count)] += Bucket.hashOf(known);
            }
        }
        return BucketHashes.of(hashes);
    }

    /// The reports in one of `count` buckets, a power of two, in any order.
    List<DatedReport> bucket(int index, int count) {
        if (count == buckets.size()) {
            return buckets.get(index).reports();
        }
        List<DatedReport> found = new ArrayList<>();
        for (Bucket bucket : buckets) {
            for (DatedReport known : bucket.reports()) {
                if (Bucket.indexOf(known.origin(), count) == index) {
                    found.add(known);
                }
            }
        }
        return found;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GossipTable that && buckets.equals(that.buckets);
    }

    @Override
    public int hashCode() {
        return buckets.hashCode();
    }

    @Override
    public String toString() {
        return all().toString();
    }
}
