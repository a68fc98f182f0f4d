package io.murmur.consensus.paxos;

import io.murmur.access.KnownCommands;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.Departure;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A real caller of a [PlayedGroup].
final class PlayedCaller implements CallerStep {

    /// A node without a replica.
    static final NodeId SELF = new NodeId(9);

    /// The departure of all messages, which the test marks. If it is null, messages leave at once.
    @Nullable
    Departure departure;

    private final Map<Long, Reply> replies = new TreeMap<>();

    private final Map<Long, Served> traces = new TreeMap<>();
    private final Map<Long, Long> answeredNanos = new TreeMap<>();

    private final PlayedGroup group;
    private final NodeId self;
    private final Map<NodeId, Long> heardNanos = new TreeMap<>();
    private final PaxosCaller caller;
    private long requests;
    private boolean hearsAll;

    PlayedCaller(PlayedGroup group) {
        this(group, SELF);
    }

    PlayedCaller(PlayedGroup group, NodeId self) {
        this.group = group;
        this.self = self;
        this.caller = new PaxosCaller(
                new Caller(self, 1),
                group.replicas.voters(),
                new CallerSettings(10, 1_000, group.safeguards),
                new PaxosNode(KnownCommands.TABLE, PlayedGroup.SETTINGS),
                new Suspects(node -> hearsAll ? group.now().nanos() : heardNanos.getOrDefault(node, 0L)),
                group.events::add);
        group.callers.put(self, this);
    }

    void receive(NodeId from, GroupMessage.ToCaller message) {
        heardNanos.put(from, now().nanos());
        caller.receive(from, message, this);
    }

    void updateVoters(List<NodeId> voters) {
        caller.updateVoters(voters, this);
    }

    /// Returns the reply to a command, or null if there is none yet.
    @Nullable
    Reply replyTo(long id) {
        return replies.get(id);
    }

    Served traceOf(long id) {
        return Objects.requireNonNull(traces.get(id));
    }

    long answeredNanos(long id) {
        return Objects.requireNonNull(answeredNanos.get(id));
    }

    /// Makes all nodes keep sending this caller frames of other groups.
    void hearAll() {
        hearsAll = true;
    }

    /// Sends a command, and returns its reply or the error that its timeout causes.
    Reply ask(int timeoutMillis, String... words) {
        return await(submit(timeoutMillis, words));
    }

    /// Sends a command on the only connection, and returns its id.
    long submit(int timeoutMillis, String... words) {
        long id = ++requests;
        GroupOperation operation = GroupOperation.of(false, List.of(), List.of(Request.of(words)));
        caller.submit(new GroupRequest(id, 1, 0, operation), timeoutMillis, this);
        group.settle();
        return id;
    }

    Reply await(long id) {
        while (!replies.containsKey(id)) {
            pass(PlayedGroup.TICK_MILLIS);
        }
        return replies.get(id);
    }

    void pass(int millis) {
        for (int passed = 0; passed < millis; passed += PlayedGroup.TICK_MILLIS) {
            group.callers.values().forEach(one -> one.caller.tick(one));
            group.pass(PlayedGroup.TICK_MILLIS);
        }
    }

    @Override
    public Now now() {
        return group.now();
    }

    @Override
    public Departure departure() {
        return departure == null ? CallerStep.super.departure() : departure;
    }

    @Override
    public boolean isReachable(NodeId node) {
        return group.isReachable(node);
    }

    @Override
    public void send(NodeId to, Message message) {
        group.send(self, to, message);
    }

    @Override
    public void sendSample(NodeId proposer, GroupMessage.AttemptId attemptId, Key key) {
        if (group.hasReplicaOn(self)) {
            group.node(self).replica().sendSample(proposer, attemptId, key);
        }
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return group.roundTripNanos(self, node);
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        replies.put(id, reply);
        traces.put(id, served);
        answeredNanos.put(id, now().nanos());
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        replies.put(id, new Reply.Failure(mayHaveRun ? "UNKNOWN" : "TRYAGAIN", "timeout"));
    }

    @Override
    public boolean isAwaited(long id) {
        return true;
    }

    @Override
    public void deliver(Notice notice) {}
}
