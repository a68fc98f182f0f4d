package io.murmur.leaderless.replica.event;

import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;

/// The change of an object's digest, which is enough to update the Merkle tree.
///
/// @param isBeforeKnown false for events of versions without trees; the tree must then be rebuilt
/// @param before content digest of the old object, 0 if there was none; meaningless if not known
/// @param after content digest of the new object ([ObjectDigest]), 0 if there is none
public record DigestChange(boolean isBeforeKnown, long before, long after) {

    public static DigestChange between(StoredObject before, StoredObject after) {
        return new DigestChange(true, digestOf(before), digestOf(after));
    }

    /// For an event that contains only the new digest.
    public static DigestChange to(long after) {
        return new DigestChange(false, 0, after);
    }

    private static long digestOf(StoredObject object) {
        return object.isKnown() ? ObjectDigest.contentOf(object) : 0;
    }
}
