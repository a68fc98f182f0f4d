package io.murmur.engine.hash;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;

/// Gives fields one expiry time, and saves the hash with the keyspace event for that. Use one instance per command.
final class FieldChanges {
    private final Hash hash;
    private final long end;
    private final boolean isPast;
    private boolean hasChanged;

    /// @param end wall milliseconds, or [Item#NEVER] to remove the expiry times
    FieldChanges(Invocation call, Hash hash, long end) {
        this.hash = hash;
        this.end = end;
        this.isPast = call.keys().hasReached(end);
    }

    /// Whether the time has passed, so that the fields are deleted.
    boolean isPast() {
        return isPast;
    }

    /// Gives the time to a field that exists.
    ///
    /// @return false if there was no expiry time to remove
    boolean apply(byte[] name, Field field) {
        if (isPast) {
            hash.remove(name);
        } else if (end != Item.NEVER || field.expires()) {
            hash.put(name, field.value().bytes(), end);
        } else {
            return false;
        }
        hasChanged = true;
        return true;
    }

    /// Saves the hash if a field has changed.
    void save() {
        if (hasChanged) {
            hash.save(isPast ? "hdel" : end == Item.NEVER ? "hpersist" : "hexpire");
        }
    }
}
