package io.murmur.consensus.group;

import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.ReadBasis;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A real caller on one node of a real group, whose first node leads. The key `k` has the value `old`.
final class RunCaller implements CallerStep {
    static final int TIMEOUT_MILLIS = 1_000;
    static final long MILLI_NANOS = 1_000_000;
    static final long SECOND_NANOS = 1_000_000_000;

    final List<TestGroup> all;
    final TestGroup leader;
    final TestGroup local;
    final GroupCaller caller;
    final List<Submit> submits = new ArrayList<>();
    final Map<Long, Reply> replies = new TreeMap<>();
    final List<Served> times = new ArrayList<>();
    final List<Long> abandoned = new ArrayList<>();
    int submitCount;
    private long lastId;

    /// @param place the index of the node in [#all]
    RunCaller(Safeguards safeguards, int place) {
        all = TestGroup.three(safeguards);
        leader = all.getFirst();
        local = all.get(place);
        leader.lead(all.get(1), all.get(2));
        leader.ask(new GroupOperation.Command(Request.of("SET", "k", "old")), all);
        List<NodeId> members = all.stream().map(replica -> replica.node).toList();
        caller = new GroupCaller(new Caller(local.node, 1), members, new CallerSettings(10, 5_000, safeguards));
    }

    void read(String... keys) {
        caller.submitReads(Stream.of(keys).map(key -> requestOf("GET", key)).toList(), TIMEOUT_MILLIS, this);
        leader.endBatch();
    }

    /// Sends a command for each key, each on a connection of its own.
    void readOnSeveralConnections(String command, String... keys) {
        caller.submitReads(
                Stream.of(keys)
                        .map(key -> new GroupRequest(
                                ++lastId, 100 + lastId, 0, new GroupOperation.Command(Request.of(command, key))))
                        .toList(),
                TIMEOUT_MILLIS,
                this);
        leader.endBatch();
    }

    void write() {
        caller.submit(requestOf("SET", "k", "new"), TIMEOUT_MILLIS, this);
    }

    private GroupRequest requestOf(String... command) {
        return new GroupRequest(++lastId, 1, 0, new GroupOperation.Command(Request.of(command)));
    }

    void passSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            leader.nanos += SECOND_NANOS;
            caller.tick(this);
        }
    }

    void passMillis(int millis) {
        leader.nanos += millis * MILLI_NANOS;
        caller.tick(this);
    }

    void deliverCommands() {
        submits.forEach(leader::submit);
        submits.clear();
    }

    void settle() {
        deliverCommands();
        TestGroup.settle(all.toArray(TestGroup[]::new));
        deliverReplies();
    }

    void deliverReplies() {
        leader.takeReplies(local.node).forEach(reply -> caller.receive(leader.node, reply, this));
    }

    /// Returns the replies in the order of their requests.
    List<Reply> replies() {
        return List.copyOf(replies.values());
    }

    @Override
    public boolean executeLocally(ReadRun run) {
        return local.executeRun(run);
    }

    @Override
    public boolean isUnchangedUpTo(long index, ReadBasis basis) {
        return local.local().isUnchangedUpTo(index, basis);
    }

    @Override
    public NodeId knownLeader() {
        return leader.node;
    }

    @Override
    public Now now() {
        return leader.now();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return true;
    }

    @Override
    public void send(NodeId to, Message message) {
        if (message instanceof Submit submit) {
            submits.add(submit);
            submitCount++;
        }
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        replies.put(id, reply);
        times.add(served);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        abandoned.add(id);
    }

    @Override
    public boolean isAwaited(long id) {
        return true;
    }

    @Override
    public void deliver(Notice notice) {}
}
