package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.jspecify.annotations.Nullable;

/// What a replica keeps on disk: its term and vote, and its entries. It changes by records alone, so that a replay
/// gives the same state. Mutable.
public final class LogState {

    private final RecentEntries entries = new RecentEntries();
    private final Safeguards safeguards;
    private long term;
    private @Nullable NodeId vote;
    private Membership membership;

    /// Whether the last entry of a replay was left out. Then so are those that follow it.
    private boolean isReplaced;

    private boolean hasGap;

    private LogState(Membership membership, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.membership = membership;
    }

    /// The log of a replica whose rows have everything up to an entry. What was written later is replayed.
    ///
    /// @param index of the entry; 0 if there is none yet
    /// @param indexTerm its term
    public static LogState behindCheckpoint(
            RaftRecord.Ballot ballot, long index, long indexTerm, Membership membership, Safeguards safeguards) {
        LogState state = new LogState(membership, safeguards);
        state.apply(ballot);
        state.entries.restart(index, indexTerm);
        return state;
    }

    public void apply(RaftRecord record) {
        switch (record) {
            case RaftRecord.Ballot(var newTerm, var newVote) -> {
                // A replay may begin before the checkpoint.
                if (newTerm >= term) {
                    term = newTerm;
                    vote = newVote;
                }
            }
            case RaftRecord.Entries(var added) -> added.forEach(this::put);
            case RaftRecord.SnapshotInstalled(var index, var indexTerm, var suspensions) -> {
                hasGap = false;
                if (suspensions < membership.suspensions()) {
                    return;
                }
                // A replica that was suspended may have had more than the leader knew to be committed.
                if (!membership.isMember() || index >= entries.baseIndex()) {
                    entries.restart(index, indexTerm);
                }
                membership = membership.regained();
            }
            case RaftRecord.Suspended(var count) -> {
                if (count > membership.suspensions()) {
                    membership = new Membership(false, count, membership.earlyTerm());
                }
            }
            case RaftRecord.EarlySnapshot(var early) ->
                membership = new Membership(
                        membership.isMember(), membership.suspensions(), Math.max(early, membership.earlyTerm()));
            case RaftRecord.Reinstated(var suspensions) -> {
                if (suspensions >= membership.suspensions()) {
                    membership = membership.regained();
                }
            }
        }
    }

    /// A replay may bring entries of a deposed leader that the checkpoint has replaced. None of them may stay
    /// behind the rows: with an older last term this replica would vote for who lacks committed entries.
    private void put(LogEntry entry) {
        long from = Math.max(entry.index(), entries.baseIndex() + 1);
        if (from <= entries.lastIndex()) {
            entries.cutFrom(from);
        }
        isReplaced = entry.term() < entries.lastTerm() || (isReplaced && entry.index() > entries.lastIndex() + 1);
        boolean isNew = entry.index() == from && !(isReplaced && safeguards.has(Safeguard.REPLAY_NO_OLDER_TERM));
        hasGap = isNew && from > entries.lastIndex() + 1;
        if (isNew && !hasGap) {
            entries.append(entry);
        }
    }

    /// Whether a replay has skipped entries because those before them were missing, and no later record has repeated
    /// them. A log whose entries were moved to its end may begin with such a gap, but must not end with one.
    public boolean hasGap() {
        return hasGap;
    }

    RecentEntries entries() {
        return entries;
    }

    long term() {
        return term;
    }

    @Nullable
    NodeId vote() {
        return vote;
    }

    /// Whether this replica votes, acknowledges and may lead.
    boolean isMember() {
        return membership.isMember();
    }

    /// Whether it takes part, and how often it was suspended.
    public Membership membership() {
        return membership;
    }
}
