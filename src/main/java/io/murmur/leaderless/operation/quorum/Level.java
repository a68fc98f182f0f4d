package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.dialogue.Quorums;

/// The consistency level of a request.
///
/// @param readQuorum R
/// @param writeQuorum W
/// @param conflict what readers see of concurrent writes
/// @param pushes whether a write is sent to the other replicas, instead of being fetched by them
public record Level(int readQuorum, int writeQuorum, ConflictRule conflict, boolean pushes) {

    /// A level at which readers see all concurrent writes, and writes are sent to all replicas.
    public Level(int readQuorum, int writeQuorum) {
        this(readQuorum, writeQuorum, ConflictRule.SIBLINGS, true);
    }

    /// How many replicas must hold the result of a read before it is returned. Then no later read from a majority
    /// returns an older state, even if it asks fewer replicas than this one. Reads from less than a majority have
    /// no such guarantee.
    ///
    /// @param replicas N
    public int holders(int replicas) {
        int majority = Quorums.majorityOf(replicas);
        int meetsMajorities = readQuorum >= majority ? Quorums.meeting(replicas, majority) : 1;
        return Math.min(replicas, Math.max(writeQuorum, meetsMajorities));
    }

    /// How many replicas to ask so that at least one of them knows of a given write. This holds for writes that were
    /// acknowledged, and for those seen by a reader that asked a majority or the usual read quorum.
    ///
    /// @param replicas N
    public int witnesses(int replicas) {
        return Quorums.meeting(replicas, Math.min(Math.min(readQuorum, Quorums.majorityOf(replicas)), writeQuorum));
    }
}
