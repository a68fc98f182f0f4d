package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.ArrayDeque;
import java.util.TreeMap;

/// Tracks the large objects that change while a partition is fetched, so that pages can make room for them.
///
/// A partition is complete only when all its latest changes fit into one page. An object that fills a page, and that
/// clients change between any two requests, would otherwise prevent that for as long as they write.
final class HotObjects {

    /// The size from which an object is tracked. Smaller objects leave enough room in a page of the default size.
    private static final int LARGE_BYTES = 4 * 1024;

    /// The number of large objects that are remembered. An object that keeps changing is fetched again within a few
    /// pages.
    private static final int REMEMBERED_MAX = 256;

    /// The room for the latest rows of a large collection.
    private static final int ROWS_BYTES = 128 * 1024;

    /// @param hotBytes the room that the object needs, or 0 if it has not changed since it was first fetched
    private record Fetched(VersionVector context, long hotBytes) {}

    private final TreeMap<Key, Fetched> objects = new TreeMap<>();
    private final ArrayDeque<Key> oldestFirst = new ArrayDeque<>();
    private boolean hasRows;

    void onFetched(Key key, StoredObject object) {
        long bytes = object.encodedBytes();
        if (object.hasRows()) {
            bytes += ROWS_BYTES;
        } else if (bytes < LARGE_BYTES) {
            return;
        }
        Fetched before = objects.get(key);
        if (before == null) {
            remember(key, object);
        } else if (!before.context().equals(object.context())) {
            // The object may grow until the next request.
            objects.put(key, new Fetched(object.context(), bytes + bytes / 4));
            hasRows |= object.hasRows();
        }
    }

    private void remember(Key key, StoredObject object) {
        objects.put(key, new Fetched(object.context(), 0));
        oldestFirst.add(key);
        if (oldestFirst.size() > REMEMBERED_MAX) {
            objects.remove(oldestFirst.remove());
        }
    }

    /// Returns the number of bytes to add to the next page.
    long extraBytes() {
        return objects.values().stream().mapToLong(Fetched::hotBytes).sum();
    }

    /// Returns whether a large collection keeps changing.
    boolean hasRows() {
        return hasRows;
    }

    void clear() {
        hasRows = false;
        objects.clear();
        oldestFirst.clear();
    }
}
