package io.murmur.consensus.group.snapshot;

import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.Page;
import io.murmur.consensus.group.message.GroupMessage.Range;
import io.murmur.consensus.group.message.GroupMessage.SnapshotEnd;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftStep;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The leader's side of snapshot transfers: sends the rows, page by page, to replicas that lack log entries which the
/// leader has discarded. [SnapshotReceiver] is the follower's side. Each `LeaderTerm` has one instance. Not
/// thread-safe.
///
/// Clients keep writing during a transfer. So each page also carries the changes to the rows of earlier pages. The
/// transfer ends when all rows have been sent and no such change remains. The replica then has the exact state of
/// that moment, and continues with the log from there. If the remaining changes do not fit into one page, the writers
/// must slow down ([WritePace]).
///
/// A replica whose disk has lost data may have forgotten a vote, and could vote twice in one term. Before sending
/// rows to such a replica, the leader appends an entry and waits until a majority *without that replica* has it. A
/// candidate that received the forgotten vote lacks this entry, and can no longer win an election. A second vote in
/// the same term is then harmless.
public final class SnapshotSender {

    private static final int PAGE_ROWS_MAX = 1_000;
    /// The size of a page that has only changes.
    private static final int CHANGES_ONLY_BYTES = 4 * Rows.PAGE_BYTES;

    private static final int CHANGES_ONLY_ROWS = 4 * PAGE_ROWS_MAX;
    /// How long the leader keeps tracking changes for a replica that sends no requests. A replica that has all rows
    /// stores them first, and may then request more.
    private static final int IDLE_TIMEOUT_MILLIS = 10_000;
    /// The most changed keys that are tracked for one replica. Beyond this, the replica has to start again. From
    /// half of it on, writers slow down, so the limit is reached only if the replica stops requesting pages.
    private static final int CHANGED_KEYS_MAX = 200_000;

    /// The state of the transfer to one replica.
    private static final class Receiver {
        private final long transferId;
        /// The number of the last page that the replica had applied when this object was created.
        private final long initialPage;
        /// The index of the entry that a majority without the replica must have before any page is sent, or 0 if
        /// there is no such condition. It is reset to 0 once the condition holds, because in a later epoch
        /// there may be no majority without the replica.
        private long barrierIndex;
        /// The request that has not been answered yet, or null.
        private @Nullable AskRows pendingRequest;
        /// Whether rows for the next page are being read from disk.
        private boolean isLoading;
        /// The time at which the transfer is dropped unless another request arrives.
        private long expiryNanos;
        /// The last page that was sent. It is resent until the replica has applied it.
        private @Nullable Page lastSentPage;
        /// The last key that was sent, or null before the first key.
        private @Nullable Key lastSentKey;
        private boolean hasAllKeys;
        /// The keys that have changed since their rows were sent.
        private final TreeSet<Key> changed = new TreeSet<>();
        /// The size of `changed` before the last page if that had only changes, and otherwise [Integer#MAX_VALUE].
        private int lastBacklog = Integer.MAX_VALUE;

        private final WritePace pace = new WritePace();

        private Receiver(AskRows ask, long barrierIndex) {
            this.transferId = ask.transferId();
            this.initialPage = ask.appliedPage();
            this.barrierIndex = barrierIndex;
        }

        /// Returns whether a request continues this transfer.
        private boolean isContinuedBy(AskRows ask) {
            long appliedPage = ask.appliedPage();
            return transferId == ask.transferId()
                    && (lastSentPage == null
                            ? appliedPage == initialPage
                            : appliedPage == lastSentPage.previous() || appliedPage == lastSentPage.number());
        }

        private void onKeyChanged(Key key) {
            // A key that has not been sent yet needs no tracking, because its page will contain the current row.
            if (hasAllKeys || (lastSentKey != null && key.compareTo(lastSentKey) <= 0)) {
                changed.add(key);
            }
        }
    }

    private final RaftReplica raft;
    private final Rows rows;
    private final Safeguards safeguards;
    private final Map<NodeId, Receiver> receivers = new TreeMap<>();
    private long lastPageNumber;

    public SnapshotSender(RaftReplica raft, Rows rows, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.raft = raft;
        this.rows = rows;
    }

    /// Registers a replica's request for a page, which [#sendPages] answers. Starts a new transfer if necessary.
    public void ask(NodeId from, AskRows ask, RaftStep step) {
        Receiver receiver = receivers.get(from);
        boolean mustWait = !ask.isMember() && safeguards.has(Safeguard.FILL_AFTER_MAJORITY);
        if (receiver == null || !receiver.isContinuedBy(ask)) {
            // The empty entry is the barrier that makes a forgotten vote harmless. See the class comment.
            receiver = new Receiver(ask, mustWait ? raft.append(Value.EMPTY, step) : 0);
            receivers.put(from, receiver);
        }
        if (!mustWait) {
            // A recovery may have begun since the replica first asked.
            receiver.barrierIndex = 0;
        }
        receiver.pendingRequest = ask;
        receiver.expiryNanos = step.now().nanosAfterMillis(IDLE_TIMEOUT_MILLIS);
        raft.pauseReplication(from, step);
    }

    /// Records that a committed entry has changed a key.
    public void onKeyChanged(Key key) {
        if (!receivers.isEmpty()) {
            receivers.values().forEach(receiver -> receiver.onKeyChanged(key));
        }
    }

