package io.murmur.leaderless.eviction;

import io.murmur.capacity.Usage;
import io.murmur.leaderless.value.Expiry;
import io.murmur.machine.Key;
import java.util.Arrays;

/// The sums over the rows of one partition, by namespace and database. A namespace is named by its index. Mutable.
///
/// A key that had expired when the count began is a tombstone. A key that expires later stays in the sums until it is
/// purged, so that a row is always subtracted in the way in which it was added.
final class Tally {

    private static final long[] NO_KEYS = {};

    private final long beganMillis;
    /// For each namespace that has had keys, the keys and then the bytes of each database.
    private final long[][] sums;
    /// For each namespace, a time before which none of its keys expires.
    private final long[] earliestExpiries;

    private long tombstones;

    /// @param beganMillis the wall-clock time that decides whether a value has expired
    Tally(int namespaces, long beganMillis) {
        this.beganMillis = beganMillis;
        this.sums = new long[namespaces][];
        this.earliestExpiries = new long[namespaces];
        Arrays.fill(sums, NO_KEYS);
        Arrays.fill(earliestExpiries, Expiry.NEVER);
    }

    /// Adds or subtracts one row.
    ///
    /// @param expiresAt see [io.murmur.leaderless.replica.event.IndexRow#expiresAt]
    /// @param sign 1 to add the row, or -1 to subtract it
    void count(int namespace, Key key, long expiresAt, long valueBytes, int sign) {
        if (expiresAt <= beganMillis) {
            tombstones += sign;
            return;
        }
        if (sums[namespace].length == 0) {
            sums[namespace] = new long[2 * Key.DATABASES];
        }
        int offset = 2 * key.database();
        sums[namespace][offset] += sign;
        sums[namespace][offset + 1] += sign * sizeOf(key, valueBytes);
        earliestExpiries[namespace] = Math.min(earliestExpiries[namespace], expiresAt);
    }

    /// Returns the bytes with which a key counts towards a limit.
    static long sizeOf(Key key, long valueBytes) {
        return (long) key.length() - key.nameOffset() + valueBytes;
    }

    Usage usage(int namespace, int database) {
        long[] ofNamespace = sums[namespace];
        // A sum can be negative between the repair of a corrupt row and the end of the next count.
        return ofNamespace.length == 0
                ? Usage.NONE
                : new Usage(Math.max(0, ofNamespace[2 * database]), Math.max(0, ofNamespace[2 * database + 1]));
    }

    /// Returns the bit mask of the databases in which a namespace has keys.
    int databasesOf(int namespace) {
        int databases = 0;
        for (int database = 0; 2 * database < sums[namespace].length; database++) {
            databases |= sums[namespace][2 * database] == 0 ? 0 : 1 << database;
        }
        return databases;
    }

    long beganMillis() {
        return beganMillis;
    }

    long earliestExpiry(int namespace) {
        return earliestExpiries[namespace];
    }

    long tombstones() {
        return Math.max(0, tombstones);
    }
}
