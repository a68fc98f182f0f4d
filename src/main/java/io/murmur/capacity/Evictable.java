package io.murmur.capacity;

/// Which keys of one namespace in one database may be evicted.
public enum Evictable {
    NONE,

    /// Only keys that have an expiry time.
    EXPIRING,

    ALL;

    /// Returns whether a key may be evicted.
    ///
    /// @param expires whether the key has an expiry time
    public boolean includes(boolean expires) {
        return this == ALL || (this == EXPIRING && expires);
    }
}
