package io.murmur.leaderless.handoff;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;

/// The settings of hinted handoff.
///
/// @param namespaces the namespaces, which define how many replicas must hold a write
/// @param checkIntervalMillis the interval between two checks for data to deliver
/// @param requestTimeoutMillis the timeout of a request to a replica or to a local lane
/// @param keysInFlightMax the maximum number of keys in flight
/// @param safeguards the enabled safety rules. Only tests disable any
public record HandoffSettings(
        NamespaceSource namespaces,
        long checkIntervalMillis,
        long requestTimeoutMillis,
        int keysInFlightMax,
        Safeguards safeguards) {

    /// Returns the settings that a real node uses.
    ///
    /// @param namespaces the namespaces, which define how many replicas must hold a write
    public static HandoffSettings of(NamespaceSource namespaces) {
        return new HandoffSettings(namespaces, 1_000, 2_000, 16, Safeguards.ALL);
    }

    /// Returns the number of replicas that must take part in a round. It is at least the write quorum, so that the
    /// writes are durable. It is also at least a majority, so that one of the replicas took part in the previous
    /// round.
    ///
    /// @param replicas the number of replicas, N
    int quorumOf(int replicas) {
        return Math.clamp(namespaces.current().sloppyWriteQuorumMax(), Quorums.majorityOf(replicas), replicas);
    }
}
