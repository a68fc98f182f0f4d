package io.murmur.shard.raft;

import java.util.Locale;

/// The reason why a replica started an election, as far as the replica can tell.
public enum ElectionReason {
    /// The replica has not known a leader since its node started.
    START,
    /// The leader asked the replica to take over, because the replica comes before it in the order of preference.
    HANDOVER,
    /// A plan has moved the leader's replica to another node.
    MOVED,
    /// The leader's node is down or unreachable.
    UNREACHABLE,
    /// The leader's disk is full or corrupt.
    DISK,
    /// The leader's node is reachable, but the leader is stalled, has restarted or has stepped down.
    NO_ANSWER,
    /// The replica was the leader itself, and lost that role in an election without a winner.
    DEPOSED;

    /// Returns the value of the metric label `reason`.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns this reason as text for a log message.
    ///
    /// @param previousLeader the name of the previous leader
    String describe(String previousLeader) {
        return switch (this) {
            case START -> "no leader has been known since this node started";
            case HANDOVER -> previousLeader + " handed over to the preferred leader";
            case MOVED -> "a plan moved the replica of the previous leader " + previousLeader + " away";
            case UNREACHABLE -> "the previous leader " + previousLeader + " is unreachable";
            case DISK -> "the disk of the previous leader " + previousLeader + " is full or corrupt";
            case NO_ANSWER ->
                "the previous leader " + previousLeader + " is reachable, but did not answer or has restarted";
            case DEPOSED -> "an election without a winner ended the previous term of this node";
        };
    }
}
