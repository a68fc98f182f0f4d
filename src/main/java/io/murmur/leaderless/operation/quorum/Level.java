package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.dialogue.Quorums;

/// The consistency level of a request.
///
/// @param readQuorum R, the number of replicas that a read asks
/// @param writeQuorum W, the number of replicas that must make a write durable
/// @param conflict decides which of several concurrent writes readers see
/// @param pushes true if the coordinator sends a write to the other replicas, false if they fetch it later
/// @param witnessesMin the lower limit of [#requiredWitnesses]. While a plan changes the rules, an earlier attempt may
///     have used smaller quorums
public record Level(int readQuorum, int writeQuorum, ConflictRule conflict, boolean pushes, int witnessesMin) {

    /// Creates a level whose own quorums determine the witnesses.
    public Level(int readQuorum, int writeQuorum, ConflictRule conflict, boolean pushes) {
        this(readQuorum, writeQuorum, conflict, pushes, 0);
    }

    /// Creates a level at which readers see all concurrent writes, and writes are sent to all replicas.
    public Level(int readQuorum, int writeQuorum) {
        this(readQuorum, writeQuorum, ConflictRule.SIBLINGS, true);
    }

    /// Returns the level of a plain write on the general route. Its read needs no more replicas than its W.
    public Level ofPlainWrite() {
        return new Level(1, writeQuorum, conflict, pushes, witnessesMin);
    }

    /// Returns how many replicas must hold the result of a read before the client gets it. With that number, no later
    /// read from a majority returns an older state, even if it asks fewer replicas than this read. Reads from less
    /// than a majority have no such guarantee.
    ///
    /// @param replicas N, the number of replicas
    public int requiredHolders(int replicas) {
        int majority = Quorums.majorityOf(replicas);
        int overlapsEveryMajority = readQuorum >= majority ? Quorums.intersecting(replicas, majority) : 1;
        return Math.min(replicas, Math.max(writeQuorum, overlapsEveryMajority));
    }

    /// Returns how many replicas must be asked so that at least one of them knows of a given write. This holds for a
    /// write that was acknowledged. It also holds for a write that was seen by a read from a majority or from the
    /// usual read quorum.
    ///
    /// @param replicas N, the number of replicas
    public int requiredWitnesses(int replicas) {
        int quorum = Math.min(Math.min(readQuorum, Quorums.majorityOf(replicas)), writeQuorum);
        return Math.max(witnessesMin, Quorums.intersecting(replicas, quorum));
    }
}
