package io.murmur.consensus.group.leader;

import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;

/// Remembers the most recently deleted keys, and the log index of each deletion. Each [LeaderTerm] has one instance.
/// Not thread-safe.
///
/// A client can `WATCH` a key that does not exist. If the key is created and deleted again before the `EXEC`, no row
/// shows that it has changed. [KeyVersions] detects such a change with this class.
final class DeletedKeys {

    private static final int KEYS_MAX = 10_000;

    private record Deletion(Key key, long index) {}

    private final ArrayDeque<Deletion> deletions = new ArrayDeque<>();
    private final LookupTable<Key, Long> lastDeletionIndexes = new LookupTable<>();
    /// The log index up to which deletions are unknown, because they precede this term or have been evicted.
    private long forgottenIndex;

    /// Creates an empty instance.
    ///
    /// @param forgottenIndex the index of the last entry before this term
    DeletedKeys(long forgottenIndex) {
        this.forgottenIndex = forgottenIndex;
    }

    /// Records that the entry at `index` deletes a key. Evicts the oldest deletion if there are too many.
    void add(Key key, long index) {
        deletions.add(new Deletion(key, index));
        lastDeletionIndexes.put(key, index);
        if (deletions.size() > KEYS_MAX) {
            Deletion oldest = deletions.remove();
            forgottenIndex = oldest.index();
            Long lastIndex = lastDeletionIndexes.get(oldest.key());
            // Keep the key if it has been deleted again since the evicted deletion.
            if (lastIndex != null && lastIndex == oldest.index()) {
                lastDeletionIndexes.remove(oldest.key());
            }
        }
    }

    /// Returns the lowest index for which [#isUntouchedSince] can return true.
    long forgottenIndex() {
        return forgottenIndex;
    }

    /// Returns true if the key was certainly not deleted after the entry at `index`.
    boolean isUntouchedSince(long index, Key key) {
        Long deletionIndex = lastDeletionIndexes.get(key);
        return index >= forgottenIndex && (deletionIndex == null || deletionIndex <= index);
    }
}
