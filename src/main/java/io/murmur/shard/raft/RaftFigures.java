package io.murmur.shard.raft;

import java.util.Map;

/// The Raft groups of one namespace, as one node sees them at one moment. Counts are since the node started.
///
/// @param groups of the namespace in the whole cluster
/// @param withoutMajority of these, the groups with too few replicas that are reachable and have room for a write
/// @param followers the lag of each node that follows a leader here, by its name
public record RaftFigures(int groups, int withoutMajority, Local local, Map<String, Lag> followers, Counts counts) {

    /// The replicas on this node.
    ///
    /// @param leaders those that lead and reach a majority
    /// @param catchingUp those that need a snapshot before they count for a majority again
    /// @param term the highest one
    /// @param noLeaderNanos the longest time for which one has been trying to elect a leader, although it reaches a
    ///     majority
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

    /// How far a follower is behind.
    ///
    /// @param entries committed entries that it has not acknowledged
    /// @param nanos the age of the oldest of them
    public record Lag(long entries, long nanos) {

        public static final Lag NONE = new Lag(0, 0);

        Lag plus(Lag other) {
            return new Lag(entries + other.entries, Math.max(nanos, other.nanos));
        }
    }

    /// What has happened to the replicas on this node.
    ///
    /// @param elections those that they started, without pre-votes
    /// @param won those that they won, by reason; a reason that never occurred is missing
    /// @param snapshots those that they installed
    /// @param snapshotBytes the rows that they received in snapshots
    public record Counts(long elections, Map<ElectionReason, Long> won, long snapshots, long snapshotBytes) {}
}
