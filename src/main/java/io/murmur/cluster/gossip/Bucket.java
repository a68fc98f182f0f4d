package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One bucket of the [GossipTable]: the reports about some of the nodes, sorted by node, and their hash. Immutable.
/// Buckets are small, because each change copies one.
///
/// @param hash the sum of the hashes of all report versions, so that it changes whenever a report changes
record Bucket(List<DatedReport> reports, long hash) {

    static final Bucket EMPTY = new Bucket(List.of(), 0);

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    @Nullable
    DatedReport find(NodeId origin) {
        int position = binarySearch(origin);
        return position < 0 ? null : reports.get(position);
    }

    /// Returns a copy with `report`, which replaces any earlier report about the same node.
    Bucket put(DatedReport report) {
        int position = binarySearch(report.origin());
        List<DatedReport> updated = new ArrayList<>(reports.size() + 1);
        updated.addAll(reports);
        long sum = hash + hashOf(report);
        if (position < 0) {
            // A negative position encodes the insertion point.
            updated.add(-position - 1, report);
        } else {
            // `set` returns the replaced report, whose hash leaves the sum.
            sum -= hashOf(updated.set(position, report));
        }
        return new Bucket(List.copyOf(updated), sum);
    }

    /// Returns the position of the report about `origin`, or `-(insertion point) - 1` if there is none.
    private int binarySearch(NodeId origin) {
        int low = 0;
        int high = reports.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = reports.get(middle).origin().compareTo(origin);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /// Returns the index of a node's bucket among `count` buckets. `count` must be a power of two.
    static int indexOf(NodeId origin, int count) {
        return (int) mix(origin.bits()) & (count - 1);
    }

    static long hashOf(DatedReport report) {
        Version version = report.report().version();
        long hash = mix(report.origin().bits());
        hash = mix(hash ^ version.generation());
        hash = mix(hash ^ version.boot());
        return mix(hash ^ version.number());
    }

    /// Mixes the bits with Stafford's variant 13 of MurmurHash3's finaliser, as in SplitMix64 (Steele, Lea, Flood,
    /// 2014).
    private static long mix(long value) {
        long mixed = value + GOLDEN_GAMMA;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
