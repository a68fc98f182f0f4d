package io.murmur.consensus.paxos;

import io.murmur.consensus.group.KeyedRow;
import io.murmur.consensus.group.Row;
import io.murmur.consensus.group.RowOnDisk;
import io.murmur.consensus.group.Rows;
import io.murmur.consensus.group.WantedRows;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The accepted proposals of one replica, as the rows of its group. Not thread-safe.
final class Registers {

    private final Rows rows;
    private final Ledger ledger;
    private final PaxosStep step;

    // One message looks at the same register several times.
    private @Nullable Key lastKey;
    private Proposal last = Proposal.NONE;

    Registers(Rows rows, Ledger ledger, PaxosStep step) {
        this.rows = rows;
        this.ledger = ledger;
        this.step = step;
        ledger.takeReplayed(this::put);
    }

    /// Waits for the disk if it has to.
    Proposal find(Key key) {
        try {
            return findInMemory(key);
        } catch (RowOnDisk _) {
            return keep(key, Proposal.of(rows.find(key)));
        }
    }

    /// @throws RowOnDisk when the row has to be loaded first
    Proposal findInMemory(Key key) {
        return Objects.equals(key, lastKey) ? last : keep(key, Proposal.of(rows.findInMemory(key)));
    }

    private Proposal keep(Key key, Proposal proposal) {
        lastKey = key;
        last = proposal;
        return proposal;
    }

    /// Frees the register that was used last, which may be large.
    void endBatch() {
        lastKey = null;
        last = Proposal.NONE;
    }

    /// @throws RowOnDisk when the page has to be loaded first
    List<PaxosMessage.Listed> page(WantedRows wanted, boolean withValues) {
        List<PaxosMessage.Listed> page = new ArrayList<>();
        for (KeyedRow one : wanted.isPage() ? rows.afterInMemory(wanted) : List.<KeyedRow>of()) {
            Proposal proposal = Proposal.of(one.row());
            page.add(new PaxosMessage.Listed(one.key(), withValues ? proposal : proposal.withoutState()));
        }
        return page;
    }

    /// Replaces a register, and logs that.
    ///
    /// @param before the ballot that it has now
    void store(Key key, Ballot before, Proposal proposal) {
        put(key, proposal);
        step.write(ledger.store(key, before, proposal, step.now().wallMillis()));
    }

    private void put(Key key, Proposal proposal) {
        keep(key, proposal);
        if (proposal.exists()) {
            // Every replica reads the row again for the next command on the key, also for a plain write.
            rows.putAndCache(key, proposal.toRow());
        } else {
            rows.remove(key);
        }
    }

    /// The registers whose [Proposal#dueMillis] has come.
    List<Key> due(int limit) {
        return rows.endedBy(step.now().wallMillis(), limit);
    }

    /// Hides a register from [#due] for a while. Its proposal stays the same, so nothing is logged.
    void postpone(Key key, long untilMillis) {
        Row row = find(key).toRow();
        rows.put(key, new Row(row.item().until(untilMillis), row.index()));
    }
}
