package io.murmur.consensus.raft;

import io.murmur.machine.Message;
import java.util.List;

/// What the replicas of a log send each other. Any message may be lost, come late, twice, or in another order.
public sealed interface RaftMessage extends Message {

    /// The term of the sender; in a pre-vote the term that the sender would begin.
    long term();

    /// Whether the term has not begun, so that nobody who hears of it leaves its own.
    default boolean keepsTerms() {
        return false;
    }

    /// Asks for a vote.
    ///
    /// @param lastIndex of the last entry of the candidate
    /// @param lastTerm of the same entry
    /// @param isPreVote whether the candidate asks if it would be elected, before it begins a term (Ongaro's
    ///     thesis, 9.6). So a replica that was cut off does not depose a leader when it is back
    record AskVote(long term, long lastIndex, long lastTerm, boolean isPreVote) implements RaftMessage {

        @Override
        public boolean keepsTerms() {
            return isPreVote;
        }
    }

    /// Answers [AskVote].
    ///
    /// @param isProvisional whether a recovery is filling the voter, so that its log proves nothing about the
    ///     candidate's
    record Vote(long term, boolean isGranted, boolean isPreVote, boolean isProvisional) implements RaftMessage {

        /// The answer of a replica that remembers its log.
        public Vote(long term, boolean isGranted, boolean isPreVote) {
            this(term, isGranted, isPreVote, false);
        }

        @Override
        public boolean keepsTerms() {
            return isPreVote && isGranted;
        }
    }

    /// Entries from the leader.
    ///
    /// @param previousIndex of the entry before them
    /// @param previousTerm of the same entry
    /// @param commitIndex up to which entries are committed
    /// @param heldByAll up to which entry all followers have acknowledged, so that nobody keeps entries for them
    /// @param round asks to confirm at once that the sender leads; 0 if nobody waits for that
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
    }

    /// Answers [Append].
    ///
    /// @param isMatch whether the follower had the entry before
    /// @param index up to which the log of the follower is on disk and equal to that of the leader; if the entry
    ///     before was missing, up to which it may be equal
    /// @param round of the leader that this confirms
    /// @param commitIndex up to which the follower knows entries to be committed
    record Appended(long term, boolean isMatch, long index, long round, long commitIndex) implements RaftMessage {

        static Appended mismatch(long term, long index) {
            return new Appended(term, false, index, 0, 0);
        }
    }

    /// Tells a follower that the leader has forgotten the entries it needs: it has to fetch rows.
    ///
    /// @param baseIndex of the last entry that is forgotten
    /// @param baseTerm of the same entry
    record Compacted(long term, long baseIndex, long baseTerm) implements RaftMessage {}

    /// Tells a follower what it has acknowledged in this term, after it has reported a shorter log. Either that report
    /// was late, or the follower's disk was rolled back. Earlier versions drop the frame with this message.
    ///
    /// @param indexTerm the term of that entry; 0 if the leader has forgotten it
    record Acknowledged(long term, long index, long indexTerm) implements RaftMessage {}

    /// Asks the leader for a sign of life that takes a sync, since a hung disk does not keep a node from sending.
    record Probe(long term) implements RaftMessage {}

    /// Asks whether a move may go to its next stage. Who does not lead sees to it that somebody does.
    record AskCaughtUp(long term) implements RaftMessage {

        @Override
        public boolean keepsTerms() {
            return true;
        }
    }

    /// Answers [AskCaughtUp]: the asker has an entry that was appended and committed in this epoch.
    record CaughtUp(long term) implements RaftMessage {}

    /// A message of a later epoch of the group than the first one. A replica in another epoch drops it.
    record InEpoch(long epoch, RaftMessage message) implements RaftMessage {

        @Override
        public long term() {
            return message.term();
        }
    }

    /// The leader wants this replica to take over.
    record TakeOver(long term) implements RaftMessage {}
}
