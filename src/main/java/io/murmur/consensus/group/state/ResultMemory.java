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
    private final List<OpenCommands<LoggedReply>> processes = new ArrayList<>(3);

    private @Nullable OpenCommands<LoggedReply> processOf(NodeId node) {
        for (OpenCommands<LoggedReply> process : processes) {
            if (process.node.equals(node)) {
                return process;
            }
        }
        return null;
    }

    /// Adds a result of the entry at `index`. A result for a newer caller of a node drops the replies of the older
    /// caller, and a result for an older caller is ignored.
    public void add(Result result, long index) {
        Caller caller = result.caller();
        OpenCommands<LoggedReply> process = processOf(caller.node());
        if (process == null || process.start < caller.start()) {
            processes.remove(process);
            process = new OpenCommands<>(caller);
            processes.add(process);
            processes.sort(Comparator.comparing(one -> one.node));
        }
        if (process.start == caller.start()) {
            process.raiseFloor(result.floor());
            process.put(result.number(), new LoggedReply(result.reply(), index));
        }
    }

    /// Returns the logged reply to a command, or null if there is none.
    public @Nullable LoggedReply find(Caller caller, long number) {
        OpenCommands<LoggedReply> process = processOf(caller.node());
        return process == null || process.start != caller.start() ? null : process.get(number);
    }

    /// Returns whether the reply to a command may have been dropped, because the command is below its caller's
    /// floor or the caller has been replaced by a newer one.
    public boolean mayHaveForgotten(Caller caller, long number) {
        OpenCommands<LoggedReply> process = processOf(caller.node());
        return process != null
                && (process.start > caller.start() || (process.start == caller.start() && number < process.floor()));
    }

    /// Returns the highest start number with which a node has logged a command, or 0 if it has logged none.
    public long startOf(NodeId node) {
        OpenCommands<LoggedReply> process = processOf(node);
        return process == null ? 0 : process.start;
    }

    public void writeTo(BytesWriter out) {
        out.varint(processes.size());
        for (OpenCommands<LoggedReply> process : processes) {
            out.i64(process.node.bits())
                    .varint(process.start)
                    .varint(process.floor())
                    .varint(process.size());
            for (int i = 0; i < process.size(); i++) {
                out.varint(process.numberAt(i)).varint(process.valueAt(i).index());
                ReplyFormat.write(process.valueAt(i).reply(), out);
            }
        }
    }

    public static ResultMemory readFrom(BytesReader in) {
        ResultMemory memory = new ResultMemory();
        int count = in.count(in.remaining());
        for (int i = 0; i < count; i++) {
            OpenCommands<LoggedReply> process = new OpenCommands<>(Caller.readFrom(in));
            process.raiseFloor(in.varint());
            int results = in.count(in.remaining());
            for (int j = 0; j < results; j++) {
                long number = in.varint();
                long index = in.varint();
                process.put(number, new LoggedReply(ReplyFormat.read(in), index));
            }
            memory.processes.add(process);
        }
        return memory;
    }

    public ResultMemory copy() {
        ResultMemory copy = new ResultMemory();
        processes.forEach(process -> copy.processes.add(process.copy()));
        return copy;
    }
}
