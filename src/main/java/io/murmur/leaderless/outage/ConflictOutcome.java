package io.murmur.leaderless.outage;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;

/// The current state of a key that was written on both sides of an outage.
public enum ConflictOutcome {
    /// There are several values, and clients can read all of them. The next plain write supersedes them.
    SEVERAL_VALUES_STAND,
    /// There are several values, but clients see only the newest. The next plain write supersedes them.
    NEWEST_IS_SHOWN,
    /// There is one value, and a concurrent delete.
    VALUE_STANDS_BESIDE_A_DELETE,
    /// There is one value: a later write has superseded the others.
    SUPERSEDED,
    /// A later delete has superseded all values.
    DELETED,
    /// The key was deleted and purged by all replicas.
    PURGED,
    /// Its row on this node cannot be read.
    UNREADABLE;

    /// Determines the state from the key's object.
    public static ConflictOutcome of(StoredObject object, ConflictRule rule) {
        // Count only whole values. Elements and increments are merged, and do not compete.
        long valueCount = object.siblings().stream()
                .filter(sibling -> sibling.value() != null && sibling.part() == null)
                .count();
        if (!object.isKnown()) {
            return PURGED;
        }
        if (!object.isAlive()) {
            return DELETED;
        }
        if (valueCount > 1) {
            return rule == ConflictRule.LAST_WRITER ? NEWEST_IS_SHOWN : SEVERAL_VALUES_STAND;
        }
        return object.siblings().stream().anyMatch(Sibling::isDelete) ? VALUE_STANDS_BESIDE_A_DELETE : SUPERSEDED;
    }
}
