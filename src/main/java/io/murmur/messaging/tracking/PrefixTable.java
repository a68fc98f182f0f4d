package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The key prefixes that connections in broadcast mode (`BCAST`) are tracking. Not thread-safe.
final class PrefixTable {

    /// The readers of each prefix, grouped by prefix length. A change costs one lookup for each length in use.
    private final NavigableMap<Integer, Map<Value, Set<Reader>>> byLength = new TreeMap<>();

    int size() {
        return byLength.values().stream().mapToInt(Map::size).sum();
    }

    void add(Reader reader) {
        for (Value prefix : reader.options().prefixes()) {
            byLength.computeIfAbsent(prefix.length(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(prefix, _ -> new LinkedHashSet<>())
                    .add(reader);
        }
    }

    void remove(Reader reader) {
        for (Value prefix : reader.options().prefixes()) {
            // Returning null removes an entry that has become empty.
            byLength.computeIfPresent(prefix.length(), (_, prefixes) -> {
                prefixes.computeIfPresent(
                        prefix, (_, readers) -> readers.remove(reader) && readers.isEmpty() ? null : readers);
                return prefixes.isEmpty() ? null : prefixes;
            });
        }
    }

    void forEachReaderOf(Value name, Consumer<Reader> action) {
        if (!byLength.isEmpty()) {
            byLength.headMap(name.length(), true).forEach((length, prefixes) -> {
                Value namePrefix = Value.ofOwned(Arrays.copyOf(name.bytes(), length));
                prefixes.getOrDefault(namePrefix, Set.of()).forEach(action);
            });
        }
    }
}
