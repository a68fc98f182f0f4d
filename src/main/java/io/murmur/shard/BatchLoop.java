package io.murmur.shard;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Invariant;
import io.murmur.shard.context.ShardLoop;
import io.murmur.shard.hosting.Arrivals;
import io.murmur.shard.hosting.Batch;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.GroupTable;
import io.murmur.shard.hosting.Peers;
import io.murmur.shard.hosting.ShardFiles;
import io.murmur.shard.hosting.ShardThread;

/// Drives the shard's batches, which implement group commit. All messages that arrive before the thread becomes idle
/// form one batch. For each batch, this class:
///
/// 1. delivers the messages to their groups,
/// 2. sends one frame to each node that the groups have messages for, and
/// 3. appends one record to the log and syncs it, if the groups have written anything.
///
/// The frames leave before the sync, so the followers write an entry while the leader does. Work that results from
/// the sync, such as an acknowledgement, belongs to the next batch.
///
/// On a slow disk, another thread writes and syncs the record (`LogWriter`). Batches go on meanwhile, so reads do not
/// wait for the disk. These batches skip step 3, and their changes combine into one record. The end of the sync opens
/// a batch, which appends that record. The same happens while the log pauses for compactions (`LogAppender`).
///
/// | state | next state |
/// |---|---|
/// | `IDLE` | `OPEN`, when any work has run on the shard |
/// | `OPEN` | `RUNNING`, when the tasks queued earlier are done; `WAITING_FOR_DISK` if the disk must catch up |
/// | `RUNNING`, with a record to append | `READING_AGAIN` the first time, and `SYNCING` the second time |
/// | `RUNNING`, otherwise | `OPEN` if messages are left and the record has space, otherwise `IDLE` |
/// | `READING_AGAIN` | the same as for `OPEN`, after the sockets have been read |
/// | `SYNCING` | `OPEN`, when the sync has ended or has been passed to the other thread |
/// | `WAITING_FOR_DISK` | the same as for `OPEN`, a few milliseconds later |
///
/// In every state except `IDLE` and `RUNNING`, exactly one task of this class is queued on the thread.
final class BatchLoop {

    private enum State {
        IDLE,
        /// The task that runs the batch is queued.
        OPEN,
        /// The groups are handling their messages.
        RUNNING,
        /// The batch has a record to write. The thread first reads its sockets again, so that new messages share the
        /// sync.
        READING_AGAIN,
        /// The sync is queued behind the replies that are ready, so that those replies do not wait for it.
        SYNCING,
        /// The batch is postponed until the log has space and the checkpoints have caught up.
        WAITING_FOR_DISK
    }

    private static final int DISK_WAIT_MILLIS = 5;

    /// The time after which the shard stops working beside a sync, see [#awaitHangingSync].
    private static final long HANGING_NANOS = 200_000_000;

    private final ShardLoop loop;
    private final ShardThread thread;
    private final Peers peers;
    private final Batch batch;
    private final ShardFiles files;
    private final GroupTable groups;
    private State state = State.IDLE;

    /// Whether this batch takes no more commands, see [Batch#endCommand].
    private boolean isOutOfTime;

    BatchLoop(ShardLoop loop, ShardThread thread, Peers peers, Batch batch, ShardFiles files, GroupTable groups) {
        this.loop = loop;
        this.thread = thread;
        this.peers = peers;
        this.batch = batch;
        this.files = files;
        this.groups = groups;
    }

    /// Opens a batch, unless a batch is already open.
    void open() {
        if (state == State.IDLE) {
            state = State.OPEN;
            loop.execute(this::runBatch);
        }
    }

    /// Returns whether message handling is paused until the disk has caught up.
    boolean isWaitingForDisk() {
        return state == State.WAITING_FOR_DISK;
    }

    /// Blocks the thread if a sync has been running for too long, until that sync ends. Must be called several times
    /// a second.
    ///
    /// A node whose disk hangs must fall silent. Otherwise it would keep leading its groups although it can log
    /// nothing, messages would pile up in its memory, and it would pass its liveness check.
    void awaitHangingSync() {
        if (files.syncingNanos() > HANGING_NANOS) {
            if (state == State.IDLE) {
                // Frames will have waited in their sockets, which must not count as network time.
                runBatchAfterReading(State.OPEN);
            }
            files.awaitSync();
        }
    }

