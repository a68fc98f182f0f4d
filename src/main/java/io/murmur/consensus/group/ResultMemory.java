package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The answers that callers may still ask for again. It is part of the state that the log replicates, and holds as many
/// answers as nodes have commands under way. Mutable.
public final class ResultMemory {

    /// An answer, and the log entry that has it.
    record Known(Reply reply, long index) {}

    /// The last process of each node, in the order of the nodes.
    private final List<OpenCommands<Known>> processes = new ArrayList<>(3);

    private @Nullable OpenCommands<Known> processOf(NodeId node) {
        for (OpenCommands<Known> process : processes) {
            if (process.node.equals(node)) {
                return process;
            }
        }
        return null;
    }

    void add(Result result, long index) {
        Caller caller = result.caller();
        OpenCommands<Known> process = processOf(caller.node());
        if (process == null || process.start < caller.start()) {
            processes.remove(process);
            process = new OpenCommands<>(caller);
            processes.add(process);
            processes.sort(Comparator.comparing(one -> one.node));
        }
        if (process.start == caller.start()) {
            process.raiseFloor(result.floor());
            process.put(result.number(), new Known(result.reply(), index));
        }
    }

    @Nullable
    Known find(Caller caller, long number) {
        OpenCommands<Known> process = processOf(caller.node());
        return process == null || process.start != caller.start() ? null : process.get(number);
    }

    /// Whether an answer may have been here and is no more. Then nobody waits for it.
    boolean mayHaveForgotten(Caller caller, long number) {
        OpenCommands<Known> process = processOf(caller.node());
        return process != null
                && (process.start > caller.start() || (process.start == caller.start() && number < process.floor()));
    }

    /// The greatest start number under which a node has logged a command; 0 if it has logged none.
    long startOf(NodeId node) {
        OpenCommands<Known> process = processOf(node);
        return process == null ? 0 : process.start;
    }

    void writeTo(BytesWriter out) {
        out.varint(processes.size());
        for (OpenCommands<Known> process : processes) {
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

    static ResultMemory readFrom(BytesReader in) {
        ResultMemory memory = new ResultMemory();
        int count = in.count(in.remaining());
        for (int i = 0; i < count; i++) {
            OpenCommands<Known> process = new OpenCommands<>(Caller.readFrom(in));
            process.raiseFloor(in.varint());
            int results = in.count(in.remaining());
            for (int j = 0; j < results; j++) {
                long number = in.varint();
                long index = in.varint();
                process.put(number, new Known(ReplyFormat.read(in), index));
            }
            memory.processes.add(process);
        }
        return memory;
    }

    ResultMemory copy() {
        ResultMemory copy = new ResultMemory();
        processes.forEach(process -> copy.processes.add(process.copy()));
        return copy;
    }
}
