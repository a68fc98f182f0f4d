package io.murmur.leaderless.merkle;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The Merkle tree of one replica: a root and [#SEGMENTS] segments, each the sum of its items.
///
/// It needs 8 KiB unless it is empty. A change of a key costs two hashes and four additions. Mutable, owned by the
/// state of one replica; not thread-safe.
public final class MerkleTree {

    /// The number of leading bits of a key's hash that select its segment. A segment is thus a contiguous range of
    /// the index.
    public static final int SEGMENT_BITS = 10;

    public static final int SEGMENTS = 1 << SEGMENT_BITS;

    /// The first byte of an encoded tree is `EMPTY`, or `FILLED` if the sums of the segments follow.
    private static final int EMPTY = 0;
    private static final int FILLED = 1;
    private static final long[] NO_SUMS = new long[0];

    private long[] sums = NO_SUMS;
    private long root;

    /// Returns the segment of a key.
    public static int segmentOf(long keyHash) {
        return (int) (keyHash >>> (Long.SIZE - SEGMENT_BITS));
    }

    /// Returns the first key hash (unsigned) of a segment.
    public static long firstHashOf(int segment) {
        return (long) segment << (Long.SIZE - SEGMENT_BITS);
    }

    /// Returns the item of a key.
    ///
    /// @param digest the digest of the whole object. It must not be 0, which means "no object"
    public static long itemOf(long keyHash, long digest) {
        return Mix.mix(keyHash, digest);
    }

    /// Updates the tree after the digest of a key's object changed. A digest of 0 means that there was or is no
    /// object.
    public void change(long keyHash, long oldDigest, long newDigest) {
        if (oldDigest == newDigest) {
            return;
        }
        // Replace the key's old item with its new item. The sums wrap around modulo 2^64.
        long change =
                (newDigest == 0 ? 0 : itemOf(keyHash, newDigest)) - (oldDigest == 0 ? 0 : itemOf(keyHash, oldDigest));
        if (sums.length == 0) {
            sums = new long[SEGMENTS];
        }
        sums[segmentOf(keyHash)] += change;
        root += change;
    }

    /// Adds `correction` to a segment whose sum was found to be wrong.
    public void correct(int segment, long correction) {
        if (sums.length == 0) {
            sums = new long[SEGMENTS];
        }
        sums[segment] += correction;
        root += correction;
    }

    /// Returns the sum of all items, which is 0 for an empty replica.
    public long root() {
        return root;
    }

    /// Returns the sum of a segment's items, which is 0 for an empty segment.
    public long segment(int segment) {
        return sums.length == 0 ? 0 : sums[segment];
    }

    public void writeTo(BytesWriter out) {
        out.u8(sums.length == 0 ? EMPTY : FILLED);
        for (long sum : sums) {
            out.i64(sum);
        }
    }

    /// Decodes a tree.
    ///
    /// @throws MalformedBytes when the bytes are not a tree
    public static MerkleTree readFrom(BytesReader in) {
        int state = in.u8();
        if (state != EMPTY && state != FILLED) {
            throw new MalformedBytes("trees of state " + state + " are not known to this version");
        }
        MerkleTree tree = new MerkleTree();
        if (state == FILLED) {
            tree.sums = new long[SEGMENTS];
            for (int segment = 0; segment < SEGMENTS; segment++) {
                tree.sums[segment] = in.i64();
                tree.root += tree.sums[segment];
            }
        }
        return tree;
    }

    /// A tree whose items were all removed equals an empty tree.
    @Override
    public boolean equals(Object other) {
        if (!(other instanceof MerkleTree that)) {
            return false;
        }
        boolean isEqual = root == that.root;
        for (int segment = 0; isEqual && segment < SEGMENTS; segment++) {
            isEqual = segment(segment) == that.segment(segment);
        }
        return isEqual;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(root);
    }

    @Override
    public String toString() {
        return "MerkleTree[root=" + Long.toHexString(root) + "]";
    }
}
