package io.murmur.consensus.group.patch;

import io.murmur.consensus.group.rows.Lookahead;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.state.Change;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Encodes the batches of a leader, with patches where they are at most half as large as their rows. Not thread-safe.
///
/// A row is patched only if it has changed since the leader's last checkpoint. The followers then almost always have
/// it in memory. The rule also bounds the memory that the results of a run of patches take, because each such row is
/// either logged whole in that run, or was among the leader's changed rows when the run began.
///
/// The rows of transactions are never patched. A `LockTable` must see their changes in the order of the log, and a
/// [PatchReader] may skip a patch. The same holds for the row of the sizes, which each replica reports as it changes.
public final class PatchWriter {

    /// Patching a shorter row costs more than it saves.
    private static final int ROW_BYTES_MIN = 128;

    private final Rows rows;
    private final CommandEnvironment environment;
    private final Safeguards safeguards;

    /// Created on first use, because most groups of a spread namespace never need it.
    private @Nullable BytePatch search;

    /// The bases that earlier entries have written, and that may not be committed yet.
    private LookupTable<Key, UncommittedBase> uncommittedBases = new LookupTable<>();

    /// The row is null if the entry has deleted it.
    private record UncommittedBase(@Nullable Row row) {}

    /// Creates the writer for one term.
    ///
    /// @param rows the committed rows
    public PatchWriter(Rows rows, CommandEnvironment environment, Safeguards safeguards) {
        this.rows = rows;
        this.environment = environment;
        this.safeguards = safeguards;
    }

    /// Records that the open batch changes a key whose previous change is not committed. Must be called for every
    /// such key, because its committed row is not the base.
    ///
    /// @param item the item after the previous change, or null if that change deleted the key
    /// @param index the index of the entry that makes the previous change
    public void setUncommittedBase(Key key, @Nullable Item item, long index) {
        uncommittedBases.put(key, new UncommittedBase(item == null ? null : new Row(item, index)));
    }

    /// Returns the payload of the log entry for a batch, and begins the next batch.
    ///
    /// @param checkBase adds the check of a committed base to the entry, or returns false if it has no space
    /// @param checks returns the encoded checks of the entry
    public Value encode(Change batch, BiPredicate<Key, Row> checkBase, Supplier<byte[]> checks) {
        Value payload = batch.encode(
                environment.mayPatchRows() ? writerFor(batch, checkBase) : (_, item, out) -> item.writeTo(out), checks);
        if (uncommittedBases.size() > 0) {
            uncommittedBases = new LookupTable<>();
        }
        return payload;
    }

    private Change.ItemWriter writerFor(Change batch, BiPredicate<Key, Row> checkBase) {
        List<Key> candidates = new ArrayList<>();
        batch.items().forEach((key, item) -> {
            if (item != null && mayPatch(key, item)) {
                candidates.add(key);
            }
        });
        Lookahead lookahead = new Lookahead(rows, candidates);
        return (key, item, out) -> {
            RowPatch patch = null;
            if (mayPatch(key, item)) {
                lookahead.advance();
                patch = patchFor(key, item, checkBase);
            }
            if (patch == null) {
                item.writeTo(out);
            } else {
                patch.writeTo(out);
            }
        };
    }

    private boolean mayPatch(Key key, Item item) {
        return hasSizeForPatch(item) && !mustStayWhole(key);
    }

    private boolean mustStayWhole(Key key) {
        return key.equals(HiddenKeys.SIZES)
                || (key.isInAnyOf(HiddenKeys.TRANSACTION_DATABASES)
                        && safeguards.has(Safeguard.LOG_TRANSACTION_ROWS_WHOLE));
    }

    private @Nullable RowPatch patchFor(Key key, Item item, BiPredicate<Key, Row> checkBase) {
        UncommittedBase uncommitted = uncommittedBases.get(key);
        Row base = uncommitted == null ? rows.findIfChanged(key) : uncommitted.row();
        if (base == null || !hasSizeForPatch(base.item())) {
            return null;
        }
        if (search == null) {
            search = new BytePatch();
        }
        byte[] bytes = RowPatch.bytesOf(item);
        byte[] difference = search.between(RowPatch.bytesOf(base.item()), bytes, bytes.length / 2);
        // Even a write that has read nothing depends on the base of its patch.
        return difference != null && (uncommitted != null || checkBase.test(key, base))
                ? RowPatch.of(base, item, difference)
                : null;
    }

    private static boolean hasSizeForPatch(Item item) {
        int length = item.content().value().length();
        return length >= ROW_BYTES_MIN && length <= BytePatch.RESULT_BYTES_MAX;
    }
}
