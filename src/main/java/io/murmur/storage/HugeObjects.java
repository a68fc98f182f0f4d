package io.murmur.storage;

import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.machine.Key;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Lets all threads of a node share one decoded copy of each [huge][StoredObject#HUGE_BYTES] object. Lanes, readers,
/// repair and `verify` may need an object at the same time, and a copy for each would not fit into the heap. It keeps
/// no object alive. Thread-safe.
final class HugeObjects {

    private final Set<Key> keys = ConcurrentHashMap.newKeySet();

    /// The objects by the digest of their content.
    private final Map<Long, WeakReference<StoredObject>> objects = new ConcurrentHashMap<>();

    /// Returns whether the object of `key` was huge when it was last read or written.
    boolean has(Key key) {
        return !keys.isEmpty() && keys.contains(key);
    }

    void add(Key key, StoredObject object) {
        keys.add(key);
        objects.values().removeIf(reference -> reference.refersTo(null));
        objects.put(ObjectDigest.contentOf(object), new WeakReference<>(object));
    }

    void remove(Key key) {
        keys.remove(key);
    }

    StoredObject decode(Key key, byte[] row) {
        keys.add(key);
        StoredObject object = find(ObjectDigest.contentOf(row));
        if (object == null) {
            object = DataTypes.readObject(row);
            add(key, object);
        }
        return object;
    }

    /// Returns the object with this digest if it is in memory, and otherwise null.
    @Nullable
    StoredObject find(long digest) {
        WeakReference<StoredObject> reference = objects.get(digest);
        return reference == null ? null : reference.get();
    }
}
