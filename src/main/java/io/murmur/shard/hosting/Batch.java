package io.murmur.shard.hosting;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.caller.Departure;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.log.LogSettings;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The shard's current batch. It holds the messages that have arrived, the groups that have work to finish, the
/// outgoing messages, and the log record that the groups are writing. `BatchLoop` decides when the batch ends.
/// While the log is busy with an earlier record, consecutive batches write to the same record.
///
/// Used only on the shard's thread.
public final class Batch {

    /// A batch is full when its record reaches the maximum record size divided by this number. The rest of the
    /// maximum is reserved for one more command.
    private static final int RECORD_SIZE_DIVISOR = 16;

    /// The time that a batch may spend on commands. After that, the thread reads its sockets before it runs another
    /// command.
    private static final long WORK_BUDGET_NANOS = 20_000_000;

    public final Arrivals arrived = new Arrivals();

    /// The groups that need a call of [HostedGroup#endBatch].
    public final GroupSet touched = new GroupSet();

    /// The groups that have written to the record.
    public final GroupSet writing = new GroupSet();

    /// The groups whose held commands wait for their next turn.
    private final GroupSet awaitingTurn = new GroupSet();

    /// The groups whose waiting work did not fit into a record.
    private final GroupSet awaitingSpace = new GroupSet();

    private final Turns turns;
    private final ShardThread thread;
    private final NodeId self;
    private final Outgoing outgoing;
    private final int bytesMax;
    private final BytesWriter record = new BytesWriter(1 << 16);

    /// The estimated size that the record will have when all groups have ended their batches.
    private long expectedBytes;

    /// The part of `expectedBytes` that commands have caused.
    private long commandBytes;

    private long workDeadlineNanos;

    // These fields are used for latency tracing.
    private Arrivals.@Nullable AddressedMessage currentMessage;
    private long workEndedNanos;
    private long lastWorkDurationNanos;
    private long lastSyncNanos;
    private boolean isBusy;

    private Departure departure = new Departure();

    public Batch(ShardThread thread, Peers peers, LogSettings log) {
        this.thread = thread;
        this.turns = new Turns(
                arrived,
                millis -> thread.runAfter(millis, () -> {}),
                thread.now().nanos());
        this.self = peers.self();
        this.outgoing = new Outgoing(peers.links);
        this.bytesMax = log.recordBytesMax() / RECORD_SIZE_DIVISOR;
    }

    /// Queues a message that all protocols share, such as a command or a reply. A message to this node bypasses the
    /// network.
    void send(GroupId group, NodeId to, GroupMessage message) {
        if (to.equals(self)) {
            arrived.add(new Arrivals.AddressedMessage(
                    to, group, message, 0, thread.now().nanos()));
        } else {
            outgoing.add(to, group, message);
        }
    }

    /// Queues a message of a specific protocol. A message to this node is stamped with the current time, because an
    /// acceptor replies to its own node after a sync, when the cached time of the batch is outdated.
    void send(GroupId group, NodeId to, Message message, GroupProtocol protocol) {
        if (to.equals(self)) {
            arrived.add(new Arrivals.AddressedMessage(to, group, message, 0, thread.nanos()));
        } else {
            outgoing.add(to, group, message, protocol);
        }
    }

    /// Sends the queued messages, in one frame for each destination node.
    public void sendAll() {
        departure.markSent(thread.nanos());
        departure = new Departure();
        outgoing.sendAll();
    }

    /// Returns the object that will record when the messages that are queued now are sent.
    Departure departure() {
        return departure;
    }

    /// Adds the record of a replica to the log record of this batch.
    void write(GroupHost host, int kind, Consumer<BytesWriter> content) {
        write(host.id(), kind, content);
        writing.add(host);
    }

    /// Adds a record that does not belong to a replica, such as the decision of a two-phase commit.
    void write(GroupId owner, int kind, Consumer<BytesWriter> content) {
        LogRecords.write(owner, kind, content, record);
    }

    public boolean hasRecord() {
        return record.size() > 0;
    }

    int recordBytes() {
        return record.size();
    }

    /// Returns the log record of this batch, and starts an empty one.
    ByteBuffer takeRecord() {
        ByteBuffer bytes = ByteBuffer.wrap(record.toByteArray());
        dropRecord();
        return bytes;
    }

    public void dropRecord() {
        record.reset();
        expectedBytes = 0;
        commandBytes = 0;
    }

    /// Adds to the estimate of what the groups will write when they end their batches.
    public void expectBytes(long bytes) {
        expectedBytes += bytes;
        commandBytes += currentMessage != null && currentMessage.isCommand() ? bytes : 0;
    }

    long commandBytes() {
        return commandBytes;
    }

    /// Returns whether the record has space for another command.
    public boolean hasRecordSpace() {
        return Math.max(expectedBytes, record.size()) < bytesMax;
    }

