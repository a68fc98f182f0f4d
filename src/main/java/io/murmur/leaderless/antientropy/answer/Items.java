package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import java.util.ArrayList;
import java.util.List;

/// Converts the nodes of Merkle trees to the 64-bit items that sketches contain. An item holds the position of the
/// tree node, and as many bits of its digest as fit.
///
/// ```
/// partition  | 14 bits partition | 50 bits of clock, root and epoch |
/// segment    | 14 bits partition | 10 bits segment | 40 bits of the sum |
/// key        | 64 bits mixed from the key's hash and its object's digest |
/// ```
///
/// Two different tree nodes at the same position have the same item with a probability of 2^-50 or 2^-40. Such a
/// difference is found after either of them changes again.
public final class Items {

    private static final int PARTITION_SHIFT = 50;
    private static final int SEGMENT_SHIFT = PARTITION_SHIFT - MerkleTree.SEGMENT_BITS;

    private Items() {}

    /// Returns the item of a partition for [io.murmur.leaderless.antientropy.message.Scope.Shared].
    public static long ofPartition(int partition, long epoch, long clockDigest, long root) {
        long digest = MerkleTree.itemOf(MerkleTree.itemOf(clockDigest, root), epoch);
        return (long) partition << PARTITION_SHIFT | digest >>> (Long.SIZE - PARTITION_SHIFT);
    }

    /// Returns the item of a segment for [io.murmur.leaderless.antientropy.message.Scope.Segments].
    ///
    /// @param sum the sum of the segment. It must not be 0, because empty segments have no items
    public static long ofSegment(int partition, int segment, long sum) {
        long digest = MerkleTree.itemOf(sum, segment);
        return (long) partition << PARTITION_SHIFT
                | (long) segment << SEGMENT_SHIFT
                | digest >>> (Long.SIZE - SEGMENT_SHIFT);
    }

    /// Returns the partition of a partition item or a segment item.
    public static int partitionOf(long item) {
        return (int) (item >>> PARTITION_SHIFT);
    }

    /// Returns the segment of an item from [#ofSegment].
    public static int segmentOf(long item) {
        return (int) (item >>> SEGMENT_SHIFT) & (MerkleTree.SEGMENTS - 1);
    }

    /// Returns the distinct segments of these items, sorted.
    public static List<Scope.Segment> segmentsOf(ItemList items) {
        List<Scope.Segment> segments = new ArrayList<>();
        // If both nodes have the segment, the difference contains two items for it, which are adjacent in this order.
        for (long item : items.sorted()) {
            var segment = new Scope.Segment(partitionOf(item), segmentOf(item));
            if (segments.isEmpty() || !segments.getLast().equals(segment)) {
                segments.add(segment);
            }
        }
        return segments;
    }

    /// Returns a digest of a set of items, which does not depend on their order.
    public static long sumOf(ItemList items) {
        long sum = 0;
        for (int i = 0; i < items.size(); i++) {
            sum += MerkleTree.itemOf(items.get(i), 1);
        }
        return sum;
    }
}
