package io.murmur.engine.lock;

import io.murmur.capacity.Evictable;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.LockText;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Evicts keys for a size limit, but never [locks][LockText] or hidden rows such as fences.
public record Eviction(Safeguards safeguards) {

    /// Returns whether a key is a candidate for eviction, judging by its row alone.
    public boolean allows(Key key, Item item, Evictable evictable) {
        return !HiddenKeys.isHidden(key)
                && evictable.includes(item.expires())
                && !(LockText.mayBeLock(item) && safeguards.has(Safeguard.EVICTION_SPARES_LOCKS));
    }

    /// Deletes a key and publishes the event `evicted`. The caller must ensure that the key still has the version that
    /// was examined.
    ///
    /// @return false if the key does not exist, has expired, or is a lock
    public boolean evict(Workspace workspace, Key key) {
        Item item = workspace.find(key);
        return item != null && evict(workspace, key, item);
    }

    /// Like [#evict(Workspace, Key)], for a key that exists and whose current item is known.
    public boolean evict(Workspace workspace, Key key, Item item) {
        if (!allows(key, item, Evictable.ALL)) {
            return false;
        }
        workspace.discard(key, item, Cause.EVICTED);
        workspace.emitEvent(Notice.EVICTED, "evicted", key);
        return true;
    }
}
