package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import java.util.List;
import java.util.Objects;

/// Deletes the expired keys that no command has looked up, one round at a time. Each [LeaderTerm] has one instance.
/// Not thread-safe.
public final class ExpiryRounds {

    /// The number of changed rows at which a round of expiry ends, unless it has more than half as many keys. One
    /// expired row can free many pages of a collection.
    private static final int EXPIRED_ROWS_MAX = 2_000;

    /// The most entries of one round of expiry, each a full batch. They all go into one record of the log.
    private static final int EXPIRY_ENTRIES_MAX = 4;

    private final RaftReplica raft;
    private final NewestState newest;
    private final LockTable locks;
    private final LogBatches batches;

    /// The last index of the log after the latest round of expiry.
    private long expiryIndex;

    ExpiryRounds(RaftReplica raft, NewestState newest, LockTable locks, LogBatches batches) {
        this.raft = raft;
        this.newest = newest;
        this.locks = locks;
        this.batches = batches;
    }

    /// Returns whether a round of expiry may start. The previous round must be committed first, because the search for
    /// expired keys reads the committed rows and would find the same keys again.
    public boolean mayExpire(GroupStep step) {
        return raft.commitIndex() >= expiryIndex && !raft.isHandingOver(step);
    }

    /// Deletes expired keys, usually as many as fit into one entry. Skips locked keys.
    ///
    /// @param candidates keys that have expired according to the committed rows
    /// @param owedCount the number of candidates that should be deleted now to keep up with clients. For long keys
    ///     that can take up to [#EXPIRY_ENTRIES_MAX] entries
    public void expire(List<Key> candidates, int owedCount, GroupStep step) {
        Invariant.check(raft.commitIndex() >= expiryIndex, "the previous round of expiry must be committed");
        int rowsMax = Math.max(EXPIRED_ROWS_MAX, 2 * candidates.size());
        int next = 0;
        int entryCount = 0;
        boolean hasOnlyDeletedKeys;
        do {
            Workspace workspace = newest.openWorkspace(true, Long.MAX_VALUE, step);
            int first = next;
            while (next < candidates.size()
                    && workspace.changes().size() < rowsMax
                    && workspace.changedBytes() < LogBatches.BATCH_BYTES) {
                Key key = candidates.get(next++);
                if (locks.holderOf(List.of(key)) == null) {
                    // The lookup deletes the key if it has also expired in the newest state.
                    workspace.has(key);
                }
            }
            // One key can change many pages, so further entries of that kind could make the step very long.
            hasOnlyDeletedKeys = workspace.changes().size() <= next - first
                    && workspace.changes().values().stream().allMatch(Objects::isNull);
            long index = raft.lastIndex() + 1;
            batches.addChanges(workspace, index, 0, index, false, step);
            batches.endBatch(step);
            entryCount++;
        } while (next < Math.min(owedCount, candidates.size())
                && hasOnlyDeletedKeys
                && entryCount < EXPIRY_ENTRIES_MAX
                && step.mayWrite());
        expiryIndex = raft.lastIndex();
    }
}
