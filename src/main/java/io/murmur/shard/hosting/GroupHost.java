package io.murmur.shard.hosting;

import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.Room;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Budget;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardContext;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.rows.RecentRows;
import io.murmur.storage.rows.StoredRows;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The services that the shard provides to one replica: its rows, the log, the network and the clock. The shard calls
/// the replica through [HostedGroup], and the replica calls the shard through this class.
///
/// Used only on the shard's thread.
public final class GroupHost {

    /// The rows of a step if commits take no time. Deleting them takes about a millisecond.
    private static final int STEP_ROWS_MIN = 128;

    private static final long COMMIT_NANOS_PER_ROW = 20_000;

    /// The parts of the shard that all its replicas share.
    ///
    /// @param copyBudget limits the rate at which snapshots are copied to this node
    public record Shared(
            ShardThread thread,
            Peers peers,
            Batch batch,
            ShardFiles files,
            ShardContext context,
            Engine engine,
            Budget copyBudget,
            SplittableRandom random) {}

    private final GroupId id;
    private final GroupProtocol protocol;
    private final Shared shared;
    private final RecentRows rows;
    private final HostedGroup group;

    /// The rows that are being read from disk. Commands request their rows again whenever any read completes, so this
    /// set prevents duplicate reads.
    private final Set<WantedRows> loading = new HashSet<>();

    /// Whether the replica has written a log record or released entries since the last checkpoint. It starts as true,
    /// because the records that were replayed at startup may exist only in the log.
    private boolean isDirty = true;

    /// The action that waits for the next checkpoint, and the one that waits for the running checkpoint.
    private @Nullable Runnable afterNextCheckpoint;

    private @Nullable Runnable afterCheckpoint;

    private boolean isDiscarded;

    GroupHost(GroupId id, GroupProtocol protocol, StoredGroup stored, Shared shared) {
        this.id = id;
        this.protocol = protocol;
        this.shared = shared;
        this.rows = new RecentRows(
                id,
                shared.files().stored(),
                shared.files().cache(),
                shared.files().settings().safeguards());
        this.group = stored.start(this, shared.peers().replicasOf(id));
    }

    public GroupId id() {
        return id;
    }

    public ShardView view() {
        return shared.peers();
    }

    public ShardSettings settings() {
        return shared.files().settings();
    }

    /// Returns the engine that executes commands.
    public Engine engine() {
        return shared.engine();
    }

    public CommandEnvironment environment() {
        return shared.context().environmentOf(id, this::diskRoom);
    }

    private Room diskRoom() {
        Peers peers = shared.peers();
        return peers.disks.areAllFine() ? Room.FREE : peers.disks.roomOf(peers.votersOf(id));
    }

    /// Returns a new source of random numbers.
    public RandomGenerator random() {
        return shared.random().split();
    }

    /// Returns the time at which the message that is being handled reached this node.
    public long arrivedNanos() {
        return shared.batch().arrivedNanos();
    }

    /// Returns how long the last sync of the log blocked the shard's thread.
    public long lastSyncNanos() {
        return shared.batch().lastSyncNanos();
    }

    /// Returns the current monotonic time. Unlike [ShardView#now], it advances during a long command.
    public long runningNanos() {
        return shared.thread().nanos();
    }

    // The batch.

    /// Returns the replica, and makes sure that [HostedGroup#endBatch] is called for it in this batch.
    public HostedGroup touch() {
        shared.batch().touched.add(this);
        return group;
    }

    /// Queues a message. It is sent when the batch ends, before the log is synced.
    public void send(NodeId to, Message message) {
        if (message instanceof GroupMessage groupMessage) {
            shared.batch().send(id, to, groupMessage);
        } else {
            shared.batch().send(id, to, message, protocol);
        }
    }

    /// Queues a reply for the caller on this node, as if it had just arrived from `sender`.
    public void deliverAs(NodeId sender, GroupMessage.ToCaller reply) {
        shared.batch().arrived.add(new Arrivals.AddressedMessage(sender, id, reply, 0, runningNanos()));
    }

    /// Queues a message for all nodes, including this node.
    public void announce(Message message) {
        shared.context().nodes().forEach(node -> send(node, message));
    }

    /// Adds a record to the log. The record is on disk at the first [HostedGroup#synced] after the next
    /// [HostedGroup#appended].
    public void write(Consumer<BytesWriter> record) {
        isDirty = true;
        shared.batch().write(this, protocol.kind(), record);
    }

    /// Returns the number of the log record that will contain the data that is written now.
    public long nextRecord() {
        return shared.files().log().lastRecord() + 1;
    }

    /// Announces that the replica will write about this number of additional bytes when its batch ends.
    public void expectBytes(long bytes) {
        shared.batch().expectBytes(bytes);
    }

    /// Returns whether a command that has waited for the disk may run in this batch.
    public boolean hasBatchCapacity() {
        return shared.batch().hasCapacity();
    }

