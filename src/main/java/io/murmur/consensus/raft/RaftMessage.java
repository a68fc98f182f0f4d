package io.murmur.consensus.raft;

import io.murmur.machine.Message;
import java.util.List;

/// The messages between the replicas of a Raft group. Any message may be lost, delayed, duplicated or reordered.
public sealed interface RaftMessage extends Message {

    /// Returns the sender's term. In a pre-vote, it is the term that the sender would start.
    long term();

    /// Returns true if the receiver must keep its own term even if this message has a higher one. The term of a
    /// pre-vote, for example, has not started yet.
    default boolean leavesReceiverTermUnchanged() {
        return false;
    }

    /// Asks for a vote. Raft calls this message `RequestVote`.
    ///
    /// @param lastIndex the index of the candidate's last entry
    /// @param lastTerm the term of that entry
    /// @param isPreVote whether the candidate only asks if it would be elected, before it starts a term (section
    ///     9.6 of Ongaro's dissertation). This keeps a replica that was cut off from deposing the leader when it
    ///     returns
    record AskVote(long term, long lastIndex, long lastTerm, boolean isPreVote) implements RaftMessage {

        @Override
        public boolean leavesReceiverTermUnchanged() {
            return isPreVote;
        }
    }

    /// The reply to [AskVote].
    ///
    /// @param isProvisional whether a recovery is still filling the voter's log. The vote then does not prove that
    ///     the candidate's log is up to date
    record Vote(long term, boolean isGranted, boolean isPreVote, boolean isProvisional) implements RaftMessage {

        /// Creates the vote of a replica whose log is intact.
        public Vote(long term, boolean isGranted, boolean isPreVote) {
            this(term, isGranted, isPreVote, false);
        }

        @Override
        public boolean leavesReceiverTermUnchanged() {
            return isPreVote && isGranted;
        }
    }

    /// Replicates entries from the leader to a follower. Raft calls this message `AppendEntries`.
    ///
    /// @param previousIndex the index of the entry before the new ones
    /// @param previousTerm the term of that entry
    /// @param entries the new entries, which may be none
    /// @param commitIndex the leader's commit index
    /// @param heldByAll the highest index that all followers have acknowledged. No replica needs to keep the
    ///     entries up to it for another replica
    /// @param round a confirmation round, or 0 if none is pending. The follower acknowledges a round immediately,
    ///     which confirms that the sender is still the leader
    record Append(
            long term,
            long previousIndex,
            long previousTerm,
            List<LogEntry> entries,
            long commitIndex,
            long heldByAll,
            long round)
            implements RaftMessage {

        public Append {
            entries = List.copyOf(entries);
        }

        /// Returns this message without its first `count` entries.
        Append without(int count) {
            if (count == 0) {
                return this;
            }
            LogEntry previous = entries.get(count - 1);
            List<LogEntry> rest = entries.subList(count, entries.size());
            return new Append(term, previous.index(), previous.term(), rest, commitIndex, heldByAll, round);
        }
    }

    /// The reply to [Append].
    ///
    /// @param isMatch whether the follower had the entry before the new ones
    /// @param index if `isMatch`, the highest index that the follower has synced and that matches the leader's log.
    ///     Otherwise the highest index that may match
    /// @param round the confirmation round that this reply acknowledges
    /// @param commitIndex the follower's commit index
    record Appended(long term, boolean isMatch, long index, long round, long commitIndex) implements RaftMessage {

        static Appended mismatch(long term, long index) {
            return new Appended(term, false, index, 0, 0);
        }
    }

    /// Tells a follower that the leader has discarded the entries that the follower needs, so it has to fetch a
    /// snapshot.
    ///
    /// @param baseIndex the index of the last discarded entry
    /// @param baseTerm the term of that entry
    record Compacted(long term, long baseIndex, long baseTerm) implements RaftMessage {}

    /// Tells a follower which index it has acknowledged in this term, after it has reported a shorter log. Either
    /// that report was delayed, or the follower's disk was rolled back. Earlier releases drop a frame that contains
    /// this message.
    ///
    /// @param indexTerm the term of the entry at `index`, or 0 if the leader has discarded that entry
    record Acknowledged(long term, long index, long indexTerm) implements RaftMessage {}

    /// Asks the leader to prove that it works. The leader syncs its log before it replies, because a node whose disk
    /// hangs can still send messages.
    record Probe(long term) implements RaftMessage {}

    /// Asks the leader whether a move of the group may proceed to its next stage. A receiver that is not the leader
    /// starts an election if the group needs one.
    record AskCaughtUp(long term) implements RaftMessage {

        @Override
        public boolean leavesReceiverTermUnchanged() {
            return true;
        }
    }

    /// The reply to [AskCaughtUp]. It confirms that the requester has an entry that was appended and committed in the
    /// current epoch.
    record CaughtUp(long term) implements RaftMessage {}

    /// Wraps a message with the group's epoch. Messages of the first epoch are sent without it. A replica handles
    /// only messages of its own epoch.
    record InEpoch(long epoch, RaftMessage message) implements RaftMessage {

        @Override
        public long term() {
            return message.term();
        }
    }

    /// Tells the receiver to take over from the leader, by starting an election immediately. Raft calls this message
    /// `TimeoutNow`.
    record TakeOver(long term) implements RaftMessage {}
}
