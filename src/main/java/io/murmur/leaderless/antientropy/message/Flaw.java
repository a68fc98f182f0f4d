package io.murmur.leaderless.antientropy.message;

import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Damage that was found in the rows of a replica.
///
/// @param segment the affected segment of the partition's Merkle tree
/// @param key the key whose row is damaged, or null if the damage concerns the whole segment
public record Flaw(Kind kind, int segment, @Nullable Key key) {

    public enum Kind {
        /// The object is missing, unreadable, or has a wrong checksum.
        OBJECT_UNREADABLE,
        /// The digest of the object differs from the digest in its index row.
        OBJECT_UNLIKE_INDEX,
        /// The index row is unreadable.
        INDEX_UNREADABLE,
        /// The Merkle tree does not match the index: rows are missing, or there are too many.
        INDEX_UNLIKE_TREE,
        /// The rows are intact, but the node has lately had too little memory to merge the key.
        TOO_LARGE_TO_REPAIR;

        public boolean isDamage() {
            return this != TOO_LARGE_TO_REPAIR;
        }
    }
}
