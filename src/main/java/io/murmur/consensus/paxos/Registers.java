package io.murmur.consensus.paxos;

import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores the accepted proposals of one replica as the rows of its group, and logs each change. Not thread-safe.
final class Registers {

    /// The most expiry times that one search examines.
    private static final int EXAMINED_MAX = 4_000;

    /// Follows the changes of some registers.
    interface Watcher {
        boolean watches(Key key);

        /// Called before a register is replaced. A missing register is [Proposal#NONE].
        void onReplaced(Key key, Proposal previous, Proposal next);
    }

    private final Rows rows;
    private final Ledger ledger;
    private final PaxosStep step;

    private @Nullable Watcher watcher;

    // The register that was used last, because handling one message reads the same register several times.
    private @Nullable Key lastKey;
    private Proposal lastProposal = Proposal.NONE;

    Registers(Rows rows, Ledger ledger, PaxosStep step) {
        this.rows = rows;
        this.ledger = ledger;
        this.step = step;
        ledger.takeReplayed(this::put);
    }

    void setWatcher(Watcher newWatcher) {
        watcher = newWatcher;
    }

    /// Returns the accepted proposal for a key, and waits for the disk if necessary.
    Proposal find(Key key) {
        try {
            return findInMemory(key);
        } catch (RowOnDisk _) {
            return cacheLast(key, Proposal.fromRow(rows.find(key)));
        }
    }

    /// Returns the accepted proposal for a key without waiting for the disk.
    ///
    /// @throws RowOnDisk if the row must first be loaded from disk
    Proposal findInMemory(Key key) {
        return Objects.equals(key, lastKey) ? lastProposal : cacheLast(key, Proposal.fromRow(rows.findInMemory(key)));
    }

    /// Returns the ballot of the accepted proposal for a key, or null if it is not at hand.
    ///
    /// @param mayReadFastDisk whether a row that is not cached may be read, unless the disk is slow
    @Nullable
    Ballot peekBallot(Key key, boolean mayReadFastDisk) {
        if (!mayReadFastDisk) {
            Row row = rows.findIfCached(key);
            return row == null ? null : Proposal.ballotOf(row);
        }
        try {
            return Proposal.ballotOf(rows.findInMemory(key));
        } catch (RowOnDisk _) {
            return null;
        }
    }

    private Proposal cacheLast(Key key, Proposal proposal) {
        lastKey = key;
        lastProposal = proposal;
        return proposal;
    }

    /// Releases the register that was used last, which may be large.
    void endBatch() {
        lastKey = null;
        lastProposal = Proposal.NONE;
    }

    /// Returns a page of registers without waiting for the disk.
    ///
    /// @throws RowOnDisk if the page must first be loaded from disk
    List<PaxosMessage.Listed> page(WantedRows wanted, boolean withValues) {
        List<PaxosMessage.Listed> page = new ArrayList<>();
        for (KeyedRow keyedRow : wanted.isPage() ? rows.readPageInMemory(wanted) : List.<KeyedRow>of()) {
            Proposal proposal = Proposal.fromRow(keyedRow.row());
            page.add(new PaxosMessage.Listed(keyedRow.key(), withValues ? proposal : proposal.withoutState()));
        }
        return page;
    }

    /// Replaces a register, and logs the change.
    ///
    /// @param previousBallot the current ballot of the register
    void store(Key key, Ballot previousBallot, Proposal proposal) {
        if (watcher != null && watcher.watches(key)) {
            watcher.onReplaced(key, previousBallot.equals(Ballot.NONE) ? Proposal.NONE : find(key), proposal);
        }
        put(key, proposal);
        step.write(ledger.store(key, previousBallot, proposal, step.now().wallMillis()));
    }

    private void put(Key key, Proposal proposal) {
        cacheLast(key, proposal);
        if (proposal.exists()) {
            // Cache the row, because every replica reads it for the next command on the key, even for a plain write.
            rows.putAndCache(key, proposal.toRow());
        } else {
            rows.remove(key);
        }
    }

    /// Returns the keys of the registers whose [Proposal#dueMillis] has passed.
    List<Key> dueKeys(int limit) {
        return rows.expiredBy(step.now().wallMillis(), limit, EXAMINED_MAX);
    }

    /// Hides a register from [#dueKeys] until the given time. The proposal does not change, so nothing is logged.
    void postpone(Key key, long untilMillis) {
        Row row = find(key).toRow();
        rows.put(key, new Row(row.item().withExpiry(untilMillis), row.index()));
    }
}
