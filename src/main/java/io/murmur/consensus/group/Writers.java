package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// Remembers which `NOLOOP` connection alone has changed a key in an entry of this leader. Not thread-safe.
final class Writers {

    private final LookupTable<Long, Map<Key, Long>> uncommitted = new LookupTable<>();
    private Map<Key, Long> open = new LinkedHashMap<>();

    /// A command of the open batch has changed a key.
    ///
    /// @param writer see [Client#writer]
    /// @param isFirst whether no earlier command of the batch has changed the key
    void note(Key key, long writer, boolean isFirst) {
        if (isFirst && writer != 0) {
            open.put(key, writer);
        } else if (!isFirst && !open.isEmpty() && open.getOrDefault(key, writer) != writer) {
            open.remove(key);
        }
    }

    void endBatch(long index) {
        if (!open.isEmpty()) {
            uncommitted.put(index, open);
            open = new LinkedHashMap<>();
        }
    }

    /// The writers of an entry that is committed now.
    Map<Key, Long> take(long index) {
        Map<Key, Long> known = uncommitted.remove(index);
        return known == null ? Collections.emptyMap() : known;
    }
}
