package io.murmur.tracking;

import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The keys that clients of this node have read, least recently read first. Not thread-safe.
final class TrackingTable {

    /// The estimated memory of a key, without its name and its readers.
    private static final int KEY_WEIGHT = 220;

    private static final int READER_WEIGHT = 56;

    private final LinkedHashMap<Value, TrackedKey> watches = new LinkedHashMap<>();
    private long keyBytes;
    private long items;

    int keys() {
        return watches.size();
    }

    /// Returns the number of (key, reader) pairs.
    long items() {
        return items;
    }

    long bytes() {
        return keyBytes + items * READER_WEIGHT;
    }

    /// Returns the least recently read name. The table must not be empty.
    Value oldest() {
        return watches.firstEntry().getKey();
    }

    TrackedKey beginRead(Value name) {
        TrackedKey watch = watches.get(name);
        if (watch == null) {
            watch = new TrackedKey(name);
            keyBytes += KEY_WEIGHT + name.length();
        }
        // Move the key to the end, where the most recently read keys are.
        watches.putLast(watch.name, watch);
        watch.openReads++;
        return watch;
    }

    /// Ends a read of a key that is still in the table.
    ///
    /// @param reader the reader to notify of the next change, or null
    void endRead(TrackedKey watch, @Nullable Reader reader) {
        watch.openReads--;
        if (reader != null && watch.readers.add(reader)) {
            items++;
        }
        if (watch.openReads == 0 && watch.readers.isEmpty()) {
            end(watch.name);
        }
    }

    /// Removes a key, and returns its readers.
    Set<Reader> end(Value name) {
        TrackedKey watch = watches.remove(name);
        if (watch == null) {
            return Set.of();
        }
        watch.hasEnded = true;
        keyBytes -= KEY_WEIGHT + name.length();
        items -= watch.readers.size();
        return watch.readers;
    }
}
