package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a [Verification] says of `raft` namespaces, or of `paxos` namespaces. Immutable.
///
/// Their verdicts are agreed, incomplete, damaged and different.
///
/// @param rows number of rows that were compared; 0 if no rows were read
/// @param byVerdict number of partitions by verdict
/// @param partitions those that do not agree; all of them on request
public record LedVerification(long rows, Map<String, Integer> byVerdict, List<Partition> partitions) {

    public LedVerification {
        byVerdict = Collections.unmodifiableMap(new TreeMap<>(byVerdict));
        partitions = List.copyOf(partitions);
    }

    /// One partition.
    ///
    /// @param partition the partition of the cluster whose replicas it has
    /// @param finished false if there was not enough time for all rows
    /// @param keys differing keys, up to a maximum number
    public record Partition(
            int partition,
            String namespace,
            String verdict,
            long rows,
            boolean finished,
            List<Replica> replicas,
            List<Key> keys) {
        public Partition {
            replicas = List.copyOf(replicas);
            keys = List.copyOf(keys);
        }
    }

    /// One replica.
    ///
    /// @param state compared, silent, without leader, behind, fetching or unreadable
    /// @param entry the last log entry that its rows include; 0 with Paxos
    public record Replica(String name, String state, long entry) {}

    /// A differing key.
    ///
    /// @param held what each replica holds; nothing where the key does not exist
    public record Key(String key, Map<String, Row> held) {
        public Key {
            held = Collections.unmodifiableMap(new TreeMap<>(held));
        }
    }

    /// What a key holds.
    ///
    /// @param entry the log entry that has written it; with Paxos, the version of the register
    /// @param digest of the content
    public record Row(long entry, String digest) {}
}
