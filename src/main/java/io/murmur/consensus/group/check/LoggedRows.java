package io.murmur.consensus.group.check;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.machine.Key;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A follower's rows as of an entry that it has in its log, but has not applied. Not thread-safe.
///
/// A new leader may not know yet that the rows on which an inherited entry is based are committed. It learns that only
/// when followers accept the entry, so they cannot wait for it.
final class LoggedRows {

    private final RaftReplica raft;
    private final Rows rows;
    private final PatchReader patches;

    /// The rows that the entries up to [#index] change, with null for a deleted one.
    private final Map<Key, @Nullable Row> changed = new TreeMap<>();

    private long index;

    /// The term in which the entries were read. Only the leader of another term can replace them.
    private long term;

    LoggedRows(RaftReplica raft, Rows rows, PatchReader patches) {
        this.raft = raft;
        this.rows = rows;
        this.patches = patches;
    }

    /// Forgets the entries that were read if all are applied now, or may have been replaced.
    void dropIfOutdated(long appliedIndex) {
        if (appliedIndex >= index || term != raft.term()) {
            changed.clear();
            index = appliedIndex;
            term = raft.term();
        }
    }

    /// Includes the entries up to `lastIndex`, which must match the leader's.
    ///
    /// @throws io.murmur.consensus.group.patch.WrongBase if a patch does not fit its row
    void include(long lastIndex) {
        for (; index < lastIndex; index++) {
            long next = index + 1;
            patches.decode(raft.entry(next), key -> changed.containsKey(key) ? changed.get(key) : rows.find(key))
                    .items()
                    .forEach((key, item) -> changed.put(key, item == null ? null : new Row(item, next)));
        }
    }

    /// Like [Rows#findInMemory].
    @Nullable
    Row findInMemory(Key key) {
        return changed.containsKey(key) ? changed.get(key) : rows.findInMemory(key);
    }

    /// Like [Rows#checksumInMemory].
    int checksumInMemory(Key key, BytesWriter scratch) {
        return changed.containsKey(key)
                ? Row.checksumOf(changed.get(key), scratch)
                : rows.checksumInMemory(key, scratch);
    }

    void clear() {
        changed.clear();
        index = 0;
    }
}
