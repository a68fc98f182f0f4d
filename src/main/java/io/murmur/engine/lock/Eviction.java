package io.murmur.engine.lock;

import io.murmur.capacity.Evictable;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Evicts keys for a size limit, but never locks or hidden rows such as fences.
///
/// A lock is recognized by its value, which begins with a token of 16 digits and a colon. A mark in the row would miss
/// the locks of earlier releases, and those that were restored from a backup as plain strings.
public record Eviction(Safeguards safeguards) {

    private static final int PREFIX_BYTES = LockCommands.TOKEN_DIGITS_MAX + 1;

    /// Returns whether a key is a candidate for eviction, judging by its row alone.
    public boolean allows(Key key, Item item, Evictable evictable) {
        return !HiddenKeys.isHidden(key)
                && evictable.includes(item.expires())
                && !(item.content() instanceof Content.Text(var value) && isProtected(value.bytes()));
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
        if (!allows(key, item, Evictable.ALL) || isLockInChunks(workspace, key, item)) {
            return false;
        }
        workspace.discard(key, item);
        workspace.emitEvent(Notice.EVICTED, "evicted", key);
        return true;
    }

    /// A lock with a very long owner is split into chunks, so its row does not show the token.
    private boolean isLockInChunks(Workspace workspace, Key key, Item item) {
        return item.content() instanceof Content.Head head
                && head.isString()
                && isProtected(new StoredString(workspace, key, PREFIX_BYTES).read(0, PREFIX_BYTES));
    }

    private boolean isProtected(byte[] text) {
        if (text.length < PREFIX_BYTES || text[PREFIX_BYTES - 1] != ':' || text[0] == '0') {
            return false;
        }
        for (int index = 0; index < PREFIX_BYTES - 1; index++) {
            if (text[index] < '0' || text[index] > '9') {
                return false;
            }
        }
        return safeguards.has(Safeguard.EVICTION_SPARES_LOCKS);
    }
}
