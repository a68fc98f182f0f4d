package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.Arrays;

/// The 32-bit hashes of all buckets of a gossip table, or [#NONE]. The number of buckets is a power of two.
/// Immutable.
public final class BucketHashes {

    /// The maximum number of buckets.
    public static final int BUCKETS_MAX = 1_024;

    /// The value for a message without bucket hashes.
    public static final BucketHashes NONE = new BucketHashes(new int[0]);

    private final int[] hashes;

    private BucketHashes(int[] hashes) {
        this.hashes = hashes;
    }

    /// Shortens 64-bit hashes to 32 bits. Their number must be a power of two.
    public static BucketHashes of(long[] wideHashes) {
        int[] hashes = new int[wideHashes.length];
        for (int bucket = 0; bucket < wideHashes.length; bucket++) {
            hashes[bucket] = (int) (wideHashes[bucket] ^ (wideHashes[bucket] >>> Integer.SIZE));
        }
        return new BucketHashes(hashes);
    }

    /// Returns the number of buckets.
    public int count() {
        return hashes.length;
    }

    /// Returns whether both sides have the same hash for `bucket`.
    public boolean agreesWith(BucketHashes other, int bucket) {
        return hashes[bucket] == other.hashes[bucket];
    }

    void writeTo(BytesWriter out) {
        out.varint(hashes.length);
        for (int hash : hashes) {
            out.i32(hash);
        }
    }

    static BucketHashes readFrom(BytesReader in) {
        int count = in.count(Math.min(BUCKETS_MAX, in.remaining() / Integer.BYTES));
        checkCount(count);
        int[] hashes = new int[count];
        for (int bucket = 0; bucket < count; bucket++) {
            hashes[bucket] = in.i32();
        }
        return new BucketHashes(hashes);
    }

    static void checkCount(int count) {
        // Zero is allowed too: it stands for a message without bucket hashes.
        if (Integer.bitCount(count) > 1) {
            throw new MalformedBytes(count + " buckets: it must be a power of two");
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BucketHashes that && Arrays.equals(hashes, that.hashes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(hashes);
    }

    @Override
    public String toString() {
        return hashes.length + " buckets";
    }
}
