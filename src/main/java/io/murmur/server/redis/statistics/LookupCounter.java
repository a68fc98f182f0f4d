package io.murmur.server.redis.statistics;

import io.murmur.capacity.Capacities;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.List;
import java.util.function.LongSupplier;

/// Counts hits and misses in `active` and `passive` namespaces, on the node that the client is connected to.
/// Thread-safe.
///
/// @param wallMillis provides the time that decides whether a key has expired
public record LookupCounter(
        LookupCommands commands,
        NamespaceSource namespaces,
        LongSupplier wallMillis,
        KeyStatistics keys,
        Capacities capacities) {

    /// Counts a hit or a miss after `request` has read `object` from the replicas of `key`. Does nothing if the
    /// command is not one of the [LookupCommands].
    public void recordRead(Request request, Key key, StoredObject object) {
        if (commands.includes(request)) {
            record(key, exists(key, object) ? 1 : 0);
        }
    }

    /// Counts a read of a large collection. A query of several keys follows their reads, which have been counted.
    public void recordQuery(Request request, List<Key> read, int hits) {
        if (read.size() == 1 && commands.includes(request)) {
            record(read.getFirst(), hits);
        }
    }

    private void record(Key key, int hits) {
        keys.add(hits, 1 - hits, 0);
        capacities.of(namespaces.of(key).name()).recordLookups(key.database(), hits, 1 - hits);
    }

    private boolean exists(Key key, StoredObject object) {
        List<Sibling> siblings = object.siblings();
        if (siblings.isEmpty()) {
            return false;
        }
        Sibling first = siblings.getFirst();
        // Fast path: a single value without an expiry time needs neither the namespace nor the clock.
        if (siblings.size() == 1 && first.expiry() == null && first.part() == null) {
            return first.value() != null;
        }
        return object.typeAt(namespaces.of(key).conflict(), wallMillis.getAsLong()) != null;
    }
}