    private void runBatch() {
        State previousState = state;
        state = State.RUNNING;
        batch.setBusy(false);
        if (!thread.isClosed()) {
            thread.guard(() -> run(previousState));
        }
        if (state == State.RUNNING) {
            state = State.IDLE;
        }
    }

    private void run(State previousState) {
        Invariant.check(
                previousState != State.IDLE && previousState != State.RUNNING && previousState != State.SYNCING,
                "only one task may be queued for a batch");
        if (!peers.takesPart()) {
            runWithoutReplicas();
            return;
        } else if (!files.canAppend()) {
            // The wait is short: a checkpoint or a new log segment completes soon, or DiskWatch finds the disk full.
            state = State.WAITING_FOR_DISK;
            loop.schedule(this::runBatch, DISK_WAIT_MILLIS);
            return;
        }
        processMessages();
        batch.endWork();
        batch.sendAll();
        if (!batch.hasRecord() || files.isLogBusy()) {
            if (batch.hasWorkLeft() && batch.hasRecordSpace() && files.admitsCommands()) {
                runBatchAfterReading(State.OPEN);
            }
            finishBatch();
        } else if (previousState == State.READING_AGAIN) {
            state = State.SYNCING;
            loop.executeAfterSending(() -> thread.guard(this::sync));
        } else {
            runBatchAfterReading(State.READING_AGAIN);
        }
    }

    private void sync() {
        if (!thread.isClosed()) {
            Invariant.check(state == State.SYNCING, "no batch may run between a record and its sync");
            // Queue the next batch first, so that batches continue even if a replica fails on a corrupt row below.
            runBatchAfterReading(State.OPEN);
            files.append();
            finishBatch();
        }
    }

    private void finishBatch() {
        files.writeInBackground();
        groups.tickLater();
    }

    /// Runs the batch after the thread has read its sockets. An event loop reads its sockets before it runs a
    /// scheduled task. Reading can queue further tasks, so the scheduled task queues the batch once more, behind
    /// them.
    private void runBatchAfterReading(State nextState) {
        state = nextState;
        batch.setBusy(true);
        loop.schedule(() -> loop.execute(this::runBatch), 0);
    }

    /// Delivers the waiting messages, and then ends the batch of each affected group. Ending a batch can produce
    /// messages for this node, so both steps repeat until no message is left or the record is full.
    private void processMessages() {
        thread.refreshTime();
        batch.beginWork();
        isOutOfTime = false;
        // Waiting work goes first. On a slow disk, new messages would fill every record, and that work would pile up.
        if (!batch.resumeWaitingWork()) {
            deliverMessages();
        }
        for (; !batch.touched.isEmpty(); deliverMessages()) {
            for (GroupHost item : batch.touched.drain()) {
                groups.endBatch(item);
                if (item.group().needsFlush()) {
                    loop.execute(files::checkpoint);
                }
            }
        }
    }

    private void deliverMessages() {
        while (batch.hasRecordSpace()) {
            // Once the time budget or the pace is used up, commands stay queued, and only other messages are taken.
            Arrivals.AddressedMessage item = batch.arrived.poll(!isOutOfTime && files.admitsCommands());
            // With no message left, deliver the replies to the transaction coordinator, which may produce new
            // messages.
            if (item == null && !groups.transactions.deliverReplies()) {
                return;
            } else if (item == null) {
                continue;
            }
            batch.expectBytes(item.bytes());
            batch.setCurrentMessage(item);
            groups.deliver(item);
            batch.setCurrentMessage(null);
            if (item.isCommand() && batch.endCommand(item, groups.hosted())) {
                isOutOfTime = true;
                if (batch.isLate(item)) {
                    peers.busy.onBatchOverBudget();
                }
            }
        }
    }

    /// Runs a batch while this node's replicas are paused or stopped. Replicas on other nodes still serve this node's
    /// clients, so replies and reports are delivered. Messages for the local replicas are dropped.
    private void runWithoutReplicas() {
        batch.dropWaitingCommands();
        // `true` includes commands, so that the whole queue is drained.
        for (Arrivals.AddressedMessage item = batch.arrived.poll(true); item != null; item = batch.arrived.poll(true)) {
            if (item.message() instanceof GroupMessage.ToCaller
                    || item.message() instanceof GroupMessage.ToAuditor
                    || item.message() instanceof GroupMessage.InDoubt) {
                groups.deliver(item);
            }
        }
        groups.transactions.deliverReplies();
        batch.sendAll();
        groups.tickLater();
    }
}
