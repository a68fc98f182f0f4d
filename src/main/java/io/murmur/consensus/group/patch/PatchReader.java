package io.murmur.consensus.group.patch;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.Lookahead;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decodes the log entries of one replica, and turns their patches into whole items. Not thread-safe.
///
/// ## Rows that are ahead of the log
///
/// A snapshot transfer writes newer rows among older ones. If it is interrupted, a leader that still has the missing
/// entries may send those instead, and the replica may even have to lead. A patch then meets a row that is newer than
/// its base.
///
/// Such a patch is skipped. This is correct because the row of every key is the group's row as of some committed index
/// *p* that is at least the applied index. For the next entry, with index *i*, that stays true:
///
/// | the entry has | the key's row is | effect |
/// |---|---|---|
/// | a whole row or a deletion | anything | the row is as of *i* |
/// | a patch | as of *i* - 1, and so the base | the row is as of *i* |
/// | a patch | as of *p* >= *i*, and so written at *i* or later, or deleted | none: the row includes the patch |
///
/// Once the applied index has passed every *p*, all rows are as of that index. A leader has all committed entries, so
/// its newest state is right at once.
///
/// A page from the leader of a term includes no entry of a later term. The replica therefore stores the term of its
/// last page with its rows ([#pageTerm]), and skips no patch of a later term.
///
/// ## Wrong rows
///
/// A majority has checked the base before the entry was committed (`consensus/group/check`). So any other mismatch
/// shows that this replica's rows are wrong, and causes a [WrongBase]. The replica then needs a snapshot, see
/// [RaftReplica#markRowsWrong].
public final class PatchReader {

    private final RaftReplica raft;
    private final Rows rows;
    private final CommandEnvironment environment;
    private final Safeguards safeguards;
    private long pageTerm;
    private long lossTerm;

    /// Creates the reader of a replica.
    ///
    /// @param rows the committed rows
    /// @param pageTerm the [#pageTerm] that was stored with `rows`
    public PatchReader(
            RaftReplica raft, Rows rows, long pageTerm, CommandEnvironment environment, Safeguards safeguards) {
        this.raft = raft;
        this.rows = rows;
        this.pageTerm = pageTerm;
        this.environment = environment;
        this.safeguards = safeguards;
    }

    /// Returns the last term whose entries the rows may include before they are applied, or 0 if there is none.
    ///
    /// @param appliedTerm the term of the last applied entry
    public long pageTerm(long appliedTerm) {
        return appliedTerm > pageTerm ? 0 : pageTerm;
    }

    /// Returns the last term in which this replica has led a recovery and skipped a patch that did not fit, or 0.
    public long lossTerm() {
        return lossTerm;
    }

    /// Records that a snapshot page from the current leader has changed the rows.
    ///
    /// @param end the end of the snapshot, or null if more pages follow
    /// @return the new [#pageTerm]
    public long onSnapshotPage(GroupMessage.@Nullable SnapshotEnd end) {
        if (end == null) {
            pageTerm = raft.term();
        } else {
            // Until a leader has committed an entry of its own term, its snapshot may end before pages that it or this
            // replica has received in earlier terms.
            pageTerm = end.indexTerm() == raft.term() ? 0 : raft.term() - 1;
        }
        return pageTerm;
    }

    /// Decodes the entry that follows the committed rows. Waits for the disk if a base is not in memory.
    ///
    /// @throws WrongBase if a patch does not fit its row
    public Change decode(LogEntry entry) {
        return decode(entry, rows::find);
    }

    /// Decodes an entry. The result has no item for a patch that is skipped.
    ///
    /// @param bases returns the row of a key after the previous entry, or null if there is none
    /// @throws WrongBase if a patch does not fit its row
    public Change decode(LogEntry entry, Function<Key, @Nullable Row> bases) {
        Map<Key, @Nullable Item> items = new LinkedHashMap<>();
        Change logged = forEachRow(entry, bases, items::put);
        return new Change(logged.wallMillis(), items, logged.results(), logged.notices());
    }

    /// Passes each change of an entry to `action`, with null for a deletion, and leaves out the patches that are
    /// skipped. The action may replace the key's base, while that is still in the processor's cache.
    ///
    /// @return the entry as it is logged. The item of a patch lacks its bytes
    /// @throws WrongBase if a patch does not fit its row. The changes before it have been passed on
    public Change forEachRow(
            LogEntry entry, Function<Key, @Nullable Row> bases, BiConsumer<Key, @Nullable Item> action) {
        Deque<RowPatch> patches = new ArrayDeque<>();
        Change logged = Change.decode(entry.payload(), (_, in) -> {
            if (in.peek() != RowPatch.TAG) {
                return Item.readFrom(in);
            }
            patches.add(RowPatch.readFrom(in));
            return patches.getLast().item();
        });
        Lookahead lookahead = new Lookahead(rows, logged.items().keySet());
        logged.items().forEach((key, item) -> {
            lookahead.advance();
            boolean isPatch = isItemOf(patches.peek(), item);
            Item whole = isPatch ? apply(patches.remove(), key, bases.apply(key), entry) : item;
            if (whole != null || !isPatch) {
                action.accept(key, whole);
            }
        });
        return logged;
    }

    @SuppressWarnings("ReferenceEquality") // Each patch has its own item, and a whole item may equal it.
    private static boolean isItemOf(@Nullable RowPatch patch, @Nullable Item item) {
        return patch != null && patch.item() == item;
    }

    /// Returns the keys whose rows an entry changes.
    public static Set<Key> keysOf(LogEntry entry) {
        return Change.decode(
                        entry.payload(),
                        (_, in) -> in.peek() == RowPatch.TAG
                                ? RowPatch.readFrom(in).item()
                                : Item.readFrom(in))
                .items()
                .keySet();
    }

    /// Returns the new item, or null if the patch is skipped.
    private @Nullable Item apply(RowPatch patch, Key key, @Nullable Row base, LogEntry entry) {
        Item item = base == null ? null : patch.applyTo(base);
        if (item == null) {
            if (!isAhead(base, entry)) {
                acceptWrongBase(entry);
            }
            // The caller does not see this key, but clients may have cached its value from before the entry.
            environment.onKeyChanged(key, 0);
        }
        environment.recordPatch(item != null);
        return item;
    }

    /// Returns whether an unfinished snapshot transfer may have left a row, or its absence, that includes `entry`.
    public boolean isAhead(@Nullable Row row, LogEntry entry) {
        return entry.term() <= pageTerm
                && (row == null || row.index() >= entry.index())
                && safeguards.has(Safeguard.SKIP_PATCH_BEHIND_SNAPSHOT);
    }

    /// Records that a patch is lost, or throws [WrongBase] unless that loss must be accepted.
    private void acceptWrongBase(LogEntry entry) {
        if (!mustAcceptWrongBase()) {
            throw new WrongBase(entry.index());
        }
        lossTerm = raft.term();
    }

    /// A leader in a recovery has no replica from which it could fetch better rows.
    private boolean mustAcceptWrongBase() {
        return (raft.isLeader() && raft.isLossAccepted()) || !safeguards.has(Safeguard.WRONG_BASE_NEEDS_SNAPSHOT);
    }
}
