package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.LogState;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// One of three replicas that exchange their messages at once, and that a test can stop and restart from their
/// checkpoints. A checkpoint discards all applied entries.
final class RestartingReplica implements GroupStep, CommandEnvironment {

    private static final Engine ENGINE = new Engine(1 << 20);
    private static final long ROUND_NANOS = 20_000_000;
    private static final int ROUNDS = 100;

    private record Received(NodeId from, Message message) {}

    private final NodeId node;
    private final List<NodeId> nodes;
    private final List<RestartingReplica> all;
    private final Safeguards safeguards;
    private final SplittableRandom random;
    private final ArrayDeque<Received> inbox = new ArrayDeque<>();
    private final List<RaftRecord> records = new ArrayList<>();
    private byte[] storedState = bytesOf(Checkpoint.empty(true));
    private long nanos;
    private long commands;
    private @Nullable Reply reply;

    NavigableMap<Key, Row> storedRows = new TreeMap<>();
    NavigableMap<Key, Row> rows = new TreeMap<>();
    GroupReplica replica;
    boolean isUp = true;
    boolean mayPatchRows = true;
    boolean mayCheckRows;
    boolean mayWrite = true;
    boolean storesSnapshots = true;
    boolean syncsAsLeader = true;

    /// The number of further snapshot pages that reach this replica.
    int pagesAllowed = Integer.MAX_VALUE;

    /// The number of pages of collections that commands have looked up.
    int pageReads;

    @Nullable
    OpenTrees openTrees;

    private RestartingReplica(NodeId node, List<NodeId> nodes, List<RestartingReplica> all, Safeguards safeguards) {
        this.nodes = nodes;
        this.node = node;
        this.all = all;
        this.safeguards = safeguards;
        this.random = new SplittableRandom(node.bits());
        this.replica = open();
    }

    static List<RestartingReplica> three(Safeguards safeguards) {
        return group(3, safeguards);
    }

    static List<RestartingReplica> group(int count, Safeguards safeguards) {
        List<NodeId> nodes =
                LongStream.rangeClosed(1, count).mapToObj(NodeId::new).toList();
        List<RestartingReplica> all = new ArrayList<>();
        nodes.forEach(node -> all.add(new RestartingReplica(node, nodes, all, safeguards)));
        return all;
    }

    private static byte[] bytesOf(Checkpoint state) {
        BytesWriter out = new BytesWriter(64);
        state.writeTo(out);
        return out.toByteArray();
    }

    private GroupReplica open() {
        Checkpoint state = Checkpoint.readFrom(new BytesReader(storedState));
        LogState log = state.toLogState(safeguards);
        records.forEach(log::apply);
        rows = new TreeMap<>(storedRows);
        var settings = new RaftSettings(50, 100, 1 << 20, 100, 0, safeguards);
        return new GroupReplica(
                new RaftReplica(node, Replicas.first(nodes), log, settings, random.split()),
                ENGINE,
                new MemoryRows(rows, this::countRead),
                state,
                new GroupSettings(1 << 24, this, safeguards),
                random.split());
    }

    /// Returns false, because no row is on disk.
    private boolean countRead(Key key) {
        pageReads += HiddenKeys.isPage(key) ? 1 : 0;
        return false;
    }

    @Override
    public @Nullable OpenTrees openTrees() {
        return openTrees;
    }

    NodeId node() {
        return node;
    }

    void restart() {
        inbox.clear();
        isUp = true;
        replica = open();
    }

    /// Restarts this replica with a blank disk.
    void loseDisk() {
        records.clear();
        storedRows.clear();
        storedState = bytesOf(Checkpoint.empty(false));
        restart();
    }

    void checkpoint() {
        Checkpoint state = replica.state();
        storedState = bytesOf(state);
        storedRows = new TreeMap<>(rows);
        replica.onCheckpointStored(state.index(), this);
    }

    /// Makes this replica campaign if it may and has no working leader. Then lets the group settle.
    void campaign() {
        replica.seekLeader(true, this);
        settle();
    }

    /// Submits a command, and returns its reply after the group has settled, or null if there is none.
    @Nullable
    Reply execute(String... command) {
        reply = null;
        submit(command);
        settle();
        return reply;
    }

    /// Adds a command to the open batch.
    void submit(String... command) {
        var id = new GroupMessage.AttemptId(new Caller(node, 1), ++commands, 1);
        var operation = new GroupOperation.Command(Request.of(command));
        replica.submit(new GroupMessage.Submit(id, commands, 0, false, Client.forDatabase(0), null, operation), this);
    }

    /// Runs all replicas that are up for two seconds of their time.
    void settle() {
        for (int round = 0; round < ROUNDS; round++) {
            all.stream().filter(one -> one.isUp).forEach(RestartingReplica::runBatch);
        }
    }

    private void runBatch() {
        nanos += ROUND_NANOS;
        while (!inbox.isEmpty()) {
            handle(inbox.remove());
        }
        if (replica.needsTicks(this)) {
            replica.tick(this);
        }
        replica.endBatch(this);
        if (syncsAsLeader || !replica.isLeader()) {
            replica.onSynced(replica.writtenRecordCount(), this);
        }
        if (storesSnapshots && replica.hasSnapshot()) {
            checkpoint();
        }
    }

    private void handle(Received received) {
        switch (received.message()) {
            case RaftMessage message -> replica.receive(received.from(), message, this);
            case GroupMessage.AskRows request -> replica.handleSnapshotRequest(received.from(), request, this);
            case GroupMessage.Page page
            when pagesAllowed > 0 -> {
                pagesAllowed--;
                replica.applySnapshotPage(page, this);
            }
            case GroupMessage.Dispute dispute -> replica.handleDispute(received.from(), dispute, this);
            case GroupMessage.Overruled decision -> replica.handleOverruled(decision, this);
            case GroupMessage.Answered answered -> reply = answered.reply();
            default -> {}
        }
    }

    private RestartingReplica on(NodeId other) {
        return all.get(nodes.indexOf(other));
    }

    @Override
    public boolean mayPatchRows() {
        return mayPatchRows;
    }

    @Override
    public boolean mayCheckRows() {
        return mayCheckRows;
    }

    @Override
    public boolean mayWrite() {
        return mayWrite;
    }

    @Override
    public Now now() {
        return new Now(nanos, 1_000_000);
    }

    @Override
    public boolean isReachable(NodeId other) {
        return on(other).isUp;
    }

    @Override
    public boolean mayHandOver() {
        return false;
    }

    @Override
    public void write(RaftRecord record) {
        records.add(record);
    }

    @Override
    public void send(NodeId to, Message message) {
        if (isReachable(to)) {
            on(to).inbox.add(new Received(node, message));
        }
    }

    @Override
    public void load(WantedRows wanted) {
        throw new AssertionError("all rows are in memory");
    }

    @Override
    public void announce(GroupMessage.Announced announced) {}
}
