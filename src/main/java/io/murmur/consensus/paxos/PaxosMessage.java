package io.murmur.consensus.paxos;

import io.murmur.consensus.group.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.List;

/// What the replicas of a group send each other. Any message may be lost, late or duplicated.
sealed interface PaxosMessage extends Message {

    /// A message that a replica in another epoch ignores.
    sealed interface InEpoch extends PaxosMessage {
        long epoch();
    }

    /// A request about one register. The answer has the same `question`.
    sealed interface Ask extends InEpoch {
        long question();

        Key key();
    }

    sealed interface Answer extends PaxosMessage {
        long question();
    }

    /// Asks for the accepted ballot, and changes nothing.
    record Read(long question, long epoch, Key key) implements Ask {}

    /// Asks for the promise to accept no earlier ballot.
    ///
    /// @param known the ballot of the value that the proposer already has
    record Prepare(long question, long epoch, Key key, Ballot ballot, Ballot known) implements Ask {}

    /// Asks an acceptor to store a proposal.
    ///
    /// @param writer the `NOLOOP` connection whose commands alone lead to this version of the register, or 0
    record Accept(long question, long epoch, Key key, Proposal proposal, long writer) implements Ask {
        public Accept(long question, long epoch, Key key, Proposal proposal) {
            this(question, epoch, key, proposal, 0);
        }
    }

    /// Answers [Read].
    record Holds(long question, Ballot accepted) implements Answer {}

    /// Answers [Prepare].
    ///
    /// @param newer the accepted proposal if it is after the known one; else [Proposal#NONE]
    record Promised(long question, Proposal newer, Forgotten forgotten) implements Answer {}

    /// Answers [Accept].
    record Accepted(long question) implements Answer {}

    /// The acceptor has promised a later ballot.
    record Refused(long question, Ballot promised) implements Answer {}

    /// All replicas have accepted an empty register under this ballot, so each may remove it. It has no answer.
    record Purge(long epoch, Key key, Ballot ballot, Forgotten forgotten) implements InEpoch {}

    /// What an acceptor makes durable before it reads a page.
    ///
    /// @param reserved an era that may be used from now on
    /// @param active the acceptor refuses the ballots of earlier eras
    record Terms(long reserved, long active, Forgotten forgotten) {
        static final Terms NONE = new Terms(0, 0, Forgotten.NONE);
    }

    /// Asks for a page of registers.
    ///
    /// @param rows none if it is no [page][WantedRows#isPage]
    record AskPage(long question, long epoch, Terms terms, WantedRows rows, boolean withValues) implements InEpoch {}

    /// A register in a page. Its state is empty unless values were asked for.
    record Listed(Key key, Proposal proposal) {}

    /// Answers [AskPage].
    ///
    /// @param era the greatest one that the acceptor knows
    /// @param registers in the order of their keys. Only the last page has none
    record Page(long question, boolean isVoter, long era, Forgotten forgotten, List<Listed> registers)
            implements PaxosMessage {}

    /// The digests of all registers of a voter, see [Ledger#digests].
    ///
    /// @param isQuestion whether the receiver answers with its own
    /// @param isSweeping whether the sender is repairing itself
    record Summary(long epoch, boolean isQuestion, boolean isSweeping, List<Long> digests) implements InEpoch {}
}