    /// Returns whether a write must wait, so that a transfer can catch up.
    ///
    /// @param arrivedNanos the time at which its command arrived
    public boolean holdsWrite(long arrivedNanos, Now now) {
        return !receivers.isEmpty()
                && !now.hasReached(arrivedNanos + WritePace.WAIT_NANOS_MAX)
                && receivers.values().stream().anyMatch(receiver -> receiver.pace.holdsWrites(now));
    }

    /// Records that a command has changed some rows, which are not committed yet.
    public void onWritten(int changedRows) {
        if (!receivers.isEmpty()) {
            receivers.values().forEach(receiver -> receiver.pace.onWritten(changedRows));
        }
    }

    /// Resumes the transfers that were waiting for rows from disk.
    public void onRowsLoaded() {
        receivers.values().forEach(receiver -> receiver.isLoading = false);
    }

    /// Sends the requested pages, with the rows as of the entry at `appliedIndex`.
    public void sendPages(long appliedIndex, long wallMillis, ResultMemory results, GroupStep step) {
        if (receivers.isEmpty()) {
            return;
        }
        receivers
                .entrySet()
                .removeIf(entry -> step.now().hasReached(entry.getValue().expiryNanos)
                        || entry.getValue().changed.size() > CHANGED_KEYS_MAX);
        receivers.forEach((node, receiver) -> {
            if (receiver.barrierIndex > 0
                    && Math.min(appliedIndex, raft.majorityIndexWithout(node)) >= receiver.barrierIndex) {
                receiver.barrierIndex = 0;
            }
            if (receiver.barrierIndex == 0 && !receiver.isLoading) {
                sendPage(node, receiver, appliedIndex, wallMillis, results, step);
            }
        });
    }

    /// Replies to a replica's pending request, if it has one. Sends the next page, or the last page again if the
    /// replica has not applied it. If the next page needs rows from disk, starts to load them instead.
    private void sendPage(
            NodeId node, Receiver receiver, long appliedIndex, long wallMillis, ResultMemory results, GroupStep step) {
        AskRows ask = receiver.pendingRequest;
        if (ask == null) {
            return;
        }
        try {
            Page page = receiver.lastSentPage;
            if (page == null || page.number() == ask.appliedPage()) {
                page = nextPage(receiver, ask, appliedIndex, wallMillis, results);
                receiver.lastSentPage = page;
                if (page.range() == null
                        && page.end() == null
                        && (receiver.hasAllKeys || !hasRoomForChanges(receiver))) {
                    receiver.pace.limit(page.changes().size(), step.now());
                } else {
                    receiver.pace.end();
                }
            }
            receiver.pendingRequest = null;
            step.send(node, page);
        } catch (RowOnDisk missing) {
            receiver.isLoading = true;
            step.load(missing.wanted());
        }
    }

    private Page nextPage(Receiver receiver, AskRows ask, long appliedIndex, long wallMillis, ResultMemory results) {
        Invariant.check(receiver.barrierIndex == 0, "no page may be sent before a majority has the barrier");
        // Read the range first. If it throws RowOnDisk, the state of the transfer must still be unchanged.
        int backlog = receiver.changed.size();
        // Changes go first, unless clients replace them as fast as they are sent.
        boolean isRangeDue =
                backlog < PAGE_ROWS_MAX || (backlog >= receiver.lastBacklog && hasRoomForChanges(receiver));
        Range range = isRangeDue && !receiver.hasAllKeys ? nextRange(receiver, ask.since()) : null;
        receiver.lastBacklog = range == null ? backlog : Integer.MAX_VALUE;
        SortedMap<Key, @Nullable Row> changes = range == null
                ? changesFor(receiver, CHANGES_ONLY_ROWS, CHANGES_ONLY_BYTES)
                : changesFor(receiver, PAGE_ROWS_MAX, Rows.PAGE_BYTES);
        boolean isLast = receiver.changed.isEmpty() && receiver.hasAllKeys;
        SnapshotEnd end =
                isLast ? new SnapshotEnd(appliedIndex, raft.termAt(appliedIndex), wallMillis, results.copy()) : null;
        return new Page(raft.term(), ask.transferId(), ++lastPageNumber, ask.appliedPage(), range, changes, end);
    }

    private static boolean hasRoomForChanges(Receiver receiver) {
        return receiver.changed.size() < CHANGED_KEYS_MAX / 2;
    }

    private SortedMap<Key, @Nullable Row> changesFor(Receiver receiver, int rowsMax, int bytesMax) {
        SortedMap<Key, @Nullable Row> changes = new TreeMap<>();
        long bytes = 0;
        while (!receiver.changed.isEmpty() && changes.size() < rowsMax && bytes < bytesMax) {
            Key key = receiver.changed.removeFirst();
            Row row = rows.find(key);
            changes.put(key, row);
            bytes += row == null ? 0 : row.item().weight();
        }
        return changes;
    }

    private Range nextRange(Receiver receiver, long completeUpToIndex) {
        Key after = receiver.lastSentKey;
        List<KeyedRow> page = rows.readPageInMemory(new WantedRows(after, PAGE_ROWS_MAX));
        receiver.hasAllKeys = page.isEmpty();
        receiver.lastSentKey = page.isEmpty() ? null : page.getLast().key();
        List<KeyedRow> changed = new ArrayList<>();
        List<Key> unchangedKeys = new ArrayList<>();
        for (KeyedRow entry : page) {
            // The replica already has older rows, so their keys are enough.
            if (entry.row().index() > completeUpToIndex) {
                changed.add(entry);
            } else {
                unchangedKeys.add(entry.key());
            }
        }
        return new Range(after, receiver.lastSentKey, changed, unchangedKeys);
    }
}
