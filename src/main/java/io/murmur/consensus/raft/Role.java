package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What a replica is in its term. Each role has its own data; [RaftReplica] decides when one follows another.
sealed interface Role permits Role.Follower, Role.Candidate, Leader {

    /// Follows a leader, or knows of none.
    final class Follower implements Role {

        /// What came before the entries that it follows, by the index of the last of those.
        final TreeMap<Long, RaftMessage.Append> early = new TreeMap<>();

        static final long NEVER = Long.MIN_VALUE;

        @Nullable
        NodeId leader;

        /// When the leader was asked for a sign of life that it has not given yet.
        long probedNanos = NEVER;
        /// When a replica that has to fetch rows has looked for a leader.
        long askedNanos = NEVER;
        /// Up to which entry the log is known to equal that of the leader.
        long matched;
        /// The commit index of the first entries that came from the leader.
        long firstCommitIndex = Long.MAX_VALUE;
        /// Up to which entry all followers have acknowledged, as the leader says.
        long heldByAll;
        /// The last round that the leader asks to confirm, and the last one that was confirmed.
        long round;
        long confirmed;
        /// Whether the leader waits to hear what is on disk.
        boolean owesAnswer;
        /// Whether the leader has forgotten entries that this log lacks.
        boolean isLeftBehind;
        /// Who was given the vote, and has not been told yet.
        @Nullable
        NodeId candidate;
    }

    /// Asks for pre-votes, and then for votes.
    final class Candidate implements Role {

        final boolean isPreVote;
        final long untilNanos;
        final TreeSet<NodeId> votes = new TreeSet<>();

        /// Those of the votes that are [provisional][RaftMessage.Vote].
        final TreeSet<NodeId> provisional = new TreeSet<>();

        Candidate(boolean isPreVote, long untilNanos) {
            this.isPreVote = isPreVote;
            this.untilNanos = untilNanos;
        }
    }
}
