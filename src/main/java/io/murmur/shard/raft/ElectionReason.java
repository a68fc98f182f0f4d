package io.murmur.shard.raft;

import java.util.Locale;

/// Why a replica started an election, as far as it can tell.
public enum ElectionReason {
    /// It has known no leader since its node started.
    START,
    /// The leader asked it to take over, because it is the preferred leader.
    HANDOVER,
    /// A plan has moved the leader's replica away.
    MOVED,
    /// The leader's node is down or cut off.
    UNREACHABLE,
    /// The leader's disk is full or corrupt.
    DISK,
    /// The leader's node is reachable, but it is stalled, has restarted, or has stepped down.
    NO_ANSWER,
    /// It was the leader itself, and lost that role to an election that nobody won.
    DEPOSED;

    /// The value of the label `reason`.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// @param previous the name of the previous leader
    String sentence(String previous) {
        return switch (this) {
            case START -> "no leader has been known since this node started";
            case HANDOVER -> previous + " handed over to the preferred leader";
            case MOVED -> "a plan moved the replica of the previous leader " + previous + " away";
            case UNREACHABLE -> "the previous leader " + previous + " is unreachable";
            case DISK -> "the disk of the previous leader " + previous + " is full or corrupt";
            case NO_ANSWER -> "the previous leader " + previous + " is reachable, but did not answer or has restarted";
            case DEPOSED -> "an election without a winner ended the previous term of this node";
        };
    }
}
