package io.murmur.tracking;

import io.murmur.machine.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/// When leaderless keys expire that were read through this node. No replica stores a change at that moment. Not
/// thread-safe.
final class Expiries {

    /// Estimated memory of an entry without its name.
    private static final int WEIGHT = 160;

    private record Entry(long wallMillis, Value name) {}

    private final Map<Value, Entry> byName = new LinkedHashMap<>();
    private final TreeSet<Entry> byTime =
            new TreeSet<>(Comparator.comparingLong(Entry::wallMillis).thenComparing(Entry::name));

    private final long bytesMax;
    private long bytes;

    Expiries(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Keeps the earliest time of each name. Clients read the key again then, which adds the next one.
    void add(Value name, long wallMillis) {
        Entry known = byName.get(name);
        if (known == null) {
            bytes += WEIGHT + name.length();
        } else if (known.wallMillis() > wallMillis) {
            byTime.remove(known);
        } else {
            return;
        }
        Entry entry = new Entry(wallMillis, name);
        byName.put(name, entry);
        byTime.add(entry);
    }

    /// Removes the names whose time has come, and the next ones while the table is too large.
    void takeDue(long wallMillis, Consumer<Value> due) {
        while (!byTime.isEmpty() && (byTime.first().wallMillis() <= wallMillis || bytes > bytesMax)) {
            Value name = byTime.removeFirst().name();
            byName.remove(name);
            bytes -= WEIGHT + name.length();
            due.accept(name);
        }
    }
}
