package io.murmur.consensus.group;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.commit.Coordinator;
import io.murmur.consensus.commit.CoordinatorHost;
import io.murmur.consensus.commit.Decisions;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.hosting.CommitCounts;
import io.murmur.sim.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The coordinator of transactions on a node that has one [DistantNode] for each group, in virtual time.
final class DistantCoordinator implements CoordinatorHost {

    private static final int TICK_MILLIS = 10;

    private final World world;
    private final List<DistantNode> groups;
    private final Coordinator coordinator;
    private final Map<Long, Consumer<Reply>> waiting = new TreeMap<>();
    private long lastRequest;

    /// @param groups this node's part of each group, by the number of the group
    DistantCoordinator(World world, List<DistantNode> groups) {
        this.world = world;
        this.groups = groups;
        this.coordinator = new Coordinator(
                new Caller(groups.getFirst().id, 1),
                new Decisions(1, null),
                this,
                new Engine(1 << 20),
                new GroupSettings(1 << 24, DistantNode.ENVIRONMENT, Safeguards.ALL),
                world.stream(),
                new CommitCounts());
        groups.forEach(group -> group.onInDoubt = coordinator::receive);
        world.after(0, this::tick);
    }

    /// Runs a command whose keys are in several groups, and passes its reply to `done`.
    ///
    /// @param keys one key of each group, by the number of the group
    void submit(CommitProtocol protocol, Request command, List<Key> keys, Consumer<Reply> done) {
        Map<Key, GroupId> places = new LinkedHashMap<>();
        keys.forEach(key -> places.put(key, new GroupId(places.size())));
        var keyed = List.of(new CrossGroup.KeyedCommand(command, keys));
        var operation = new CrossGroup(protocol, keyed, false, List.of(), places, command.is(0, "MGET"), false);
        long request = ++lastRequest;
        waiting.put(request, done);
        coordinator.submit(new GroupRequest(request, request, 0, operation), operation, DistantNode.TIMEOUT_MILLIS);
    }

    private void tick() {
        coordinator.tick();
        world.after(TICK_MILLIS * World.MILLI, this::tick);
    }

    @Override
    public Now now() {
        return groups.getFirst().now();
    }

    @Override
    public long runningNanos() {
        return world.nanos();
    }

    @Override
    public void call(GroupId group, GroupRequest request, int timeoutMillis) {
        DistantNode node = groups.get(group.number());
        node.call(request, timeoutMillis, reply -> {
            if (reply == null) {
                coordinator.onNoReply(request.id(), true);
            } else {
                coordinator.onReply(request.id(), reply, new Served(node.id, 0));
            }
        });
    }

    @Override
    public void announce(GroupMessage.InDoubt blocked) {
        throw new AssertionError("no coordinator fails");
    }

    @Override
    public boolean mayLog() {
        return true;
    }

    @Override
    public void log(Consumer<BytesWriter> record) {
        world.after(DistantNode.SYNC_MILLIS * World.MILLI, () -> {
            coordinator.decisions().appended();
            coordinator.decisions().onSynced();
        });
    }

    @Override
    public CommandEnvironment environmentOf(GroupId group) {
        return DistantNode.ENVIRONMENT;
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        Consumer<Reply> done = Objects.requireNonNull(waiting.remove(id));
        world.after(0, () -> done.accept(reply));
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        answer(id, Reply.error("no reply"), new Served(groups.getFirst().id, 0));
    }

    @Override
    public boolean isClientWaiting(long id) {
        return true;
    }
}
