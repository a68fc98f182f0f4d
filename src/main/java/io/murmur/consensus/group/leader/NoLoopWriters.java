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

    private final LookupTable<Long, Map<Key, Long>> writersByIndex = new LookupTable<>();
    private Map<Key, Long> batchWriters = new LinkedHashMap<>();

    /// Records that a command of the open batch has changed a key.
    ///
    /// @param writer the id of the command's connection if it uses `NOLOOP`, and otherwise 0, see [Client#writerId]
    /// @param isFirstChange whether no earlier command of the batch has changed the key
    void recordWrite(Key key, long writer, boolean isFirstChange) {
        if (isFirstChange && writer != 0) {
            batchWriters.put(key, writer);
        } else if (!isFirstChange && !batchWriters.isEmpty() && batchWriters.getOrDefault(key, writer) != writer) {
            // A second connection has changed the key, so the first one needs an invalidation after all.
            batchWriters.remove(key);
        }
    }

    /// Assigns the writers of the open batch to the log entry at `index`.
    void endBatch(long index) {
        if (!batchWriters.isEmpty()) {
            writersByIndex.put(index, batchWriters);
            batchWriters = new LinkedHashMap<>();
        }
    }

    /// Removes and returns the sole writer of each key in an entry that has just been committed.
    Map<Key, Long> take(long index) {
        Map<Key, Long> writers = writersByIndex.remove(index);
        return writers == null ? Collections.emptyMap() : writers;
    }
}
