package io.murmur.consensus.paxos;

import io.murmur.access.KnownCommands;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.TestCapacity;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.lock.LockCommands;
import io.murmur.load.history.Event;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A node of a [PlayedGroup]: a replica with its rows and its log.
final class PlayedNode implements PaxosStep {

    private static final Engine ENGINE = new Engine(
            16 << 20, new LockCommands(KnownCommands.TABLE, Safeguards.without(Safeguard.TOKEN_FOLLOWS_TIME)));

    final NodeId id;
    /// While this is set, nothing that the replica writes reaches its disk.
    boolean isSyncStuck;

    /// Whether an operator's rate limit holds back all copying.
    boolean isThrottled;

    /// The time that passes with each reading of the running clock.
    long nanosPerLook;

    /// Is called for each read that must not wait for the disk. See [MemoryRows].
    Predicate<Key> isOnDisk = _ -> false;

    /// Whether the replica may ask for rows from the disk. The test then calls [PaxosReplica#onRowsLoaded].
    boolean hasSlowDisk;

    int loads;

    NavigableMap<Key, Row> rows = new TreeMap<>();

    final TestCapacity capacity = new TestCapacity();

    private final PlayedGroup group;
    private final List<byte[]> log = new ArrayList<>();
    private int synced;
    private long spentNanos;
    private boolean isFounder;
    private Ledger ledger = new Ledger(false);
    private @Nullable PaxosReplica replica;

    PlayedNode(PlayedGroup group, NodeId id, boolean isFounder) {
        this.group = group;
        this.id = id;
        this.isFounder = isFounder;
    }

    boolean isRunning() {
        return replica != null;
    }

    PaxosReplica replica() {
        return Objects.requireNonNull(replica);
    }

    /// Starts a new process from the synced log entries.
    void start(Replicas replicas) {
        log.subList(synced, log.size()).clear();
        isSyncStuck = false;
        capacity.withdraw(0);
        rows = new TreeMap<>();
        ledger = new Ledger(isFounder);
        log.forEach(entry -> ledger.replay(new BytesReader(entry)));
        var supplies = new PaxosDependencies(
                id,
                new PaxosNode(KnownCommands.TABLE, PlayedGroup.SETTINGS),
                new MemoryRows(rows, key -> isOnDisk.test(key)),
                ledger,
                ENGINE,
                new GroupSettings(16 << 20, environment(), group.safeguards),
                group.random.split());
        replica = new PaxosReplica(supplies, replicas, this);
    }

    private CommandEnvironment environment() {
        return new CommandEnvironment() {
            @Override
            public boolean wantsEvents(char eventClass) {
                return group.hasKeyspaceEvents;
            }

            @Override
            public boolean ownsKey(Key key) {
                return group.surroundings.ownsKey(key);
            }

            @Override
            public boolean isReserved(Key key) {
                return group.surroundings.isReserved(key);
            }

            @Override
            public NamespaceCapacity capacity() {
                return capacity;
            }
        };
    }

    void stop() {
        replica = null;
    }

    void loseDisk() {
        synced = 0;
        isFounder = false;
    }

    /// Marks the disk as a restored backup.
    void suspend() {
        write(ledger.suspend());
        synced = log.size();
    }

    void endBatch() {
        replica().endBatch();
        if (!isSyncStuck) {
            synced = log.size();
            replica().synced(ledger.entryCount());
        }
    }

    @Override
    public Now now() {
        return group.now();
    }

    @Override
    public long runningNanos() {
        spentNanos += nanosPerLook;
        return now().nanos() + spentNanos;
    }

    @Override
    public long arrivedNanos() {
        return now().nanos();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return group.isReachable(node);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return group.roundTripNanos(id, node);
    }

    @Override
    public boolean isFar(NodeId node) {
        return group.hasFarLinks && !node.equals(id);
    }

    @Override
    public boolean hasShortcuts() {
        return group.hasShortcuts;
    }

    @Override
    public void send(NodeId to, Message message) {
        group.send(id, to, message);
    }

    @Override
    public void announce(Message message) {
        group.announced.add((GroupMessage.Announced) message);
    }

    @Override
    public void write(Consumer<BytesWriter> record) {
        BytesWriter out = new BytesWriter(64);
        record.accept(out);
        log.add(out.toByteArray());
    }

    @Override
    public boolean hasBatchCapacity() {
        return true;
    }

    @Override
    public void load(WantedRows wanted) {
        if (!hasSlowDisk) {
            throw new AssertionError("all rows are in memory");
        }
        loads++;
    }

    @Override
    public boolean isLoading(WantedRows wanted) {
        return false;
    }

    @Override
    public boolean mayCopy() {
        return !isThrottled;
    }

    @Override
    public boolean limitsRepairs() {
        return isThrottled;
    }

    @Override
    public void recordCopiedBytes(long bytes) {}

    @Override
    public void count(Event event) {
        group.events.add(event);
    }
}
