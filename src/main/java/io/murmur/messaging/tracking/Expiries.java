package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/// The expiry times of the leaderless keys that were read through this node. They need a timer, because no replica
/// stores a change when such a key expires. Not thread-safe.
final class Expiries {

    /// The estimated memory of an entry, without its name.
    private static final int ENTRY_OVERHEAD_BYTES = 160;

    private record Entry(long wallMillis, Value name) {}

    private final Map<Value, Entry> byName = new LinkedHashMap<>();
    private final TreeSet<Entry> byTime =
            new TreeSet<>(Comparator.comparingLong(Entry::wallMillis).thenComparing(Entry::name));

    private final long bytesMax;
    private long bytes;

    Expiries(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Adds an expiry time. Only the earliest time of each name is kept: after that invalidation, clients read the
    /// key again, which adds the next time.
    void add(Value name, long wallMillis) {
        Entry existing = byName.get(name);
        if (existing == null) {
            bytes += ENTRY_OVERHEAD_BYTES + name.length();
        } else if (existing.wallMillis() > wallMillis) {
            byTime.remove(existing);
        } else {
            return;
        }
        Entry entry = new Entry(wallMillis, name);
        byName.put(name, entry);
        byTime.add(entry);
    }

    /// Removes the names that are due and passes them to `onDue`. While the table is too large, also removes the
    /// names that are due next.
    void removeDue(long wallMillis, Consumer<Value> onDue) {
        while (!byTime.isEmpty() && (byTime.first().wallMillis() <= wallMillis || bytes > bytesMax)) {
            Value name = byTime.removeFirst().name();
            byName.remove(name);
            bytes -= ENTRY_OVERHEAD_BYTES + name.length();
            onDue.accept(name);
        }
    }
}
