package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the rows of this node's table.
public interface Holdings {

    /// The object of a key; [StoredObject#ABSENT] if there is none, null if it is damaged.
    @Nullable
    StoredObject object(int partition, Key key);

    /// How the object came to this node; null if that was not recorded.
    default @Nullable Provenance arrival(int partition, Key key) {
        return null;
    }

    /// The keys of a segment with the digests of their objects. If part of the segment cannot be read, the rest of it.
    HeldSegment segment(int partition, int segment);

    /// The digest of a key's object according to the index; 0 if there is none, or it cannot be read.
    long digest(int partition, Key key);

    /// The keys of a segment.
    ///
    /// @param next the next segment that contains a key, or an earlier one
    /// @param isWhole whether the whole segment could be read
    record HeldSegment(List<HeldKey> keys, int next, boolean isWhole) {
        public HeldSegment {
            keys = List.copyOf(keys);
        }

        /// The sum that the Merkle tree should have for these keys.
        public long sum() {
            long sum = 0;
            for (HeldKey key : keys) {
                sum += MerkleTree.itemOf(key.key().hash(), key.digest());
            }
            return sum;
        }
    }

    /// A key.
    ///
    /// @param digest of the whole object, according to the index
    /// @param expiresAt wall milliseconds from which it has no visible value, as in [IndexRow]
    record HeldKey(Key key, long digest, long expiresAt) {}
}
