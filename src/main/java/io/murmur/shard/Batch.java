package io.murmur.shard;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.Departure;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.log.LogSettings;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The open batch of a shard: the messages that have arrived, the groups that they concern, and what these want to send
/// and to write. [BatchLoop] decides when it ends. For the thread of the shard.
final class Batch {

    /// A batch ends when its record has this fraction of the greatest size. The rest is left for one more command.
    private static final int RECORD_PART = 16;

    /// After this time the thread reads its sockets before it runs the next command.
    private static final long WORK_NANOS = 20_000_000;

    final Arrivals arrived = new Arrivals();

    /// The groups whose batch has to be ended.
    final GroupSet touched = new GroupSet();

    /// The groups that have written since the last sync.
    final GroupSet writing = new GroupSet();

    private final ShardThread thread;
    private final NodeId self;
    private final Outgoing outgoing;
    private final int bytesMax;
    private final BytesWriter record = new BytesWriter(1 << 16);

    /// About how long the record will be when all groups have ended their batches.
    private long expectedBytes;

    private long dueNanos;

    // For the delay breakdown.
    private Arrivals.@Nullable Addressed handled;
    private long workEndedNanos;
    private long lastWorkNanos;
    private long lastSyncNanos;
    private boolean isBusy;

    private Departure departure = new Departure();

    Batch(ShardThread thread, Peers peers, LogSettings log) {
        this.thread = thread;
        this.self = peers.self();
        this.outgoing = new Outgoing(peers.links);
        this.bytesMax = log.recordBytesMax() / RECORD_PART;
    }

    void send(GroupId group, NodeId to, GroupMessage message) {
        if (to.equals(self)) {
            arrived.add(
                    new Arrivals.Addressed(to, group, message, 0, thread.now().nanos()));
        } else {
            outgoing.add(to, group, message);
        }
    }

    /// Sends a message of a protocol. An acceptor answers its own node after a sync, when the time of the batch is
    /// old.
    void send(GroupId group, NodeId to, Message message, GroupProtocol protocol) {
        if (to.equals(self)) {
            arrived.add(new Arrivals.Addressed(to, group, message, 0, thread.nanos()));
        } else {
            outgoing.add(to, group, message, protocol);
        }
    }

    /// Sends one frame to each node for which there are messages.
    void sendAll() {
        departure.leave(thread.nanos());
        departure = new Departure();
        outgoing.sendAll();
    }

    /// Learns when the messages leave that are added now.
    Departure departure() {
        return departure;
    }

    void write(GroupHost host, int kind, Consumer<BytesWriter> written) {
        write(host.id(), kind, written);
        writing.add(host);
    }

    /// Adds a record that belongs to no replica.
    void write(GroupId owner, int kind, Consumer<BytesWriter> written) {
        LogRecords.write(owner, kind, written, record);
    }

    boolean hasRecord() {
        return record.size() > 0;
    }

    /// Returns the record, and begins the next one.
    ByteBuffer takeRecord() {
        ByteBuffer bytes = ByteBuffer.wrap(record.toByteArray());
        dropRecord();
        return bytes;
    }

    void dropRecord() {
        record.reset();
        expectedBytes = 0;
    }

    /// The record will be this much longer when the groups end their batches.
    void grew(long bytes) {
        expectedBytes += bytes;
    }

    /// Whether the record has room for another command.
    boolean isShort() {
        return Math.max(expectedBytes, record.size()) < bytesMax;
    }

    /// Starts the time that commands have.
    void beginWork() {
        dueNanos = thread.now().nanos() + WORK_NANOS;
    }

    /// The messages of this batch are handled.
    void endWork() {
        workEndedNanos = thread.nanos();
        lastWorkNanos = workEndedNanos - (dueNanos - WORK_NANOS);
    }

    /// The thread was blocked for so long by the sync of the record.
    void endSync(long nanos) {
        lastSyncNanos = nanos;
    }

    /// Sets whether the next batch follows as soon as the sockets are read.
    void setBusy(boolean busy) {
        isBusy = busy;
    }

    long lastSyncNanos() {
        return lastSyncNanos;
    }

    /// When a frame that is read now counts as having arrived. If the thread was busy just before, the frame lay in
    /// its socket or would have if it had come earlier, so the network did not cause that part of the delay.
    long frameArrivedNanos() {
        long nanos = thread.nanos();
        if (isBusy) {
            return workEndedNanos - lastWorkNanos;
        }
        return nanos - workEndedNanos < WORK_NANOS ? nanos - lastWorkNanos : nanos;
    }

    /// Sets the message that is being handled; null if there is none.
    void handle(Arrivals.@Nullable Addressed message) {
        handled = message;
    }

    /// When the message that is being handled reached this node; the current time if there is none.
    long arrivedNanos() {
        return handled == null ? thread.nanos() : handled.nanos();
    }

    boolean isLate() {
        return thread.nanos() - dueNanos > 0;
    }

    /// Whether a command may run that has waited for the disk. These get as much time again as those that arrive.
    boolean hasRoom() {
        return isShort() && thread.nanos() - dueNanos < WORK_NANOS;
    }
}
