package io.murmur.shard.hosting;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.commit.Coordinator;
import io.murmur.consensus.commit.CoordinatorHost;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.context.ShardSettings;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Runs this node's [Coordinator] of transactions across groups on the shard. Used only on the shard's thread.
///
/// The coordinator's requests take the same path as the requests of clients. All replies therefore pass through this
/// class, which passes each one either to the coordinator or to the clients. Replies for the coordinator are queued
/// first, so that neither the coordinator nor a caller is called reentrantly.
public final class HostedCoordinator implements CoordinatorHost, ShardClients, Ticking {

    /// The pseudo group id under which this node's commit decisions are stored in the log and in checkpoints. No real
    /// group has this number.
    static final GroupId DECISIONS = new GroupId(Integer.MAX_VALUE);

    /// The kind of the log records of commit decisions. See [GroupProtocol#kind].
    static final int KIND = 255;

    private final GroupHost.Shared shared;
    private final GroupTable groups;
    private final Coordinator coordinator;
    private final ArrayDeque<Runnable> replies = new ArrayDeque<>();

    HostedCoordinator(
            ShardDependencies dependencies,
            GroupHost.Shared shared,
            GroupTable groups,
            Caller caller,
            CommitCounts counts) {
        this.shared = shared;
        this.groups = groups;
        ShardSettings settings = shared.files().settings();
        var limits = new GroupSettings(
                settings.changeBytesMax(),
                settings.runMillisMax(),
                CommandEnvironment.STANDALONE,
                settings.safeguards());
        this.coordinator = new Coordinator(
                caller,
                shared.files().decisions(),
                this,
                shared.engine(),
                limits,
                new SplittableRandom(
                        caller.start() ^ caller.node().bits() ^ ~shared.thread().nanos()),
                counts);
    }

    /// Returns the coordinator, and makes sure that it gets ticks for as long as it needs them.
    public Coordinator touch() {
        groups.keepTicking(this);
        return coordinator;
    }

    /// Passes the queued replies to the coordinator.
    ///
    /// @return whether any replies were queued
    public boolean deliverReplies() {
        boolean hadReplies = !replies.isEmpty();
        for (Runnable reply = replies.poll(); reply != null; reply = replies.poll()) {
            groups.keepTicking(this);
            reply.run();
        }
        return hadReplies;
    }

    @Override
    public boolean needsTicks() {
        return coordinator.needsTicks() || !replies.isEmpty();
    }

    @Override
    public void tick() {
        coordinator.tick();
    }

    // Replies to the coordinator's own requests, passed on by the ReplyRouter.

    @Override
    public void onReply(long id, Reply reply, Served served) {
        replies.add(() -> coordinator.onReply(id, reply, served));
    }

    @Override
    public void onNoReply(long id, boolean mayHaveRun) {
        replies.add(() -> coordinator.onNoReply(id, mayHaveRun));
    }

    @Override
    public boolean isAwaited(long id) {
        return coordinator.isAwaited(id);
    }

    // Calls from the coordinator.

    @Override
    public void answer(long id, Reply reply, Served served) {
        groups.localReads.onReply(id, reply, served);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        groups.localReads.onNoReply(id, mayHaveRun);
    }

    @Override
    public boolean isClientWaiting(long id) {
        return groups.localReads.isAwaited(id);
    }

    @Override
    public void call(GroupId group, GroupRequest request, int timeoutMillis) {
        groups.call(group, request, timeoutMillis);
    }

    @Override
    public void announce(GroupMessage.InDoubt blocked) {
        shared.context()
                .nodes()
                .forEach(node -> shared.batch().send(blocked.header().home(), node, blocked));
    }

    @Override
    public boolean mayLog() {
        return shared.files().isInUse() && shared.peers().takesPart();
    }

    @Override
    public void log(Consumer<BytesWriter> record) {
        shared.batch().write(DECISIONS, KIND, record);
    }

    @Override
    public CommandEnvironment environmentOf(GroupId group) {
        return shared.context().environmentOf(group);
    }

    @Override
    public Now now() {
        return shared.thread().now();
    }

    @Override
    public long runningNanos() {
        return shared.thread().nanos();
    }
}
