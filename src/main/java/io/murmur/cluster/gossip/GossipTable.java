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
/// The table is a lattice. [#merge] keeps the newest report about each node, so it is commutative, associative and
/// idempotent.
///
/// Nodes are assigned to buckets by a hash of their id. The number of buckets is about the square root of five times
/// the number of members. That minimises the combined size of all bucket hashes and the versions of one bucket, which
/// is 2 KB for 10,000 members.
public final class GossipTable {

    /// The approximate size of one report version divided by the size of one bucket hash.
    private static final int BYTES_RATIO = 5;

    private final List<Bucket> buckets;
    private final long hash;

    private GossipTable(List<Bucket> buckets, long hash) {
        this.buckets = buckets;
        this.hash = hash;
    }

    /// Returns an empty table.
    ///
    /// @param members the number of nodes that may have reports
    public static GossipTable empty(int members) {
        int count = 1;
        while ((long) count * count < (long) BYTES_RATIO * members && count < BucketHashes.BUCKETS_MAX) {
            count *= 2;
        }
        Bucket[] empty = new Bucket[count];
        Arrays.fill(empty, Bucket.EMPTY);
        return new GossipTable(List.of(empty), 0);
    }

    /// Returns the report about `origin`, or null if there is none.
    public @Nullable DatedReport find(NodeId origin) {
        return buckets.get(Bucket.indexOf(origin, buckets.size())).find(origin);
    }

    /// Returns a copy that contains `report`, or this same object if `report` is not newer than its report about that
    /// node.
    public GossipTable withIfNewer(DatedReport report) {
        DatedReport existing = find(report.origin());
        return existing == null || report.isNewerThan(existing) ? put(report) : this;
    }

    /// Returns a copy that contains `report`, even if this table has a newer report.
    GossipTable put(DatedReport report) {
        int index = Bucket.indexOf(report.origin(), buckets.size());
        Bucket[] updated = buckets.toArray(new Bucket[0]);
        long previousHash = updated[index].hash();
        updated[index] = updated[index].put(report);
        // The table's hash is the sum of the bucket hashes, so only the changed bucket's term is replaced.
        return new GossipTable(List.of(updated), hash - previousHash + updated[index].hash());
    }

    /// Returns a table with the newest reports of both tables.
    public GossipTable merge(GossipTable other) {
        GossipTable merged = this;
        for (Bucket bucket : other.buckets) {
            for (DatedReport report : bucket.reports()) {
                merged = merged.withIfNewer(report);
            }
        }
        return merged;
    }

    /// Returns a copy with only the reports about `members`.
    GossipTable retainOnly(Members members) {
        GossipTable kept = empty(members.count());
        for (DatedReport report : all()) {
            kept = members.contains(report.origin()) ? kept.put(report) : kept;
        }
        return kept;
    }

    /// Returns all reports, sorted by node.
    public List<DatedReport> all() {
        List<DatedReport> all = new ArrayList<>();
        buckets.forEach(bucket -> all.addAll(bucket.reports()));
        all.sort(Comparator.comparing(DatedReport::origin));
        return all;
    }

    /// Returns the number of reports.
    public int size() {
        return buckets.stream().mapToInt(bucket -> bucket.reports().size()).sum();
    }

    /// Returns a hash that is equal for tables with the same report versions.
    public long hash() {
        return hash;
    }

    int bucketCount() {
        return buckets.size();
    }

    /// Returns the hashes of the table divided into `count` buckets. `count` must be a power of two.
    BucketHashes hashes(int count) {
        long[] hashes = new long[count];
        if (count == buckets.size()) {
            Arrays.setAll(hashes, bucket -> buckets.get(bucket).hash());
        } else {
            // The other node uses another number of buckets, so the reports are regrouped.
            for (DatedReport report : all()) {
                hashes[Bucket.indexOf(report.origin(), count)] += Bucket.hashOf(report);
            }
        }
        return BucketHashes.of(hashes);
    }

    /// Returns the reports in one of `count` buckets, in any order. `count` must be a power of two.
    List<DatedReport> bucket(int index, int count) {
        if (count == buckets.size()) {
            return buckets.get(index).reports();
        }
        List<DatedReport> found = new ArrayList<>();
        for (Bucket bucket : buckets) {
            for (DatedReport report : bucket.reports()) {
                if (Bucket.indexOf(report.origin(), count) == index) {
                    found.add(report);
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
