package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;

/// Records which peers know an event to be purged: their clocks cover it, but their objects neither hold nor supersede
/// it. Mutable, owned by one [ExchangeMachine].
final class PurgeEvidence {

    private final TreeMap<Key, TreeMap<Dot, TreeSet<NodeId>>> peers = new TreeMap<>();
    private final TreeMap<Integer, TreeSet<NodeId>> asked = new TreeMap<>();

    /// A peer has been asked about all keys of a partition.
    void noteAsked(NodeId peer, int partition) {
        asked.computeIfAbsent(partition, _ -> new TreeSet<>()).add(peer);
    }

    /// Number of peers that have been asked about all keys of a partition.
    int asked(int partition) {
        return asked.getOrDefault(partition, new TreeSet<>()).size();
    }

    void note(NodeId peer, Key key, Dot dot) {
        peers.computeIfAbsent(key, _ -> new TreeMap<>())
                .computeIfAbsent(dot, _ -> new TreeSet<>())
                .add(peer);
    }

    /// Number of peers that know `dot` to be purged.
    int count(Key key, Dot dot) {
        return peers.getOrDefault(key, new TreeMap<>())
                .getOrDefault(dot, new TreeSet<>())
                .size();
    }

    /// Removes all records.
    void forget() {
        peers.clear();
        asked.clear();
    }
}
