package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;

/// Records which peers know that an event was purged. A peer knows this if its clock covers the event, but its object
/// neither holds nor supersedes the event. Mutable, owned by one [ExchangeMachine].
final class PurgeEvidence {

    /// For each key and event, the peers that know that the event was purged.
    private final TreeMap<Key, TreeMap<Dot, TreeSet<NodeId>>> witnesses = new TreeMap<>();
    private final TreeMap<Integer, TreeSet<NodeId>> askedPeers = new TreeMap<>();

    /// Records that `peer` has been asked about all keys of `partition`.
    void recordAsked(NodeId peer, int partition) {
        askedPeers.computeIfAbsent(partition, _ -> new TreeSet<>()).add(peer);
    }

    /// Returns the number of peers that have been asked about all keys of `partition`.
    int askedPeers(int partition) {
        return askedPeers.getOrDefault(partition, new TreeSet<>()).size();
    }

    void recordWitness(NodeId peer, Key key, Dot dot) {
        witnesses
                .computeIfAbsent(key, _ -> new TreeMap<>())
                .computeIfAbsent(dot, _ -> new TreeSet<>())
                .add(peer);
    }

    /// Returns the number of peers that know that `dot` was purged.
    int witnessCount(Key key, Dot dot) {
        return witnesses
                .getOrDefault(key, new TreeMap<>())
                .getOrDefault(dot, new TreeSet<>())
                .size();
    }

    /// Removes all records.
    void clear() {
        witnesses.clear();
        askedPeers.clear();
    }
}
