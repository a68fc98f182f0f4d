package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The logged replies that callers may still request by retrying a command. With them, a retried command takes effect
/// only once. Raft's literature calls this the table of client sessions. Not thread-safe.
///
/// The table is part of the replicated state: each replica builds it from the [Result]s in the log, and checkpoints
/// and snapshots include it. It holds about as many replies as the nodes have commands in flight, because each result
/// also carries a *floor*, the command number below which its caller needs no replies.
///
/// A [Caller] is one process of a node. Only the latest caller of each node, the one with the highest start number,
/// has a session.
public final class ResultMemory {

    /// A reply, and the index of the log entry that contains it.
    public record LoggedReply(Reply reply, long index) {}

    /// The replies for the latest caller of each node, sorted by node.
    private final List<OpenCommands<LoggedReply>> sessions = new ArrayList<>(3);

    private @Nullable OpenCommands<LoggedReply> sessionOf(NodeId node) {
        // An index instead of an iterator, which the JVM would allocate several times for each command.
        for (int i = 0; i < sessions.size(); i++) {
            if (sessions.get(i).node.equals(node)) {
                return sessions.get(i);
            }
        }
        return null;
    }

    /// Adds a result of the entry at `index`. A result for a newer caller of a node drops the replies of the older
    /// caller, and a result for an older caller is ignored.
    public void add(Result result, long index) {
        Caller caller = result.caller();
        OpenCommands<LoggedReply> session = sessionOf(caller.node());
        if (session == null || session.start < caller.start()) {
            sessions.remove(session);
            session = new OpenCommands<>(caller);
            sessions.add(session);
            sessions.sort(Comparator.comparing(other -> other.node));
        }
        if (session.start == caller.start()) {
            session.raiseFloor(result.floor());
            session.put(result.number(), new LoggedReply(result.reply(), index));
        }
    }

    /// Returns the logged reply to a command, or null if there is none.
    public @Nullable LoggedReply find(Caller caller, long number) {
        OpenCommands<LoggedReply> session = sessionOf(caller.node());
        return session == null || session.start != caller.start() ? null : session.get(number);
    }

    /// Returns whether the reply to a command may have been dropped, because the command is below its caller's
    /// floor or the caller has been replaced by a newer one.
    public boolean mayHaveForgotten(Caller caller, long number) {
        OpenCommands<LoggedReply> session = sessionOf(caller.node());
        return session != null
                && (session.start > caller.start() || (session.start == caller.start() && number < session.floor()));
    }

    /// Returns the highest start number with which a node has logged a command, or 0 if it has logged none.
    public long latestStartNumberOf(NodeId node) {
        OpenCommands<LoggedReply> session = sessionOf(node);
        return session == null ? 0 : session.start;
    }

    public void writeTo(BytesWriter out) {
        out.varint(sessions.size());
        for (OpenCommands<LoggedReply> session : sessions) {
            out.i64(session.node.bits())
                    .varint(session.start)
                    .varint(session.floor())
                    .varint(session.size());
            for (int i = 0; i < session.size(); i++) {
                out.varint(session.numberAt(i)).varint(session.valueAt(i).index());
                ReplyFormat.write(session.valueAt(i).reply(), out);
            }
        }
    }

    public static ResultMemory readFrom(BytesReader in) {
        ResultMemory memory = new ResultMemory();
        int count = in.count(in.remaining());
        for (int i = 0; i < count; i++) {
            OpenCommands<LoggedReply> session = new OpenCommands<>(Caller.readFrom(in));
            session.raiseFloor(in.varint());
            int replyCount = in.count(in.remaining());
            for (int j = 0; j < replyCount; j++) {
                long number = in.varint();
                long index = in.varint();
                session.put(number, new LoggedReply(ReplyFormat.read(in), index));
            }
            memory.sessions.add(session);
        }
        return memory;
    }

    public ResultMemory copy() {
        ResultMemory copy = new ResultMemory();
        sessions.forEach(session -> copy.sessions.add(session.copy()));
        return copy;
    }
}
