package io.murmur.load.clients;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Reads keys through a cache, and prints the lines that [CachingTest] expects from a reader.
final class ServedValues {

    private record Served(String value, long millis) {}

    private final List<String> keys;
    private final Map<String, Served> last = new TreeMap<>();
    private long reads;

    ServedValues(List<String> keys) {
        this.keys = keys;
    }

    /// Returns whether all keys have the value `end`.
    boolean hasEnded() {
        return last.size() == keys.size()
                && last.values().stream().allMatch(served -> served.value().equals("end"));
    }

    /// Reads each key once.
    void readAll(UnaryOperator<String> cache) {
        for (String key : keys) {
            long millis = System.currentTimeMillis();
            String value = cache.apply(key);
            reads++;
            Served before = last.put(key, new Served(value, millis));
            if (before != null && !before.value().equals(value)) {
                System.out.println("served " + key + " " + before.value() + " " + before.millis());
            }
        }
    }

    void printTotal() {
        System.out.println("reads " + reads);
    }
}
