package io.murmur.shard;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.Rows;
import io.murmur.consensus.group.WantedRows;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Surroundings;
import io.murmur.machine.Budget;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// What the shard offers to one replica: its rows, the log, the network and the time. For the thread of the shard.
public final class GroupHost {

    /// What all replicas of a shard share.
    ///
    /// @param copying limits how fast snapshots are copied to this node
    record Shared(
            ShardThread thread,
            Peers peers,
            Batch batch,
            ShardFiles files,
            ShardContext context,
            Engine engine,
            Budget copying,
            SplittableRandom random) {}

    private final GroupId id;
    private final GroupProtocol protocol;
    private final Shared shared;
    private final RecentRows rows;
    private final HostedGroup group;

    /// The rows that are being read from the disk. Commands ask for them again whenever any have arrived.
    private final Set<WantedRows> loading = new HashSet<>();

    /// Whether a record was written since the last checkpoint. What was replayed may be in the log only.
    private boolean isDirty = true;

    GroupHost(GroupId id, GroupProtocol protocol, StoredGroup stored, Shared shared) {
        this.id = id;
        this.protocol = protocol;
        this.shared = shared;
        this.rows = new RecentRows(id, shared.files().stored(), shared.files().cache());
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

    /// Executes commands.
    public Engine engine() {
        return shared.engine();
    }

    public Surroundings surroundings() {
        return shared.context().surroundingsOf(id);
    }

    /// A new source of random numbers.
    public RandomGenerator random() {
        return shared.random().split();
    }

    /// See [Batch#arrivedNanos].
    public long arrivedNanos() {
        return shared.batch().arrivedNanos();
    }

    /// How long the last sync of the log took.
    public long lastSyncNanos() {
        return shared.batch().lastSyncNanos();
    }

    /// The monotonic time, which goes on during a long command.
    public long runningNanos() {
        return shared.thread().nanos();
    }

    // The batch.

    /// Makes sure that [HostedGroup#endBatch] is called, and returns the replica.
    public HostedGroup touch() {
        shared.batch().touched.add(this);
        return group;
    }

    /// Sends a message when the batch ends, before the log is synced.
    public void send(NodeId to, Message message) {
        if (message instanceof GroupMessage common) {
            shared.batch().send(id, to, common);
        } else {
            shared.batch().send(id, to, message, protocol);
        }
    }

    /// Sends a message to all nodes, this one included.
    public void announce(Message message) {
        shared.context().nodes().forEach(node -> send(node, message));
    }

    /// Adds a record to the log. It is on the disk when [HostedGroup#synced] is called.
    public void write(Consumer<BytesWriter> record) {
        isDirty = true;
        shared.batch().write(this, protocol.kind(), record);
    }

    /// The number of the log record that will contain what is written now.
    public long nextRecord() {
        return shared.files().log().last() + 1;
    }

    /// The replica will write about this much more when its batch ends.
    public void grew(long bytes) {
        shared.batch().grew(bytes);
    }

    /// Whether the batch has room for a command that has waited for the disk.
    public boolean hasRoom() {
        return shared.batch().hasRoom();
    }

    /// Whether the replica may write something that no message has asked for.
    public boolean mayWrite() {
        return shared.files().mayWrite();
    }

    /// Stops the node, because its disk lacks something that it has acknowledged.
    public void stopRolledBack(String message) {
        shared.thread().stopRolledBack(message);
    }

    // The rows.

    public Rows rows() {
        return rows;
    }

    /// Reads rows from the disk on another thread.
    ///
    /// @param then runs in a batch of this replica when they are in memory
    public void load(WantedRows wanted, Runnable then) {
        if (loading.add(wanted)) {
            RecentRows.Reading reading = rows.read(wanted);
            shared.files().read(reading, () -> {
                loading.remove(wanted);
                rows.loaded(reading);
                then.run();
                touch();
            });
        }
    }

    /// Whether these rows are being read.
    public boolean isLoading(WantedRows wanted) {
        return loading.contains(wanted);
    }

    /// See [RecentRows#forgetLoaded].
    public void forgetLoaded(boolean keepsPages) {
        rows.forgetLoaded(keepsPages);
    }

    /// Whether the last search for expired keys has probably left some.
    public boolean hasManyExpired() {
        return rows.hasManyEnded();
    }

    /// Whether the rate limit allows another page of a snapshot.
    public boolean mayCopy() {
        return shared.copying().hasRoom(shared.thread().now());
    }

    /// A page of a snapshot has arrived.
    public void copied(long bytes) {
        shared.copying().spend(bytes);
    }

    // For the shard.

    HostedGroup group() {
        return group;
    }

    RecentRows recentRows() {
        return rows;
    }

    boolean needsCheckpoint() {
        return isDirty || rows.hasChanged() || group.needsFlush();
    }

    StoredRows.Changes beginCheckpoint() {
        isDirty = false;
        return new StoredRows.Changes(id, rows.beginCheckpoint(), group.beginCheckpoint());
    }

    void endCheckpoint() {
        rows.endCheckpoint();
        touch().endCheckpoint();
    }
}
