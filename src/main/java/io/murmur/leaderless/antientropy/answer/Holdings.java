package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Read access to the objects and index rows that this node has stored. A segment is a range of key hashes, and one
/// leaf of a partition's Merkle tree.
public interface Holdings {

    /// Returns the object of a key. Returns [StoredObject#ABSENT] if there is none, and null if it is damaged.
    @Nullable
    StoredObject object(int partition, Key key);

    /// Returns the rows of large collections. They may change between two reads.
    default RowStore rows() {
        return RowStore.EMPTY;
    }

    /// Returns how the object reached this node, or null if that was not recorded.
    default @Nullable Provenance provenance(int partition, Key key) {
        return null;
    }

    /// Returns the keys of a segment with the digests of their objects. If part of the segment cannot be read,
    /// returns only the readable part.
    StoredSegment segment(int partition, int segment);

    /// Works like [#segment], but continues with the following segments until it has at least `keysMin` keys.
    default StoredSegment segments(int partition, int firstSegment, int keysMin) {
        List<IndexedKey> keys = new ArrayList<>();
        int next = firstSegment;
        boolean isComplete = true;
        while (isComplete && next < MerkleTree.SEGMENTS && keys.size() < keysMin) {
            StoredSegment stored = segment(partition, next);
            keys.addAll(stored.keys());
            next = stored.nextSegment();
            isComplete = stored.isComplete();
        }
        return new StoredSegment(keys, next, isComplete);
    }

    /// Returns the digest of a key's object according to the index, or 0 if the index row is missing or unreadable.
    long digest(int partition, Key key);

    /// The keys of a segment.
    ///
    /// @param nextSegment the segment at which to continue. No segment between this one and `nextSegment` contains
    ///     a key
    /// @param isComplete whether the whole segment could be read
    record StoredSegment(List<IndexedKey> keys, int nextSegment, boolean isComplete) {
        public StoredSegment {
            keys = List.copyOf(keys);
        }

        /// Returns the sum that the Merkle tree should have for these keys.
        public long sum() {
            long sum = 0;
            for (IndexedKey key : keys) {
                sum += MerkleTree.itemOf(key.key().hash(), key.digest());
            }
            return sum;
        }
    }

    /// A key as the index describes it.
    ///
    /// @param digest the digest of the whole object
    /// @param expiresAt the wall time in milliseconds from which the key has no visible value, as in [IndexRow]
    record IndexedKey(Key key, long digest, long expiresAt) {}
}
