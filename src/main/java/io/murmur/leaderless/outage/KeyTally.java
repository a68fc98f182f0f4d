package io.murmur.leaderless.outage;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Counts the conflicting keys of an outage, and lists the first ones. Mutable, and not thread-safe.
final class KeyTally {

    private static final int LISTED_BYTES_MAX = 16 << 10;

    private final Set<ConflictingKey> listed = new LinkedHashSet<>();
    private long count;
    private int listedBytes;

    /// Records a conflicting key. A key may change several times before its conflict is resolved. It is counted once
    /// if it fits into the list, and otherwise once for each change.
    void add(ConflictingKey conflict) {
        if (listed.contains(conflict)) {
            return;
        }
        count++;
        int keyBytes = conflict.key().bytes().length;
        if (listed.size() < OutageLog.CONFLICTS_MAX && listedBytes + keyBytes <= LISTED_BYTES_MAX) {
            listed.add(conflict);
            listedBytes += keyBytes;
        }
    }

    long count() {
        return count;
    }

    List<ConflictingKey> listed() {
        return List.copyOf(listed);
    }
}
