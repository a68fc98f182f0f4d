package io.murmur.leaderless.handoff;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;

/// How what was kept for others is brought home.
///
/// @param namespaces say how many replicas have to hold a write
/// @param lookMillis how long to wait between two looks for something that is to be brought home
/// @param answerMillis how long a replica, or the own lane, has to answer
/// @param atOnce keys that are on their way at one time
/// @param safeguards all on, but in tests
public record HandoffSettings(
        NamespaceSource namespaces, long lookMillis, long answerMillis, int atOnce, Safeguards safeguards) {

    /// Of a running node.
    ///
    /// @param namespaces say how many replicas have to hold a write
    public static HandoffSettings of(NamespaceSource namespaces) {
        return new HandoffSettings(namespaces, 1_000, 2_000, 16, Safeguards.ALL);
    }

    /// So many replicas that they hold a write durably, and that one of them was among those who took part before.
    ///
    /// @param replicas N
    int quorumOf(int replicas) {
        return Math.clamp(namespaces.current().sloppyWriteQuorumMax(), Quorums.majorityOf(replicas), replicas);
    }
}
