package io.murmur.consensus.group.leader;

import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// Remembers, for each uncommitted entry of a leader, the keys that only a single `NOLOOP` connection has changed.
/// Such a connection uses client-side caching, and wants no invalidation for its own writes. Not thread-safe.
final class NoLoopWriters {

    private final LookupTable<Long, Map<Key, Long>> uncommitted = new LookupTable<>();
    private Map<Key, Long> openBatch = new LinkedHashMap<>();

    /// Records that a command of the open batch has changed a key.
    ///
    /// @param writer the id of the command's connection if it uses `NOLOOP`, and otherwise 0, see [Client#writer]
    /// @param isFirst whether no earlier command of the batch has changed the key
    void note(Key key, long writer, boolean isFirst) {
        if (isFirst && writer != 0) {
            openBatch.put(key, writer);
        } else if (!isFirst && !openBatch.isEmpty() && openBatch.getOrDefault(key, writer) != writer) {
            // A second connection has changed the key, so the first one needs an invalidation after all.
            openBatch.remove(key);
        }
    }

    /// Assigns the writers of the open batch to the log entry at `index`.
    void endBatch(long index) {
        if (!openBatch.isEmpty()) {
            uncommitted.put(index, openBatch);
            openBatch = new LinkedHashMap<>();
        }
    }

    /// Removes and returns the sole writer of each key in an entry that has just been committed.
    Map<Key, Long> take(long index) {
        Map<Key, Long> known = uncommitted.remove(index);
        return known == null ? Collections.emptyMap() : known;
    }
}
