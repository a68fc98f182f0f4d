package io.murmur.consensus.paxos;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.List;

/// The messages that the replicas of a Paxos group send to each other. Any message may be lost, delayed or
/// duplicated.
sealed interface PaxosMessage extends Message {

    /// A message that carries the sender's epoch. A replica that is in another epoch ignores it.
    sealed interface InEpoch extends PaxosMessage {
        long epoch();
    }

    /// A request to an acceptor about one register. The reply has the same `requestId`.
    sealed interface Ask extends InEpoch {
        long requestId();

        Key key();
    }

    /// An acceptor's reply to an [Ask].
    sealed interface Answer extends PaxosMessage {
        long requestId();
    }

    /// Asks for the ballot that the acceptor has accepted. It changes nothing.
    record Read(long requestId, long epoch, Key key) implements Ask {}

    /// Asks the acceptor to promise that it will accept no earlier ballot.
    ///
    /// @param known the ballot of the value that the proposer already has
    record Prepare(long requestId, long epoch, Key key, Ballot ballot, Ballot known) implements Ask {}

    /// Asks the acceptor to store a proposal.
    ///
    /// @param writer the `NOLOOP` connection whose commands alone have produced this version of the register, or 0
    record Accept(long requestId, long epoch, Key key, Proposal proposal, long writer) implements Ask {
        public Accept(long requestId, long epoch, Key key, Proposal proposal) {
            this(requestId, epoch, key, proposal, 0);
        }
    }

    /// The reply to [Read]. It gives the ballot of the proposal that the acceptor has accepted last.
    record Holds(long requestId, Ballot accepted) implements Answer {}

    /// The reply to a successful [Prepare].
    ///
    /// @param newer the accepted proposal if it is later than the one that the proposer knows, otherwise
    ///     [Proposal#NONE]
    record Promised(long requestId, Proposal newer, PurgeHistory purgeHistory) implements Answer {}

    /// The reply to a successful [Accept].
    record Accepted(long requestId) implements Answer {}

    /// The reply to a [Prepare] or an [Accept] if the acceptor has promised a later ballot.
    record Refused(long requestId, Ballot promised) implements Answer {}

    /// Tells a proposer which ballot the replica on a caller's node had on disk when the caller sent an attempt. It
    /// precedes that attempt, and has no reply. See [Shortcuts].
    record Sample(long epoch, GroupMessage.AttemptId attemptId, Ballot ballot) implements InEpoch {}

    /// Tells the replica on a caller's node that the proposer has a ballot on disk. If that replica has it too, the
    /// caller may use `reply`. See [Shortcuts].
    record Offer(long epoch, Key key, Ballot ballot, GroupMessage.Decided reply) implements InEpoch {}

    /// Tells a replica to remove an empty register, which all replicas have accepted under this ballot. It has no
    /// reply.
    record Purge(long epoch, Key key, Ballot ballot, PurgeHistory purgeHistory) implements InEpoch {}

    /// The state that an acceptor must persist before it replies with a page.
    ///
    /// @param reserved an era that ballots may use from now on
    /// @param active the acceptor must refuse the ballots of all eras before this one
    record Terms(long reserved, long active, PurgeHistory purgeHistory) {
        static final Terms NONE = new Terms(0, 0, PurgeHistory.NONE);
    }

    /// Asks for a page of registers.
    ///
    /// @param rows the registers to return. No registers are returned if this is not a [page][WantedRows#isPage]
    record AskPage(long requestId, long epoch, Terms terms, WantedRows rows, boolean withValues) implements InEpoch {}

    /// One register in a page. The state of its proposal is empty unless the request asked for values.
    record Listed(Key key, Proposal proposal) {}

    /// The reply to [AskPage].
    ///
    /// @param era the highest era that the acceptor knows
    /// @param registers the registers in key order. Only the last page is empty
    record Page(long requestId, boolean isVoter, long era, PurgeHistory purgeHistory, List<Listed> registers)
            implements PaxosMessage {}

    /// The digests of all registers of a voter. See [Ledger#digests].
    ///
    /// @param isRequest whether the receiver should reply with its own digests
    /// @param isSweeping whether the sender is repairing itself
    record Summary(long epoch, boolean isRequest, boolean isSweeping, List<Long> digests) implements InEpoch {}
}
