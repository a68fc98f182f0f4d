package io.murmur.cluster.namespace;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The moves of keys that have reached their switch. It is part of the epoch.
///
/// @param count grows whenever a move has put the keys of a namespace into other groups or partitions
/// @param lastMillis the wall-clock time of the last switch, by the name of the namespace
public record Switches(long count, SortedMap<String, Long> lastMillis) {

    public static final Switches NONE = new Switches(0, new TreeMap<>());

    public Switches {
        lastMillis = Collections.unmodifiableSortedMap(new TreeMap<>(lastMillis));
    }

    public Switches after(String namespace, long wallMillis) {
        SortedMap<String, Long> next = new TreeMap<>(lastMillis);
        next.merge(namespace, wallMillis, Math::max);
        return new Switches(count + 1, next);
    }

    /// Returns the time of the last switch of a namespace, or 0 if it has had none.
    public long millisOf(String namespace) {
        return lastMillis.getOrDefault(namespace, 0L);
    }
}
