package io.murmur.consensus.group.rows;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// [Prefetches][Rows#prefetch] rows shortly before a loop uses them. The rows of a whole log entry would displace each
/// other in the processor's cache. Not thread-safe.
public final class Lookahead {

    private static final int WINDOW_ROWS = 32;

    private final Rows rows;
    private final Iterator<Key> keys;
    private final List<Key> window = new ArrayList<>();
    private int used;

    /// @param keys the keys in the order in which the loop uses them
    public Lookahead(Rows rows, Iterable<Key> keys) {
        this.rows = rows;
        this.keys = keys.iterator();
    }

    /// Must be called before the loop uses its next key.
    public void advance() {
        if (used == window.size()) {
            used = 0;
            window.clear();
            while (window.size() < WINDOW_ROWS && keys.hasNext()) {
                window.add(keys.next());
            }
            rows.prefetch(window);
        }
        used++;
    }
}
