package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The section of a [Verification] that covers either the `raft` namespaces or the `paxos` namespaces. Immutable.
///
/// The possible verdicts are `agreed`, `incomplete`, `damaged` and `different`.
///
/// @param rows the number of rows that were compared; 0 if no rows were read
/// @param byVerdict the number of partitions with each verdict
/// @param partitions the partitions whose verdict is not `agreed`, or all partitions if the request asked for them
public record ConsensusVerification(long rows, Map<String, Integer> byVerdict, List<Partition> partitions) {

    public ConsensusVerification {
        byVerdict = Collections.unmodifiableMap(new TreeMap<>(byVerdict));
        partitions = List.copyOf(partitions);
    }

    /// The result for one partition of one namespace.
    ///
    /// @param partition the partition in the partition map whose nodes hold the replicas
    /// @param finished false if the time ran out before all rows were compared
    /// @param keys the keys that differ between replicas, up to a limit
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

    /// The state of one replica.
    ///
    /// @param state `compared`, `silent`, `without leader`, `behind`, `fetching` or `unreadable`
    /// @param entry the index of the last log entry that is applied to the replica's rows; 0 for `paxos`
    public record Replica(String name, String state, long entry) {}

    /// A key that differs between replicas.
    ///
    /// @param held the row of each replica, by node name. A replica that does not have the key is omitted.
    public record Key(String key, Map<String, Row> held) {
        public Key {
            held = Collections.unmodifiableMap(new TreeMap<>(held));
        }
    }

    /// The row of a key on one replica.
    ///
    /// @param entry the index of the log entry that wrote the row; for `paxos`, the version of the register
    /// @param digest the digest of the row's content
    public record Row(long entry, String digest) {}
}
