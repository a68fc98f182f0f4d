package io.murmur.consensus.group.leader;

import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;

/// Remembers the most recently deleted keys, and the log index of each deletion. Each [LeaderTerm] has one instance.
/// Not thread-safe.
///
/// A client can `WATCH` a key that does not exist. If the key is created and deleted again before the `EXEC`, no row
/// shows that it has changed. [KeyVersions] detects such a change with this class.
///
/// A full cache deletes keys all the time, so evictions have a short queue of their own. Forgetting an eviction affects
/// a `WATCH` only if the evicted key was written after it, and most evicted keys are much older.
final class DeletedKeys {

    private static final int KEYS_MAX = 10_000;

    /// A node can lead all groups of a cache, and each of them fills this queue.
    private static final int EVICTED_KEYS_MAX = 512;

    private record Deletion(Key key, long index, long writeIndex) {}

    private final ArrayDeque<Deletion> deletions = new ArrayDeque<>();
    private final ArrayDeque<Deletion> evictions = new ArrayDeque<>();
    private final LookupTable<Key, Long> lastDeletionIndexes = new LookupTable<>();
    /// The log index up to which deletions are unknown, because they precede this term or have been forgotten.
    private long forgottenIndex;
    /// A log index that includes the writes of all keys whose deletions are unknown.
    private long forgottenWriteIndex;

    /// Creates an empty instance.
    ///
    /// @param forgottenIndex the index of the last entry before this term
    DeletedKeys(long forgottenIndex) {
        this.forgottenIndex = forgottenIndex;
        this.forgottenWriteIndex = forgottenIndex;
    }

    /// Records that the entry at `index` deletes a key. Forgets the oldest deletion of its kind if there are too many.
    ///
    /// @param writeIndex for an eviction, an earlier index that includes the key's last write. Otherwise `index`
    void add(Key key, long index, long writeIndex) {
        Invariant.check(writeIndex <= index, "a key must be written before it is deleted");
        boolean isEviction = writeIndex < index;
        ArrayDeque<Deletion> queue = isEviction ? evictions : deletions;
        queue.add(new Deletion(key, index, writeIndex));
        lastDeletionIndexes.put(key, index);
        if (queue.size() > (isEviction ? EVICTED_KEYS_MAX : KEYS_MAX)) {
            Deletion oldest = queue.remove();
            forgottenIndex = Math.max(forgottenIndex, oldest.index());
            forgottenWriteIndex = Math.max(forgottenWriteIndex, oldest.writeIndex());
            Long lastIndex = lastDeletionIndexes.get(oldest.key());
            // Keep the key if it has been deleted again since the forgotten deletion.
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
        return index >= forgottenIndex && !hasDeletionAfter(index, key);
    }

    /// Returns true if a key that has no row was certainly not written after the entry at `index`.
    boolean isUnwrittenSince(long index, Key key) {
        return index >= forgottenWriteIndex && !hasDeletionAfter(index, key);
    }

    private boolean hasDeletionAfter(long index, Key key) {
        Long deletionIndex = lastDeletionIndexes.get(key);
        return deletionIndex != null && deletionIndex > index;
    }
}
