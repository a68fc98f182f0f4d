package io.murmur.consensus.group.check;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupMessage.Dispute;
import io.murmur.consensus.group.message.GroupMessage.Overruled;
import io.murmur.consensus.group.message.GroupMessage.RowVersion;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.rows.Lookahead;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Compares the [RowCheck]s of a new entry with a follower's rows, before the follower appends the entry. Not
/// thread-safe.
///
/// A check is true from its `sinceIndex` up to the entry. The follower has usually applied that index, which the leader
/// had committed before it sent the entry. Otherwise it takes the rows from its log ([LoggedRows]).
public final class EntryChecker {

    /// What the follower has to do with an entry.
    public enum Verdict {
        ACCEPT,
        /// Rows are being read from disk. The entry must be checked again when they are loaded.
        WAIT,
        /// The rows differ, and the leader has been told.
        REFUSE,
        /// The rows differ, and the group has only two replicas. The follower must accept the entry and replace
        /// its rows.
        GIVE_WAY
    }

    /// The check of one entry, which can take several steps.
    ///
    /// @param remaining the checks whose rows have not been in memory yet
    /// @param differing this replica's versions of the rows that have failed their checks
    private record Progress(long index, long term, List<RowCheck> remaining, List<RowVersion> differing) {}

    private record Refusal(long index, long term) {}

    private final RaftReplica raft;
    private final Rows rows;
    private final PatchReader patches;
    private final LoggedRows loggedRows;
    private final Safeguards safeguards;
    private final BytesWriter scratch = new BytesWriter(64);
    private @Nullable Progress progress;

    /// The last entry that this replica has refused, or null.
    private @Nullable Refusal refusal;

    public EntryChecker(RaftReplica raft, Rows rows, PatchReader patches, Safeguards safeguards) {
        this.raft = raft;
        this.rows = rows;
        this.patches = patches;
        this.loggedRows = new LoggedRows(raft, rows, patches);
        this.safeguards = safeguards;
    }

    /// Checks an entry that directly follows the matching part of the log.
    ///
    /// @param appliedIndex the index of the last entry that the rows include
    /// @throws io.murmur.consensus.group.patch.WrongBase if a patch of an earlier entry does not fit its row
    public Verdict check(LogEntry entry, long appliedIndex, GroupStep step) {
        if (raft.hasWrongRows() || appliedIndex >= entry.index()) {
            return Verdict.ACCEPT;
        }
        Progress current = progress != null && progress.index() == entry.index() && progress.term() == entry.term()
                ? progress
                : new Progress(entry.index(), entry.term(), RowCheck.allOf(entry), new ArrayList<>());
        if (!safeguards.has(Safeguard.CHECK_UNAPPLIED_ROWS)) {
            current.remaining().removeIf(check -> check.sinceIndex() > appliedIndex);
        }
        loggedRows.dropIfOutdated(appliedIndex);
        List<Key> keys = new ArrayList<>(current.remaining().size());
        for (RowCheck check : current.remaining()) {
            loggedRows.include(Math.min(check.sinceIndex(), entry.index() - 1));
            keys.add(check.key());
        }
        Lookahead lookahead = new Lookahead(rows, keys);
        current.remaining().removeIf(check -> {
            lookahead.advance();
            return compare(check, entry, current.differing(), step);
        });
        progress = current.remaining().isEmpty() ? null : current;
        if (progress != null) {
            return Verdict.WAIT;
        }
        return current.differing().isEmpty() ? Verdict.ACCEPT : dispute(entry, current.differing(), step);
    }

    /// Adds this replica's version to `differing` if it fails the check. Returns false if the row has to be loaded.
    private boolean compare(RowCheck check, LogEntry entry, List<RowVersion> differing, GroupStep step) {
        try {
            int checksum = loggedRows.checksumInMemory(check.key(), scratch);
            if (checksum != check.checksum() && !patches.isAhead(loggedRows.findInMemory(check.key()), entry)) {
                differing.add(new RowVersion(check.position(), checksum));
            }
            return true;
        } catch (RowOnDisk missing) {
            step.load(missing.wanted());
            return false;
        }
    }

    private Verdict dispute(LogEntry entry, List<RowVersion> differing, GroupStep step) {
        if (raft.replicaCount() <= 2) {
            return Verdict.GIVE_WAY;
        }
        refusal = new Refusal(entry.index(), entry.term());
        List<RowVersion> first = differing.stream()
                .sorted(Comparator.comparingInt(RowVersion::position))
                .limit(Dispute.VERSIONS_MAX)
                .toList();
        step.send(Objects.requireNonNull(raft.leader()), new Dispute(raft.term(), entry.index(), first));
        return Verdict.REFUSE;
    }

    /// Starts to load the rows for entries that arrive while an earlier one waits, so that their reads overlap.
    public void readAhead(List<LogEntry> entries, GroupStep step) {
        for (LogEntry entry : entries) {
            if (Change.hasChecks(entry.payload())) {
                RowCheck.allOf(entry).forEach(check -> load(check, step));
            }
        }
    }

    private void load(RowCheck check, GroupStep step) {
        try {
            rows.findInMemory(check.key());
        } catch (RowOnDisk missing) {
            step.load(missing.wanted());
        }
    }

    /// Returns whether this replica has refused an entry. If that entry is committed, a majority has outvoted it.
    public boolean hasRefused(LogEntry entry) {
        return refusal != null && refusal.index() == entry.index() && refusal.term() == entry.term();
    }

    /// Returns whether the current leader's decision concerns the entry that this replica refuses.
    public boolean mustGiveWay(Overruled decision) {
        return refusal != null && refusal.index() == decision.index() && decision.term() == raft.term();
    }

    /// Frees the rows that were taken from the log, once their entries are applied.
    public void onApplied(long appliedIndex) {
        loggedRows.dropIfOutdated(appliedIndex);
    }

    /// Forgets all findings, because the rows are being replaced.
    public void reset() {
        progress = null;
        refusal = null;
        loggedRows.clear();
    }
}
