package io.murmur.consensus.group;

import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Tells whether keys have changed, for `WATCH` and for transactions across groups. The version of a key is the log
/// index of its last change. An absent key has the version `-1 - index`, for a committed index at which it was absent.
/// Belongs to a leader for one term. Mutable.
final class KeyVersions {

    static final long NO_ROW = -1;

    private final RaftReplica raft;
    private final ToLongFunction<Key> rowIndex;
    private final DeletedKeys deleted;
    private final Safeguards safeguards;

    /// @param rowIndex the log index of a key's newest row, committed or not, or [#NO_ROW]
    KeyVersions(RaftReplica raft, ToLongFunction<Key> rowIndex, Safeguards safeguards) {
        this.raft = raft;
        this.rowIndex = rowIndex;
        this.deleted = new DeletedKeys(raft.lastIndex());
        this.safeguards = safeguards;
    }

    void noteDeleted(Key key, long index) {
        deleted.add(key, index);
    }

    /// The lowest log index from which later changes should be looked for. It is usually committed already.
    long baseIndex() {
        return Math.max(raft.commitIndex(), deleted.floor());
    }

    /// Executes `WATCH`, and lists the versions of its keys.
    ///
    /// @param committed gives an index that includes all lookups so far, and is committed before the reply is sent
    Reply watch(Request command, int database, Workspace keys, LongSupplier committed) {
        List<Key> watched = IntStream.range(1, command.size())
                .mapToObj(at -> Key.in(database, command.at(at)))
                .toList();
        // This deletes the keys that have expired, which must not count as a change after the WATCH.
        watched.forEach(keys::has);
        long index =
                Math.max(committed.getAsLong(), safeguards.has(Safeguard.WATCH_COMMITTED_INDEX) ? 0 : raft.lastIndex());
        return new Reply.Listing(watched.stream()
                .map(key -> Reply.number(versionOf(key, keys, -1 - index)))
                .toList());
    }

    private long versionOf(Key key, Workspace keys, long ifAbsent) {
        Item item = keys.find(key);
        if (item == null) {
            return ifAbsent;
        } else if (keys.changes().containsKey(key) || keys.hasReached(item.dueAt())) {
            // Fields have expired. No entry before the next one can remove them.
            return raft.lastIndex() + 1;
        }
        return rowIndex.applyAsLong(key);
    }

    boolean hasChanged(GroupMessage.Watched watched, Workspace keys) {
        Key key = watched.key();
        if (watched.version() >= 0) {
            return versionOf(key, keys, NO_ROW) != watched.version();
        }
        // A row means that the key was created, even if the lookup finds it expired.
        return keys.has(key) || !isUnchangedSince(-1 - watched.version(), key);
    }

    /// Whether a key was certainly not written or deleted after a committed log index.
    boolean isUnchangedSince(long index, Key key) {
        long written = rowIndex.applyAsLong(key);
        return written == NO_ROW ? deleted.isUntouchedSince(index, key) : written <= index;
    }
}