    /// Starts the time budget for the commands of this batch.
    public void beginWork() {
        workDeadlineNanos = thread.now().nanos() + WORK_BUDGET_NANOS;
        turns.beginBatch(thread.now().nanos());
        if (!awaitingTurn.isEmpty()) {
            for (GroupHost host : awaitingTurn.drain()) {
                if (mayResumeHeldCommands(host)) {
                    host.touch();
                }
            }
        }
    }

    /// Records that all messages of this batch have been handled.
    public void endWork() {
        // All groups have ended their batches, so the record has its real size.
        expectedBytes = record.size();
        commandBytes = Math.min(commandBytes, expectedBytes);
        workEndedNanos = thread.nanos();
        // The deadline minus the budget is the time at which the work began.
        lastWorkDurationNanos = workEndedNanos - (workDeadlineNanos - WORK_BUDGET_NANOS);
    }

    /// Records how long the sync of the log blocked the thread, which is 0 if the thread did not wait for it.
    void endSync(long nanos) {
        lastSyncNanos = nanos;
    }

    /// Sets whether the next batch starts as soon as the sockets have been read.
    public void setBusy(boolean busy) {
        isBusy = busy;
    }

    long lastSyncNanos() {
        return lastSyncNanos;
    }

    /// Returns the arrival time to record for a frame that is read now.
    ///
    /// If the thread was busy just before, the frame was waiting in its socket, or would have waited had it arrived
    /// earlier. The network did not cause that part of the delay, so the arrival time is moved back by the time of
    /// that work.
    public long frameArrivedNanos() {
        long nanos = thread.nanos();
        if (isBusy) {
            return workEndedNanos - lastWorkDurationNanos;
        }
        return nanos - workEndedNanos < WORK_BUDGET_NANOS ? nanos - lastWorkDurationNanos : nanos;
    }

    /// Sets the message that is being handled, or null between messages.
    public void setCurrentMessage(Arrivals.@Nullable AddressedMessage message) {
        currentMessage = message;
        if (message != null && message.isCommand() && !turns.continuesTurn(message)) {
            turns.beginTurn(thread.nanos());
        }
    }

    /// Returns the time at which the message that is being handled reached this node. Between messages, it returns
    /// the current time.
    long arrivedNanos() {
        return currentMessage == null ? thread.nanos() : currentMessage.nanos();
    }

    /// Records that a command has been handled. Returns whether it was the last command of this batch, because it has
    /// ended a long turn (see [Turns]) or used up the time budget.
    ///
    /// @param hosted the replicas on this node
    public boolean endCommand(Arrivals.AddressedMessage command, Map<GroupId, GroupHost> hosted) {
        long nanos = thread.nanos();
        Turns.Replication replication = roundTripNanosMax -> {
            GroupHost host = hosted.get(command.group());
            return host == null ? () -> true : host.group().watchCommit(roundTripNanosMax);
        };
        return turns.endCommand(command, nanos, replication) || nanos - workDeadlineNanos > 0;
    }

    /// Returns whether a command has been on this node for longer than the time budget of a batch.
    public boolean isLate(Arrivals.AddressedMessage command) {
        return thread.nanos() - command.nanos() > WORK_BUDGET_NANOS;
    }

    /// Returns whether messages or commands are left that the next batch can handle at once.
    public boolean hasWorkLeft() {
        return turns.needsBatch(thread.nanos());
    }

    /// Drops the commands that wait for their turn, because this node's replicas are paused or stopped.
    public void dropWaitingCommands() {
        arrived.dropDeferred();
        awaitingTurn.drain();
    }

    /// Returns whether a leader may execute held commands now. If not, it is touched when it may.
    boolean mayResumeHeldCommands(GroupHost host) {
        boolean mayResume = turns.mayResumeHeldCommands(host.id());
        if (!mayResume) {
            awaitingTurn.add(host);
        }
        return mayResume;
    }

    void resumeWhenRecordHasSpace(GroupHost host) {
        if (!hasRecordSpace()) {
            awaitingSpace.add(host);
        }
    }

    /// Touches the groups whose waiting work did not fit, if the record has space now. Returns whether it did.
    public boolean resumeWaitingWork() {
        if (awaitingSpace.isEmpty() || !hasRecordSpace()) {
            return false;
        }
        awaitingSpace.drain().forEach(GroupHost::touch);
        return true;
    }

    /// Records that a connection has been served outside the queue of arrivals.
    void recordShortTurn() {
        turns.recordShortTurn(thread.now().nanos());
    }

    void recordHeldTurn(GroupHost host, long nanos) {
        if (nanos > Turns.TURN_NANOS) {
            turns.recordHeldTurn(host.id(), nanos, thread.nanos(), host.group()::watchCommit);
        }
    }

    /// Returns whether a command that has waited for the disk may run in this batch. Such commands get a second time
    /// budget of the same length as the budget of new commands.
    boolean hasCapacity() {
        return hasRecordSpace() && thread.nanos() - workDeadlineNanos < WORK_BUDGET_NANOS;
    }
}
