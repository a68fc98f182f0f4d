package io.murmur.engine.hash;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;

/// Applies one expiry time to several fields, and saves the hash with the matching keyspace event. Use one instance
/// per command.
final class FieldChanges {
    private final Hash hash;
    private final long expiresAt;
    private final boolean isPast;
    private boolean hasChanged;

    /// @param expiresAt the expiry time in wall-clock milliseconds, or [Item#NEVER] to remove the expiry times
    FieldChanges(Invocation call, Hash hash, long expiresAt) {
        this.hash = hash;
        this.expiresAt = expiresAt;
        this.isPast = call.workspace().hasReached(expiresAt);
    }

    /// Returns whether the expiry time has already passed, in which case the fields are deleted.
    boolean isPast() {
        return isPast;
    }

    /// Applies the expiry time to an existing field.
    ///
    /// @return false if the expiry time should be removed, but the field had none
    boolean apply(byte[] name, Field field) {
        if (isPast) {
            hash.remove(name);
        } else if (expiresAt != Item.NEVER || field.expires()) {
            hash.setExpiry(name, field, expiresAt);
        } else {
            return false;
        }
        hasChanged = true;
        return true;
    }

    /// Saves the hash if a field has changed.
    void save() {
        if (hasChanged) {
            hash.save(isPast ? "hdel" : expiresAt == Item.NEVER ? "hpersist" : "hexpire");
        }
    }
}
