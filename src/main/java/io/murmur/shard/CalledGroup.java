package io.murmur.shard;

import io.murmur.consensus.group.CallerStep;
import io.murmur.consensus.group.GroupCaller;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.Served;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import java.util.List;

/// A group as the clients of this node use it, wherever its replicas are.
final class CalledGroup implements CallerStep, Ticking {

    /// The nodes of its replicas.
    List<NodeId> members;

    private final int number;
    private final Shard shard;
    private final GroupCaller caller;

    CalledGroup(int number, List<NodeId> members, Shard shard, GroupCaller caller) {
        this.members = members;
        this.number = number;
        this.shard = shard;
        this.caller = caller;
    }

    void call(GroupCaller.Call call, int timeoutMillis) {
        caller.submit(call, timeoutMillis, this);
    }

    void follow(List<NodeId> next) {
        members = next;
        caller.follow(next, this);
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
