package io.murmur.shard.raft;

import java.util.Map;

/// The metrics of the Raft groups of one namespace, as one node sees them at one moment. The counters start at 0 when
/// the node starts.
///
/// @param groups the number of groups that the namespace has in the whole cluster
/// @param withoutMajority the number of those groups in which too few replicas are reachable and have disk space for
///     a write
/// @param followers the lag of each node that follows a leader on this node, by node name
public record RaftFigures(int groups, int withoutMajority, Local local, Map<String, Lag> followers, Counts counts) {

    /// The state of the replicas on this node.
    ///
    /// @param leaders the number of replicas that are leaders and reach a majority
    /// @param catchingUp the number of replicas that need a snapshot before they count towards a majority again
    /// @param term the highest term of any replica
    /// @param noLeaderNanos the longest time for which a replica that reaches a majority has been trying to elect a
    ///     leader
    public record Local(int replicas, int leaders, int catchingUp, long term, long noLeaderNanos) {

        static final Local NONE = new Local(0, 0, 0, 0, 0);

        Local plus(Local other) {
            return new Local(
                    replicas + other.replicas,
                    leaders + other.leaders,
                    catchingUp + other.catchingUp,
                    Math.max(term, other.term),
                    Math.max(noLeaderNanos, other.noLeaderNanos));
        }
    }

    /// The lag of a follower.
    ///
    /// @param entries the number of committed entries that the follower has not acknowledged
    /// @param nanos the age of the oldest such entry
    public record Lag(long entries, long nanos) {

        public static final Lag NONE = new Lag(0, 0);

        Lag plus(Lag other) {
            return new Lag(entries + other.entries, Math.max(nanos, other.nanos));
        }
    }

    /// The event counters of the replicas on this node.
    ///
    /// @param elections the number of elections that the replicas started, not counting pre-votes
    /// @param won the number of elections that the replicas won, by reason. A reason that never occurred has no
    ///     entry
    /// @param snapshots the number of snapshots that the replicas installed
    /// @param snapshotBytes the size of the rows that the replicas received in snapshots
    public record Counts(long elections, Map<ElectionReason, Long> won, long snapshots, long snapshotBytes) {}
}
