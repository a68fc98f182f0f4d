package io.murmur.leaderless.replica.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// Numbers of keys with a visible value.
///
/// @param byDatabase the number of database 0, then of the others up to the last one that has keys
public record KeyCounts(List<Long> byDatabase) {

    public static final KeyCounts NONE = new KeyCounts(List.of(0L));

    public KeyCounts {
        byDatabase = List.copyOf(byDatabase);
    }

    /// Counts of database 0 alone.
    public static KeyCounts of(long keys) {
        return new KeyCounts(List.of(keys));
    }

    /// The numbers of all databases.
    public static KeyCounts of(long[] all) {
        int count = all.length;
        while (count > 1 && all[count - 1] == 0) {
            count--;
        }
        List<Long> counts = new ArrayList<>(count);
        for (int database = 0; database < count; database++) {
            counts.add(all[database]);
        }
        return new KeyCounts(counts);
    }

    /// The number of keys in a database.
    public long in(int database) {
        return database < byDatabase.size() ? byDatabase.get(database) : 0;
    }

    /// The number of keys in all databases.
    public long total() {
        long total = 0;
        for (long keys : byDatabase) {
            total += keys;
        }
        return total;
    }

    /// The sum of both.
    public KeyCounts plus(KeyCounts other) {
        long[] sum = new long[Math.max(byDatabase.size(), other.byDatabase.size())];
        for (int database = 0; database < sum.length; database++) {
            sum[database] = in(database) + other.in(database);
        }
        return of(sum);
    }

    /// Appends the numbers. There must be nothing behind them in the message: the first release knows one number only.
    public void writeTo(BytesWriter out) {
        byDatabase.forEach(out::varint);
    }

    /// Reads numbers up to the end of the message.
    ///
    /// @throws MalformedBytes when there are none, or too many
    public static KeyCounts readFrom(BytesReader in) {
        List<Long> counts = new ArrayList<>(1);
        do {
            counts.add(in.varint());
        } while (in.remaining() > 0);
        if (counts.size() > Key.DATABASES) {
            throw new MalformedBytes("keys of " + counts.size() + " databases, there are " + Key.DATABASES);
        }
        return new KeyCounts(counts);
    }
}
