package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupMessage;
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
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A caller whose messages a test delays, loses or delivers one by one.
final class PlayedCalls implements CallerStep {

    static final Reply UNKNOWN = Reply.error("unknown");
    static final Reply NOT_RUN = Reply.error("not run");
    static final int TIMEOUT_MILLIS = 5_000;
    static final int BUSY_MILLIS_MAX = 30_000;

    /// The commands and other requests that were sent and have not arrived.
    final ArrayDeque<Message> sent = new ArrayDeque<>();

    boolean isLeaderBusy;
    private final NodeId node;
    private final GroupCaller caller;
    private final Map<Long, Reply> told = new TreeMap<>();
    private long millis;
    private long lastId;

    PlayedCalls(Caller self, Safeguards safeguards) {
        List<NodeId> members = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        this.node = self.node();
        this.caller = new GroupCaller(self, members, new CallerSettings(10, 1_000, BUSY_MILLIS_MAX, safeguards));
    }

    /// Submits a command and returns its id for [#told].
    long ask(long connection, String... command) {
        var call = new GroupRequest(
                ++lastId, connection, 0, GroupOperation.of(false, List.of(), List.of(Request.of(command))));
        caller.submit(call, TIMEOUT_MILLIS, this);
        return lastId;
    }

    /// Returns the reply to a command, or null if its client is still waiting.
    @Nullable
    Reply told(long id) {
        return told.get(id);
    }

    void pass(long more) {
        for (long end = millis + more; millis < end; ) {
            millis += 10;
            caller.tick(this);
        }
    }

    /// Takes the oldest command off the network.
    Submit take() {
        sent.removeIf(message -> !(message instanceof Submit));
        return (Submit) sent.remove();
    }

    /// Delivers the messages that a replica has sent to this node.
    void hear(TestGroup replica) {
        for (GroupMessage.ToCaller message : replica.takeReplies(node)) {
            BytesWriter out = new BytesWriter(64);
            GroupFormat.write(message, out);
            var read = (GroupMessage.ToCaller) GroupFormat.read(new BytesReader(out.toByteArray()));
            caller.receive(replica.node, read, this);
        }
    }

    @Override
    public Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    @Override
    public boolean isReachable(NodeId other) {
        return true;
    }

    @Override
    public boolean isDelayed(NodeId other) {
        return isLeaderBusy;
    }

    @Override
    public void send(NodeId to, Message message) {
        sent.add(message);
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        told.put(id, reply);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        told.put(id, mayHaveRun ? UNKNOWN : NOT_RUN);
    }

    @Override
    public boolean isAwaited(long id) {
        return true;
    }

    @Override
    public void deliver(Notice notice) {}
}
