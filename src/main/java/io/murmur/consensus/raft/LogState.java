package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.jspecify.annotations.Nullable;

/// The persistent state of a Raft replica: its term, its vote, its membership and its log entries. The state changes
/// only by applying a [RaftRecord], so replaying the records after a restart restores the same state. Not
/// thread-safe.
public final class LogState {

    private final RecentEntries entries = new RecentEntries();
    private final Safeguards safeguards;
    private long term;
    private @Nullable NodeId vote;
    private Membership membership;

    /// Whether the last replayed entry came from a deposed leader and was skipped. The entries that continue from it
    /// are then skipped too.
    private boolean isReplaced;

    private boolean hasGap;

    private LogState(Membership membership, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.membership = membership;
    }

    /// Creates the state of a replica from its checkpoint. The records in the node's log are then replayed with
    /// [#apply].
    ///
    /// @param index the index of the last entry that the checkpoint includes, or 0 if there is none
    /// @param indexTerm the term of that entry
    public static LogState afterCheckpoint(
            RaftRecord.Ballot ballot, long index, long indexTerm, Membership membership, Safeguards safeguards) {
        LogState state = new LogState(membership, safeguards);
        state.apply(ballot);
        state.entries.resetTo(index, indexTerm);
        return state;
    }

    public void apply(RaftRecord record) {
        switch (record) {
            case RaftRecord.Ballot(var newTerm, var newVote) -> {
                // A replay can start before the checkpoint, so ignore an older term.
                if (newTerm >= term) {
                    term = newTerm;
                    vote = newVote;
                }
            }
            case RaftRecord.Entries(var newEntries) -> newEntries.forEach(this::putEntry);
            case RaftRecord.SnapshotInstalled(var index, var indexTerm, var suspensions) -> {
                hasGap = false;
                // This snapshot is older than the latest suspension, so it must not end that suspension.
                if (suspensions < membership.suspensions()) {
                    return;
                }
                // A suspended replica may have had more entries than the leader knew to be committed.
                if (!membership.isMember() || index >= entries.baseIndex()) {
                    entries.resetTo(index, indexTerm);
                }
                membership = membership.asMember();
            }
            case RaftRecord.Suspended(var count) -> {
                if (count > membership.suspensions()) {
                    membership = new Membership(false, count, membership.earlyTerm());
                }
            }
            case RaftRecord.EarlySnapshot(var earlyTerm) ->
                membership = new Membership(
                        membership.isMember(), membership.suspensions(), Math.max(earlyTerm, membership.earlyTerm()));
            case RaftRecord.Reinstated(var suspensions) -> {
                if (suspensions >= membership.suspensions()) {
                    membership = membership.asMember();
                }
            }
        }
    }

    /// Adds an entry, and removes any entries from its index on.
    ///
    /// A replay can contain entries of a deposed leader that the checkpoint has replaced. None of them may remain
    /// after the checkpoint. The log would then end with an older term, and this replica could vote for a candidate
    /// that lacks committed entries.
    private void putEntry(LogEntry entry) {
        long firstIndex = Math.max(entry.index(), entries.baseIndex() + 1);
        if (firstIndex <= entries.lastIndex()) {
            entries.truncateFrom(firstIndex);
        }
        // Terms never decrease along a log, so an entry with an older term comes from a deposed leader.
        isReplaced = entry.term() < entries.lastTerm() || (isReplaced && entry.index() > entries.lastIndex() + 1);
        boolean isNew = entry.index() == firstIndex && !(isReplaced && safeguards.has(Safeguard.REPLAY_NO_OLDER_TERM));
        hasGap = isNew && firstIndex > entries.lastIndex() + 1;
        if (isNew && !hasGap) {
            entries.append(entry);
        }
    }

    /// Returns whether a replay has skipped entries because their predecessors were missing, and no later record has
    /// supplied them. If entries were copied to the end of the node's log, a replay may start with such a gap, but
    /// it must not end with one.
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

    /// Returns whether this replica may vote, acknowledge entries and lead.
    boolean isMember() {
        return membership.isMember();
    }

    /// Returns whether this replica is a member, and how often it has been suspended.
    public Membership membership() {
        return membership;
    }
}