    /// If the record is full, lets the replica continue in the next one, before any new message is handled.
    public void resumeWhenRecordHasSpace() {
        shared.batch().resumeWhenRecordHasSpace(this);
    }

    /// Returns whether it is the turn of the commands that a leader holds. If not, the replica is touched when it is.
    public boolean mayResumeHeldCommands() {
        return shared.batch().mayResumeHeldCommands(this);
    }

    /// Records for how long a leader has been executing the held commands of one connection.
    public void recordHeldTurn(long nanos) {
        shared.batch().recordHeldTurn(this, nanos);
    }

    /// Returns whether the replica may start a write of its own accord, for example to delete expired keys.
    public boolean mayWrite() {
        return shared.files().mayWrite();
    }

    /// Stops the node because its disk lacks data that the node has acknowledged.
    public void stopRolledBack(String message) {
        shared.thread().stopRolledBack(message);
    }

    // The rows.

    public Rows rows() {
        return rows;
    }

    /// Reads rows from disk on a background thread.
    ///
    /// @param onLoaded runs in a batch of this replica when the rows are in memory
    public void load(WantedRows wanted, Runnable onLoaded) {
        if (loading.add(wanted)) {
            RecentRows.BackgroundRead backgroundRead = rows.read(wanted);
            shared.files().read(backgroundRead, () -> {
                loading.remove(wanted);
                rows.onLoaded(backgroundRead);
                onLoaded.run();
                touch();
            });
        }
    }

    /// Keeps a copy of the rows of the last checkpoint, and then runs `onDone`. See [RowKeeper].
    public void keepRows(Runnable onDone) {
        shared.files().keeper().keep(onDone);
    }

    /// Returns whether these rows are being read from disk.
    public boolean isLoading(WantedRows wanted) {
        return loading.contains(wanted);
    }

    /// Releases the rows that were loaded for waiting commands. See [RecentRows#forgetLoaded].
    public void forgetLoaded(boolean keepsPages) {
        rows.forgetLoaded(keepsPages);
    }

    /// Returns whether the last search for expired keys has probably left some of them.
    public boolean hasManyExpired() {
        return rows.hasManyExpired();
    }

    /// Returns the position at which the next search for expired keys begins.
    public StoredRows.ExpiryMark expiryPosition() {
        return rows.expiryPosition();
    }

    /// See [GroupStep#stepRows]. Each step waits for its commit, so steps are longer if the disk is slow or the other
    /// replicas are far away. The work would otherwise take many times as long.
    public int stepRows() {
        ShardView view = view();
        long roundTripNanos = view.votersOf(id).stream()
                .filter(node -> !node.equals(view.self()) && view.isReachable(node))
                .mapToLong(view::roundTripNanos)
                .min()
                .orElse(0);
        long commitNanos = roundTripNanos + shared.files().diskNanos();
        return (int) Math.min(STEP_ROWS_MIN + commitNanos / COMMIT_NANOS_PER_ROW, GroupStep.STEP_ROWS_MAX);
    }

    /// Returns whether the rate limit allows another page of a snapshot.
    public boolean mayCopy() {
        return shared.copyBudget().mayProceed(shared.thread().now());
    }

    /// Returns whether that limit also applies to a replica that has fallen behind or lost its rows.
    public boolean limitsRepairs() {
        return shared.copyBudget().isTuned();
    }

    /// Counts a received page of a snapshot against the rate limit.
    public void recordCopiedBytes(long bytes) {
        shared.copyBudget().spend(bytes);
    }

    // Methods for the shard.

    public HostedGroup group() {
        return group;
    }

    GroupProtocol protocol() {
        return protocol;
    }

    RecentRows recentRows() {
        return rows;
    }

    /// Prepares the discarding of this replica: writes its rows in a checkpoint, keeps a copy, and then runs `onKept`.
    void discardAfterCopy(Runnable onKept) {
        isDiscarded = true;
        isDirty = true;
        afterNextCheckpoint = () -> keepRows(onKept);
    }

    boolean isDiscarded() {
        return isDiscarded;
    }

    boolean needsCheckpoint() {
        return isDirty || rows.hasChanged() || group.needsFlush();
    }

    /// Releases the replica's applied log entries from memory. They can then no longer be rewritten, so only a
    /// checkpoint can free their log records.
    void releaseEntries() {
        isDirty |= group.releaseEntries();
    }

    StoredRows.Changes beginCheckpoint() {
        isDirty = false;
        afterCheckpoint = afterNextCheckpoint != null ? afterNextCheckpoint : afterCheckpoint;
        afterNextCheckpoint = null;
        return new StoredRows.Changes(id, rows.beginCheckpoint(), group.beginCheckpoint());
    }

    void endCheckpoint() {
        rows.endCheckpoint();
        touch().endCheckpoint();
        if (afterCheckpoint != null) {
            afterCheckpoint.run();
            afterCheckpoint = null;
        }
    }
}
