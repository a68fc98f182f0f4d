package io.murmur.shard.hosting;

import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.Departure;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.ReadBasis;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.caller.Requester;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.LocalReplica;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.context.ShardContext;
import io.murmur.shard.context.ShardView;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The sending side of one group on this node. It passes the commands of this node's clients to the group's
/// [Requester], which sends them to the leader or proposer and retries them. It also connects the requester to the
/// shard's clock and network.
///
/// Every node has an instance for every group, even if it has no replica of that group.
public final class CalledGroup implements CallerStep, Ticking {

    private final GroupId group;
    private final Requester caller;
    private final ShardView view;
    private final Batch batch;
    private final ShardClients clients;
    private final ShardContext context;

    /// Returns this node's replica of the group, or null if the node has none that takes part.
    private final Supplier<@Nullable HostedGroup> localReplica;

    private final BooleanSupplier isDamaged;

    private List<NodeId> voters;

    CalledGroup(
            GroupId group,
            List<NodeId> voters,
            Requester caller,
            ShardView view,
            Batch batch,
            ShardClients clients,
            ShardContext context,
            Supplier<@Nullable HostedGroup> localReplica,
            BooleanSupplier isDamaged) {
        this.group = group;
        this.voters = voters;
        this.caller = caller;
        this.view = view;
        this.batch = batch;
        this.clients = clients;
        this.context = context;
        this.localReplica = localReplica;
        this.isDamaged = isDamaged;
    }

    public List<NodeId> voters() {
        return voters;
    }

    public void call(GroupRequest call, int timeoutMillis) {
        caller.submit(call, timeoutMillis, this);
    }

    /// See [Requester#submitPipeline].
    public void callPipeline(List<GroupRequest> pipeline, int timeoutMillis) {
        caller.submitPipeline(pipeline, timeoutMillis, this);
    }

    /// See [Requester#submitReads].
    public void callReads(List<GroupRequest> reads, int timeoutMillis) {
        caller.submitReads(reads, timeoutMillis, this);
    }

    void updateVoters(List<NodeId> newVoters) {
        voters = newVoters;
        caller.updateVoters(newVoters, this);
    }

    void drop() {
        caller.onGroupDropped();
    }

    void receive(NodeId from, GroupMessage.ToCaller answer) {
        caller.receive(from, answer, this);
    }

    @Override
    public boolean needsTicks() {
        return caller.needsTicks();
    }

    @Override
    public void tick() {
        caller.tick(this);
    }

    @Override
    public Now now() {
        return view.now();
    }

    @Override
    public long replyArrivedNanos() {
        return batch.arrivedNanos();
    }

    @Override
    public Departure departure() {
        return batch.departure();
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return view.roundTripNanos(node);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return view.isReachable(node);
    }

    @Override
    public @Nullable Witness witness() {
        HostedGroup replica = localReplica.get();
        return replica == null ? null : replica.witness();
    }

    @Override
    public @Nullable NodeId knownLeader() {
        HostedGroup replica = localReplica.get();
        return replica == null ? null : replica.knownLeader();
    }

    @Override
    public boolean executeLocally(ReadRun run) {
        HostedGroup replica = localReplica.get();
        // A read of a corrupt row stops all replicas of this node, so leave the rows to the leader.
        boolean isExecuted = replica != null && !isDamaged.getAsBoolean() && replica.executeRun(run);
        if (isExecuted) {
            batch.recordShortTurn();
        }
        return isExecuted;
    }

    @Override
    public boolean mayCombineWrites() {
        HostedGroup replica = localReplica.get();
        return replica != null && replica.mayCombineWrites();
    }

    @Override
    public boolean isUnchangedUpTo(long index, ReadBasis basis) {
        HostedGroup replica = localReplica.get();
        LocalReplica local = replica == null ? null : replica.localReplica();
        return local != null && local.isUnchangedUpTo(index, basis);
    }

    @Override
    public void answerAll(List<GroupRequest> requests, List<Reply> replies, Served served) {
        clients.onReplies(requests, replies, served);
    }

    @Override
    public boolean isDelayed(NodeId node) {
        return view.isBusy(node);
    }

    @Override
    public void send(NodeId to, Message message) {
        batch.send(group, to, (GroupMessage) message);
    }

    @Override
    public void sendSample(NodeId proposer, GroupMessage.AttemptId attemptId, Key key) {
        HostedGroup replica = localReplica.get();
        if (replica != null) {
            replica.sendSample(proposer, attemptId, key);
        }
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        clients.onReply(id, reply, served);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        clients.onNoReply(id, mayHaveRun);
    }

    @Override
    public boolean isAwaited(long id) {
        return clients.isAwaited(id);
    }

    @Override
    public void deliver(Notice notice) {
        context.deliver(notice);
    }
}
