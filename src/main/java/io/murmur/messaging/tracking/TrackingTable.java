package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The keys that clients of this node have read, least recently read first. Not thread-safe.
final class TrackingTable {

    /// The estimated memory of a key, without its name and its readers.
    private static final int KEY_OVERHEAD_BYTES = 220;

    private static final int READER_OVERHEAD_BYTES = 56;

    private final LinkedHashMap<Value, TrackedKey> trackedKeys = new LinkedHashMap<>();
    private long keyBytes;
    private long pairCount;

    int keyCount() {
        return trackedKeys.size();
    }

    /// Returns the number of (key, reader) pairs.
    long pairCount() {
        return pairCount;
    }

    long bytes() {
        return keyBytes + pairCount * READER_OVERHEAD_BYTES;
    }

    /// Returns the least recently read name. The table must not be empty.
    Value oldest() {
        return trackedKeys.firstEntry().getKey();
    }

    TrackedKey beginRead(Value name) {
        TrackedKey trackedKey = trackedKeys.get(name);
        if (trackedKey == null) {
            trackedKey = new TrackedKey(name);
            keyBytes += KEY_OVERHEAD_BYTES + name.length();
        }
        // Move the key to the end, where the most recently read keys are.
        trackedKeys.putLast(trackedKey.name, trackedKey);
        trackedKey.openReads++;
        return trackedKey;
    }

    /// Ends a read of a key that is still in the table.
    ///
    /// @param reader the reader to notify of the next change, or null
    void endRead(TrackedKey trackedKey, @Nullable Reader reader) {
        trackedKey.openReads--;
        if (reader != null && trackedKey.readers.add(reader)) {
            pairCount++;
        }
        if (trackedKey.openReads == 0 && trackedKey.readers.isEmpty()) {
            remove(trackedKey.name);
        }
    }

    /// Removes a key, and returns its readers.
    Set<Reader> remove(Value name) {
        TrackedKey trackedKey = trackedKeys.remove(name);
        if (trackedKey == null) {
            return Set.of();
        }
        trackedKey.isRemoved = true;
        keyBytes -= KEY_OVERHEAD_BYTES + name.length();
        pairCount -= trackedKey.readers.size();
        return trackedKey.readers;
    }
}
