package io.murmur.shard;

import io.murmur.consensus.group.GroupMessage;

/// Ends the batches of a shard. All that arrives before the thread has nothing else to do is one batch. Its end sends
/// one frame to each node, writes one record to the log, and syncs. What follows from the sync begins the next batch.
///
/// | state | next |
/// |---|---|
/// | `IDLE` | `OPEN` when any work has run |
/// | `OPEN` | `RUNNING` when the tasks before it are done; `WAITING_FOR_ROOM` if the disk has to catch up |
/// | `RUNNING` | with a record `READING_AGAIN`, or `SYNCING` if it came from there; else `OPEN` or `IDLE` |
/// | `READING_AGAIN` | like `OPEN`, after the sockets were read |
/// | `SYNCING` | `OPEN` |
/// | `WAITING_FOR_ROOM` | like `OPEN`, a few milliseconds later |
///
/// In every state but `IDLE` and `RUNNING`, exactly one task of this class is queued.
final class BatchLoop {

    private enum State {
        IDLE,
        /// The end of the batch is queued.
        OPEN,
        /// The groups handle their messages.
        RUNNING,
        /// There is a record. What has arrived in the meantime shares its sync.
        READING_AGAIN,
        /// The sync is queued behind the replies that are ready, which need not wait for it.
        SYNCING,
        WAITING_FOR_ROOM
    }

    private static final int ROOM_MILLIS = 5;

    private final ShardLoop loop;
    private final ShardThread thread;
    private final Peers peers;
    private final Batch batch;
    private final ShardFiles files;
    private final GroupTable groups;
    private State state = State.IDLE;

    /// Whether commands have used up the time of this batch.
    private boolean isLate;

    BatchLoop(ShardLoop loop, ShardThread thread, Peers peers, Batch batch, ShardFiles files, GroupTable groups) {
        this.loop = loop;
        this.thread = thread;
        this.peers = peers;
        this.batch = batch;
        this.files = files;
        this.groups = groups;
    }

    /// Opens a batch unless one is open.
    void open() {
        if (state == State.IDLE) {
            state = State.OPEN;
            loop.execute(this::end);
        }
    }

    /// Whether no message is handled until the disk has caught up.
    boolean isWaitingForRoom() {
        return state == State.WAITING_FOR_ROOM;
    }

    private void end() {
        boolean hasReadAgain = state == State.READING_AGAIN;
        state = State.RUNNING;
        batch.setBusy(false);
        if (!thread.isClosed()) {
            thread.guard(() -> run(hasReadAgain));
        }
        if (state == State.RUNNING) {
            state = State.IDLE;
        }
    }

    private void run(boolean hasReadAgain) {
        if (!peers.takesPart()) {
            runWithoutReplicas();
            return;
        } else if (!files.hasRoom()) {
            // A checkpoint or a new log segment is ready within a moment, or DiskWatch finds the disk full.
            state = State.WAITING_FOR_ROOM;
            loop.schedule(this::end, ROOM_MILLIS);
            return;
        }
        handleArrived();
        batch.endWork();
        batch.sendAll();
        if (!batch.hasRecord()) {
            batch.dropRecord();
            if (!batch.arrived.isEmpty()) {
                endAfterReading(State.OPEN);
            }
            finish();
        } else if (hasReadAgain) {
            state = State.SYNCING;
            loop.execute(() -> thread.guard(this::sync));
        } else {
            endAfterReading(State.READING_AGAIN);
        }
    }

    private void sync() {
        if (!thread.isClosed()) {
            // Queued first, so that batches go on if a replica meets corrupt rows.
            endAfterReading(State.OPEN);
            long began = thread.nanos();
            files.append();
            batch.endSync(thread.nanos() - began);
            finish();
        }
    }

    private void finish() {
        files.writeInBackground();
        groups.tickLater();
    }

    /// An event loop reads its sockets before a scheduled task. The tasks that this queues must run first, too.
    private void endAfterReading(State next) {
        state = next;
        batch.setBusy(true);
        loop.schedule(() -> loop.execute(this::end), 0);
    }

    /// Delivers messages and ends the batches of the groups, until those of this node have nothing more to tell
    /// each other, or the record is long enough.
    private void handleArrived() {
        thread.readTime();
        batch.beginWork();
        isLate = false;
        for (deliverArrived(); !batch.touched.isEmpty(); deliverArrived()) {
            for (GroupHost one : batch.touched.clear()) {
                groups.endBatch(one);
                if (one.group().needsFlush()) {
                    loop.execute(files::checkpoint);
                }
            }
        }
    }

    private void deliverArrived() {
        while (batch.isShort()) {
            Arrivals.Addressed one = batch.arrived.poll(!isLate);
            if (one == null && !groups.transactions.proceed()) {
                return;
            } else if (one == null) {
                continue;
            }
            batch.grew(one.bytes());
            if (one.message() instanceof GroupMessage.Page) {
                // The rows of a snapshot are in no log, but take memory, too.
                files.noteChanged(one.bytes());
            }
            batch.handle(one);
            groups.deliver(one);
            batch.handle(null);
            if (one.isCommand() && batch.isLate()) {
                isLate = true;
                peers.busy.noteLateBatch();
            }
        }
    }

    /// The replicas of this node are paused or stopped. Other nodes serve its clients.
    private void runWithoutReplicas() {
        for (Arrivals.Addressed one = batch.arrived.poll(true); one != null; one = batch.arrived.poll(true)) {
            if (one.message() instanceof GroupMessage.ToCaller
                    || one.message() instanceof GroupMessage.ToAuditor
                    || one.message() instanceof GroupMessage.InDoubt) {
                groups.deliver(one);
            }
        }
        groups.transactions.proceed();
        batch.sendAll();
        groups.tickLater();
    }
}
