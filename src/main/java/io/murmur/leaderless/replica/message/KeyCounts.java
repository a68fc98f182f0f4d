package io.murmur.leaderless.replica.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// The number of keys with a visible value in each database.
///
/// @param byDatabase the counts, indexed by database. The list always includes database 0, and ends with the last
///     database that has keys
public record KeyCounts(List<Long> byDatabase) {

    public static final KeyCounts EMPTY = new KeyCounts(List.of(0L));

    public KeyCounts {
        byDatabase = List.copyOf(byDatabase);
    }

    /// Returns counts in which only database 0 has keys.
    public static KeyCounts of(long keys) {
        return new KeyCounts(List.of(keys));
    }

    /// Returns the counts for an array that is indexed by database.
    public static KeyCounts of(long[] countsByDatabase) {
        int count = countsByDatabase.length;
        // Drop trailing zeros, but always keep database 0.
        while (count > 1 && countsByDatabase[count - 1] == 0) {
            count--;
        }
        List<Long> counts = new ArrayList<>(count);
        for (int database = 0; database < count; database++) {
            counts.add(countsByDatabase[database]);
        }
        return new KeyCounts(counts);
    }

    /// Returns the number of keys in one database.
    public long in(int database) {
        return database < byDatabase.size() ? byDatabase.get(database) : 0;
    }

    /// Returns the number of keys in all databases.
    public long total() {
        long total = 0;
        for (long keys : byDatabase) {
            total += keys;
        }
        return total;
    }

    /// Returns the sum of these counts and `other`, database by database.
    public KeyCounts plus(KeyCounts other) {
        long[] sum = new long[Math.max(byDatabase.size(), other.byDatabase.size())];
        for (int database = 0; database < sum.length; database++) {
            sum[database] = in(database) + other.in(database);
        }
        return of(sum);
    }

    /// Writes the counts without a length, so they must be the last field of the message. The first release of Murmur
    /// knows only a single count.
    public void writeTo(BytesWriter out) {
        byDatabase.forEach(out::varint);
    }

    /// Reads counts up to the end of the message.
    ///
    /// @throws MalformedBytes when there are no counts, or more counts than databases
    public static KeyCounts readFrom(BytesReader in) {
        List<Long> counts = new ArrayList<>(1);
        do {
            counts.add(in.varint());
        } while (in.remaining() > 0);
        if (counts.size() > Key.DATABASES) {
            throw new MalformedBytes("the message has key counts for " + counts.size()
                    + " databases, but there are only " + Key.DATABASES);
        }
        return new KeyCounts(counts);
    }
}
