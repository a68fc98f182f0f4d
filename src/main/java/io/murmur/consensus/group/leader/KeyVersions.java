package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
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
import org.jspecify.annotations.Nullable;

/// Detects whether keys have changed, for `WATCH` and for transactions across groups. Each [LeaderTerm] has one
/// instance. Not thread-safe.
///
/// The *version* of an existing key is the log index of its last change. An absent key has the negative version `-1 -
/// index`, where `index` is a committed log index at which the key was absent. For example, a key that was absent at
/// index 7 has version -8.
final class KeyVersions {

    /// The log index that stands for a key without a row.
    static final long NO_ROW = -1;

    private final RaftReplica raft;
    private final ToLongFunction<Key> rowIndexOf;
    private final DeletedKeys deletedKeys;
    private final WatchedStreams watchedStreams = new WatchedStreams();
    private final Safeguards safeguards;

    /// Creates the instance for a term that is just starting.
    ///
    /// @param rowIndexOf returns the log index of a key's newest row, committed or not, or [#NO_ROW]
    KeyVersions(RaftReplica raft, ToLongFunction<Key> rowIndexOf, Safeguards safeguards) {
        this.raft = raft;
        this.rowIndexOf = rowIndexOf;
        this.deletedKeys = new DeletedKeys(raft.lastIndex());
        this.safeguards = safeguards;
    }

    /// See [DeletedKeys#add].
    void recordDeletion(Key key, long index, long writeIndex) {
        deletedKeys.add(key, index, writeIndex);
    }

    /// See [WatchedStreams#recordChanges].
    void recordChanges(Workspace workspace) {
        watchedStreams.recordChanges(workspace);
    }

    /// Returns the lowest log index from which this class should be asked about later changes. The index is usually
    /// committed already.
    long baseIndex() {
        return Math.max(raft.commitIndex(), deletedKeys.forgottenIndex());
    }

    /// Executes `WATCH`, and returns the versions of its keys.
    ///
    /// @param committedIndex returns a log index that includes all lookups so far, and that is committed before the
    ///     reply is sent
    Reply watch(Request command, int database, Workspace workspace, LongSupplier committedIndex) {
        List<Key> watched = IntStream.range(1, command.size())
                .mapToObj(position -> Key.inDatabase(database, command.bytesAt(position)))
                .toList();
        // The lookups delete expired keys now, so that their deletion does not count as a change after the WATCH.
        for (Key key : watched) {
            if (isStream(workspace.find(key))) {
                watchedStreams.add(key, rowIndexOf.applyAsLong(key));
            }
        }
        // With the safeguard, this is the committed index. Tests without it use an index that may be uncommitted.
        long index = Math.max(
                committedIndex.getAsLong(), safeguards.has(Safeguard.WATCH_COMMITTED_INDEX) ? 0 : raft.lastIndex());
        return new Reply.Array(watched.stream()
                .map(key -> Reply.number(versionOf(key, workspace, -1 - index)))
                .toList());
    }

    private static boolean isStream(@Nullable Item item) {
        return item != null && item.content() instanceof Content.Head head && head.type() == CollectionType.STREAM;
    }

    private long versionOf(Key key, Workspace workspace, long versionIfAbsent) {
        Item item = workspace.find(key);
        if (item == null) {
            return versionIfAbsent;
        } else if (workspace.changes().containsKey(key) || workspace.hasReached(item.dueAt())) {
            // Fields of the hash have expired. The earliest entry that can remove them is the next one.
            return raft.lastIndex() + 1;
        }
        return rowIndexOf.applyAsLong(key);
    }

    /// Returns whether a watched key may have changed since its `WATCH`.
    boolean hasChanged(GroupMessage.Watched watched, Workspace workspace) {
        Key key = watched.key();
        if (watched.version() >= 0) {
            long version = versionOf(key, workspace, NO_ROW);
            boolean hasOnlyGroupChanges =
                    version > watched.version() && watchedStreams.isUnchangedSince(watched.version(), key);
            return version != watched.version() && !hasOnlyGroupChanges;
        }
        // The key was absent. If it has a row now, it was created, even if the lookup finds it expired.
        return workspace.has(key) || !isUnwrittenSince(-1 - watched.version(), key);
    }

    private boolean isUnwrittenSince(long index, Key key) {
        long writeIndex = rowIndexOf.applyAsLong(key);
        return writeIndex == NO_ROW ? deletedKeys.isUnwrittenSince(index, key) : writeIndex <= index;
    }

    /// Returns true if the key was certainly not written or deleted after the committed entry at `index`.
    boolean isUnchangedSince(long index, Key key) {
        long writeIndex = rowIndexOf.applyAsLong(key);
        return writeIndex == NO_ROW ? deletedKeys.isUntouchedSince(index, key) : writeIndex <= index;
    }
}
