package io.murmur.shard;

import io.murmur.consensus.partition.CallerStep;
import io.murmur.consensus.partition.PartitionCaller;
import io.murmur.consensus.partition.PartitionMessage;
import io.murmur.consensus.partition.Served;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import java.util.List;

/// A partition as the clients of this node use it, wherever its replicas are.
final class CalledPartition implements CallerStep, Ticking {

    /// The nodes of its replicas.
    List<NodeId> members;

    private final int number;
    private final Shard shard;
    private final PartitionCaller caller;

    CalledPartition(int number, List<NodeId> members, Shard shard, PartitionCaller caller) {
        this.members = members;
        this.number = number;
        this.shard = shard;
        this.caller = caller;
    }

    void call(PartitionCaller.Call call, int timeoutMillis) {
        caller.submit(call, timeoutMillis, this);
    }

    void follow(List<NodeId> next) {
        members = next;
        caller.follow(next, this);
    }

    void receive(NodeId from, PartitionMessage.ToCaller answer) {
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
        return shard.now();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return shard.isReachable(node);
    }

    @Override
    public boolean isDelayed(NodeId node) {
        return shard.busy.delays(node);
    }

    @Override
    public void send(NodeId to, Message message) {
        shard.send(number, to, message);
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        shard.clients().answered(id, reply, served);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        shard.clients().gaveUp(id, mayHaveRun);
    }

    @Override
    public boolean isAwaited(long id) {
        return shard.clients().isAwaited(id);
    }

    @Override
    public void deliver(Notice notice) {
        shard.context().deliver(notice);
    }
}
