package io.murmur.consensus.group;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A node with a replica and a caller, in virtual time. Its links have exact lengths and lose nothing, a sync takes one
/// millisecond, and the timeouts are those of a real node.
final class DistantNode implements GroupStep, CallerStep {

    static final int SYNC_MILLIS = 1;
    private static final int TICK_MILLIS = 10;
    static final int TIMEOUT_MILLIS = 5_000;

    static final CommandEnvironment ENVIRONMENT = new CommandEnvironment() {
        @Override
        public boolean mayShareTransactions() {
            return true;
        }
    };

    final NodeId id;
    final GroupReplica replica;
    /// Whether the node is cut off from all others.
    boolean isCutOff;
    boolean delaysHandovers;
    /// The number of commands that got no reply.
    int failures;

    /// Receives the reports of open transactions.
    Consumer<GroupMessage.InDoubt> onInDoubt = _ -> {};

    private final World world;
    private final List<DistantNode> nodes;
    private final int[] roundTripMillis;
    private final GroupCaller caller;
    private final Map<Long, Consumer<@Nullable Reply>> waiting = new TreeMap<>();
    private long lastRequest;

    private DistantNode(World world, List<DistantNode> nodes, int[] roundTripMillis, List<NodeId> voters) {
        this.world = world;
        this.nodes = nodes;
        this.roundTripMillis = roundTripMillis.clone();
        this.id = new NodeId(nodes.size());
        Checkpoint state = Checkpoint.empty(true);
        var settings = new RaftSettings(200, 1_000, 128 << 10, 1_000, 1 << 20, Safeguards.ALL);
        var random = new SplittableRandom(id.bits());
        this.replica = new GroupReplica(
                new RaftReplica(id, Replicas.first(voters), state.toLogState(Safeguards.ALL), settings, random),
                new Engine(1 << 20),
                new MemoryRows(new TreeMap<>(), _ -> false),
                state,
                new GroupSettings(1 << 24, ENVIRONMENT, Safeguards.ALL),
                random);
        this.caller = new GroupCaller(new Caller(id, 1), voters, new CallerSettings(10, 1_000, Safeguards.ALL));
        world.after(0, this::tick);
    }

    /// Creates a node for each row of round trip times.
    ///
    /// @param order the indexes of the nodes, with the preferred leader first
    static List<DistantNode> group(World world, int[][] roundTripMillis, int... order) {
        List<DistantNode> nodes = new ArrayList<>();
        for (int[] row : roundTripMillis) {
            nodes.add(new DistantNode(world, nodes, row, votersOf(order)));
        }
        return nodes;
    }

    private static List<NodeId> votersOf(int... order) {
        return IntStream.of(order).mapToObj(NodeId::new).toList();
    }

    /// Changes the order of preference, as a new placement does.
    void prefer(int... order) {
        caller.updateVoters(votersOf(order), this);
        replica.updateReplicas(Replicas.first(votersOf(order)), this);
    }

    /// Sends a command on a new connection, and passes its duration in milliseconds to `done`.
    void call(LongConsumer done, String... command) {
        long startNanos = world.nanos();
        long request = ++lastRequest;
        var operation = new GroupOperation.Command(Request.of(command));
        call(new GroupRequest(request, request, 0, operation), TIMEOUT_MILLIS, reply -> {
            if (reply != null) {
                done.accept((world.nanos() - startNanos) / World.MILLI);
            }
        });
    }

    /// Sends a request, and passes its reply to `done`, or null if it gets none.
    void call(GroupRequest request, int timeoutMillis, Consumer<@Nullable Reply> done) {
        waiting.put(request.id(), done);
        caller.submit(request, timeoutMillis, this);
    }

    private void end(long request, @Nullable Reply reply) {
        Consumer<@Nullable Reply> done = Objects.requireNonNull(waiting.remove(request));
        world.after(0, () -> done.accept(reply));
    }

    private void tick() {
        if (replica.needsTicks(this)) {
            replica.tick(this);
            replica.endBatch(this);
        }
        caller.tick(this);
        world.after(TICK_MILLIS * World.MILLI, this::tick);
    }

    private void receive(NodeId from, Message message) {
        switch (message) {
            case GroupMessage.ToCaller reply -> caller.receive(from, reply, this);
            case RaftMessage raft -> replica.receive(from, raft, this);
            case GroupMessage.Submit submit -> replica.submit(submit, this);
            case GroupMessage.EarlyReply reply -> replica.receiveEarlyReply(from, reply, this);
            case GroupMessage.AskLeader _ -> replica.handleLeaderQuery(from, this);
            case GroupMessage.InDoubt doubt -> onInDoubt.accept(doubt);
            default -> throw new AssertionError("unexpected " + message);
        }
        replica.endBatch(this);
    }

    @Override
    public void send(NodeId to, Message message) {
        world.after(roundTripNanos(to) / 2, () -> {
            if (isReachable(to)) {
                nodes.get((int) to.bits()).receive(id, message);
            }
        });
    }

    @Override
    public void write(RaftRecord record) {
        long mark = replica.writtenRecordCount();
        world.after(SYNC_MILLIS * World.MILLI, () -> {
            replica.onSynced(mark, this);
            replica.endBatch(this);
        });
    }

    @Override
    public Now now() {
        return new Now(world.nanos(), world.wallMillis());
    }

    @Override
    public boolean isReachable(NodeId node) {
        return node.equals(id) || !(isCutOff || nodes.get((int) node.bits()).isCutOff);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return roundTripMillis[(int) node.bits()] * World.MILLI;
    }

    @Override
    public @Nullable Witness witness() {
        return replica.witness();
    }

    @Override
    public @Nullable NodeId knownLeader() {
        return replica.log().leader();
    }

    @Override
    public void answer(long request, Reply reply, Served served) {
        end(request, reply);
    }

    @Override
    public void giveUp(long request, boolean mayHaveRun) {
        failures++;
        end(request, null);
    }

    @Override
    public boolean isAwaited(long request) {
        return true;
    }

    @Override
    public void load(WantedRows wanted) {
        throw new AssertionError("all rows are in memory");
    }

    @Override
    public void announce(GroupMessage.Announced announced) {}

    @Override
    public void deliver(Notice notice) {}

    @Override
    public boolean mayReceiveLeaders(NodeId other) {
        return !delaysHandovers;
    }
}
