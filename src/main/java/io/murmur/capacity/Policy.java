package io.murmur.capacity;

import org.jspecify.annotations.Nullable;

/// The limits that apply to one namespace in one database.
///
/// @param byNamespace which keys the namespace's limit may evict
/// @param byDatabase which keys the database's limit may evict
record Policy(
        @Nullable Quota namespace,
        Evictable byNamespace,
        @Nullable Quota database,
        Evictable byDatabase) {

    static final Policy NONE = new Policy(null, Evictable.NONE, null, Evictable.NONE);

    boolean isLimited() {
        return namespace != null || database != null;
    }

    boolean mayEvict() {
        return byNamespace != Evictable.NONE || byDatabase != Evictable.NONE;
    }

    long bytesMax() {
        return Math.min(
                namespace == null ? Long.MAX_VALUE : namespace.bytesMax(),
                database == null ? Long.MAX_VALUE : database.bytesMax());
    }

    /// See [Quota#turnover].
    double turnover() {
        return (namespace == null ? 0 : namespace.turnover()) + (database == null ? 0 : database.turnover());
    }

    /// See [ColdestKeys#coldMillis].
    long coldMillis() {
        return Math.min(
                namespace == null ? Long.MAX_VALUE : namespace.coldMillis(),
                database == null ? Long.MAX_VALUE : database.coldMillis());
    }

    Room room() {
        Room inNamespace = roomOf(namespace);
        Room inDatabase = roomOf(database);
        // A protected queue does not wait for the cache beside it. It is refused once it fills the database itself.
        if (inDatabase == Room.EVICTION_BEHIND && byDatabase == Evictable.NONE) {
            return inNamespace;
        }
        return inNamespace.compareTo(inDatabase) >= 0 ? inNamespace : inDatabase;
    }

    /// Returns the quota that leaves the least room, or null if there is no limit.
    @Nullable
    Quota tightest() {
        return database == null || (namespace != null && roomOf(namespace).compareTo(roomOf(database)) >= 0)
                ? namespace
                : database;
    }

    Evictable evictable() {
        Evictable forNamespace = shareOf(namespace, byNamespace) > 0 ? byNamespace : Evictable.NONE;
        Evictable forDatabase = shareOf(database, byDatabase) > 0 ? byDatabase : Evictable.NONE;
        return forNamespace.compareTo(forDatabase) >= 0 ? forNamespace : forDatabase;
    }

    /// Returns the share for the keys that [#evictable] names. If both limits are exceeded and only one may evict all
    /// keys, that one goes first. The excess of the other must not cost keys that it may not evict.
    double excessShare() {
        double forNamespace = shareOf(namespace, byNamespace);
        double forDatabase = shareOf(database, byDatabase);
        if (forNamespace > 0 && forDatabase > 0 && byNamespace != byDatabase) {
            return byNamespace == Evictable.ALL ? forNamespace : forDatabase;
        }
        return Math.max(forNamespace, forDatabase);
    }

    /// Returns the cutoff of the limit that [#excessShare] serves. If it serves both, either may take a key.
    Cutoff cutoff() {
        Evictable rule = evictable();
        Cutoff forNamespace = cutoffOf(namespace, byNamespace, rule);
        Cutoff forDatabase = cutoffOf(database, byDatabase, rule);
        return forNamespace.coldAge() <= forDatabase.coldAge() ? forNamespace : forDatabase;
    }

    private static Cutoff cutoffOf(@Nullable Quota quota, Evictable evictable, Evictable rule) {
        return quota != null && evictable == rule && shareOf(quota, evictable) > 0 ? quota.cutoff() : Cutoff.PENDING;
    }

    /// See [NamespaceCapacity#admits].
    boolean admits(long keyBytes, boolean expires) {
        return (namespace == null || keyBytes <= namespace.bytesMax() || byNamespace.includes(expires))
                && (database == null || keyBytes <= database.bytesMax() || byDatabase.includes(expires));
    }

    private static Room roomOf(@Nullable Quota quota) {
        return quota == null ? Room.FREE : quota.room();
    }

    private static double shareOf(@Nullable Quota quota, Evictable evictable) {
        return quota == null || evictable == Evictable.NONE ? 0 : quota.excessShare();
    }
}
