package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.patch.PatchWriter;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.size.SizeCounter;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.group.state.Result;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Collects the changes and replies of a leader in the *open batch*, appends each batch to the log as one entry, and
/// keeps the entry's payload until it is committed. Every change that the leader makes passes through [#addChanges].
/// Each [LeaderTerm] has one instance. Not thread-safe.
///
/// The commands that reach the shard together share one log entry, and so one sync and one message to each follower.
/// No timer is involved: batches grow with the load. A batch also ends when it exceeds [#BATCH_BYTES], and around a
/// command such as `WATCH` that uses a log index to separate earlier changes from later ones.
///
/// The changes and replies of the open batch already carry the index of its entry. So `batchIndex == lastIndex + 1`
/// must hold until the batch ends, and nothing else may be appended to the log before that.
final class LogBatches {

    /// The size above which a batch ends, so that its log entry fits into one message.
    static final long BATCH_BYTES = 1 << 20;

    private final RaftReplica raft;
    private final NewestState newest;
    private final SizeCounter sizes;
    private final ChangeFeed feed;
    private final KeyVersions versions;
    private final WaitQueues waitQueues;
    private final PendingReplies replies;
    private final GroupSettings settings;
    private final PatchWriter patchWriter;
    private final NoLoopWriters writers = new NoLoopWriters();

    /// The payloads of this term's uncommitted entries by index, so that they need not be decoded when they are
    /// committed. Inherited entries are decoded twice, because their patches can expand to many times their size.
    private final LookupTable<Long, Change> uncommittedEntries = new LookupTable<>();

    // The open batch.
    private Map<Key, @Nullable Item> batchChanges = new LinkedHashMap<>();
    private List<Result> batchResults = new ArrayList<>();
    private List<Notice> batchNotices = new ArrayList<>();
    private long batchBytes;

    /// The log index that the open batch has reserved.
    private long batchIndex;

    LogBatches(
            RaftReplica raft,
            Rows rows,
            NewestState newest,
            SizeCounter sizes,
            ChangeFeed feed,
            KeyVersions versions,
            WaitQueues waitQueues,
            PendingReplies replies,
            GroupSettings settings) {
        this.raft = raft;
        this.newest = newest;
        this.sizes = sizes;
        this.feed = feed;
        this.versions = versions;
        this.waitQueues = waitQueues;
        this.replies = replies;
        this.settings = settings;
        this.patchWriter = new PatchWriter(rows, settings.environment(), settings.safeguards());
    }

    /// Adds the changes of a workspace to the open batch and to the newest state.
    ///
    /// @param index the index of the entry that the open batch becomes
    /// @param writer the `NOLOOP` connection that made the changes, or 0. See [NoLoopWriters]
    /// @param writeIndex see [DeletedKeys#add]
    void addChanges(
            Workspace workspace, long index, long writer, long writeIndex, boolean isTransaction, GroupStep step) {
        reserve(index);
        feed.add(workspace, isTransaction, step);
        newest.checks().addReads();
        sizes.add(workspace, newest::itemOf);
        versions.recordChanges(workspace);
        workspace.changes().forEach((key, item) -> addChange(key, item, index, writer, writeIndex));
        batchNotices.addAll(workspace.notices());
        workspace.lookups().report();
    }

    private void reserve(long index) {
        if (isBatchEmpty()) {
            batchIndex = index;
        }
        Invariant.check(index == batchIndex, "all changes of a batch must have the same index");
    }

    /// Brings the change feed up to date, as a part of the open batch.
    void updateFeed(GroupStep step) {
        long index = raft.lastIndex() + 1;
        reserve(index);
        newest.checks().beginCommand();
        feed.update(step).changes().forEach((key, item) -> addChange(key, item, index, 0, index));
        newest.checks().addReads();
    }

    private void addChange(Key key, @Nullable Item item, long index, long writer, long writeIndex) {
        int sizeBefore = batchChanges.size();
        batchChanges.put(key, item);
        // The map has grown only if this is the batch's first change of the key.
        writers.recordWrite(key, writer, batchChanges.size() > sizeBefore);
        NewestState.UncommittedItem previous = newest.put(key, item, index);
        if (previous != null && previous.index() < index) {
            patchWriter.setUncommittedBase(key, previous.item(), previous.index());
        }
        waitQueues.onKeyChanged(key);
        if (item == null && !HiddenKeys.isHidden(key)) {
            versions.recordDeletion(key, index, writeIndex);
        }
    }

    /// Adds a reply to the open batch. The changes of its command must have been added first, even if there are none.
    void addResult(Result result) {
        batchResults.add(result);
    }

    /// Counts the bytes that a command has added, and ends the batch if it is full.
    void addBytes(long bytes, GroupStep step) {
        step.addBatchBytes(bytes);
        batchBytes += bytes;
        if (batchBytes > BATCH_BYTES || newest.checks().isFull()) {
            endBatch(step);
        }
    }

    /// Ends the open batch. Appends its changes to the log, starts the confirmation of its reads, and wakes the blocked
    /// clients that can now be served. Then sends the new entry and the confirmation round to the followers.
    void endBatch(GroupStep step) {
        if (feed.hasPending()) {
            updateFeed(step);
        }
        if (sizes.hasChanged()) {
            addChange(HiddenKeys.SIZES, sizes.takeRow(), batchIndex, 0, batchIndex);
        }
        if (!isBatchEmpty()) {
            appendBatch(step);
        }
        replies.endBatch(step);
        waitQueues.wake(_ -> newest.openWorkspace(true, settings.changeBytesMax(), step), step.now(), step::send);
        raft.flush(step);
    }

    private boolean isBatchEmpty() {
        return batchChanges.isEmpty() && batchResults.isEmpty();
    }

    /// Appends the open batch to the log as one entry, and opens an empty batch.
    private void appendBatch(GroupStep step) {
        Change change = new Change(newest.advanceTime(step), batchChanges, batchResults, batchNotices);
        long index = raft.append(patchWriter.encode(change, newest.checks()::add, newest.checks()::take), step);
        Invariant.check(index == batchIndex, "no other entry may be appended while a batch is open");
        uncommittedEntries.put(index, change);
        writers.endBatch(index);

        batchChanges = new LinkedHashMap<>();
        batchResults = new ArrayList<>();
        batchNotices = new ArrayList<>();
        batchBytes = 0;
    }

    /// Removes and returns the payload of a committed entry. Returns null if the entry is not a batch of this term.
    @Nullable
    Change takePayload(long index) {
        return uncommittedEntries.remove(index);
    }

    /// Returns the `NOLOOP` connection that alone changed each key of a committed entry, see [NoLoopWriters#take].
    Map<Key, Long> takeWriters(long index) {
        return writers.take(index);
    }
}
