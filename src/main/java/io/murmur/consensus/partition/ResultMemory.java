package io.murmur.consensus.partition;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.core.machine.NodeId;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The answers that callers may still ask for again. It is part of the state that the log replicates, and holds as many
/// answers as nodes have commands under way. Mutable.
public final class ResultMemory {

    /// An answer, and the log entry that has it.
    record Known(Reply reply, long index) {}

    private static final class OfCaller {
        private final long start;
        private final TreeMap<Long, Known> results = new TreeMap<>();
        private long floor;

        private OfCaller(long start) {
            this.start = start;
        }
    }

    /// The last process of each node.
    private final Map<NodeId, OfCaller> processes = new TreeMap<>();

    void add(Result result, long index) {
        Caller caller = result.caller();
        OfCaller process = processes.get(caller.node());
        if (process == null || process.start < caller.start()) {
            process = new OfCaller(caller.start());
            processes.put(caller.node(), process);
        }
        if (process.start == caller.start()) {
            process.floor = Math.max(process.floor, result.floor());
            while (!process.results.isEmpty() && process.results.firstKey() < process.floor) {
                process.results.pollFirstEntry();
            }
            process.results.put(result.number(), new Known(result.reply(), index));
        }
    }

    @Nullable
    Known find(Caller caller, long number) {
        OfCaller process = processes.get(caller.node());
        return process == null || process.start != caller.start() ? null : process.results.get(number);
    }

    /// Whether an answer may have been here and is no more. Then nobody waits for it.
    boolean mayHaveForgotten(Caller caller, long number) {
        OfCaller process = processes.get(caller.node());
        return process != null
                && (process.start > caller.start() || (process.start == caller.start() && number < process.floor));
    }

    void writeTo(BytesWriter out) {
        out.varint(processes.size());
        processes.forEach((node, process) -> {
            out.i64(node.bits()).varint(process.start).varint(process.floor).varint(process.results.size());
            process.results.forEach((number, known) -> {
                out.varint(number).varint(known.index());
                ReplyFormat.write(known.reply(), out);
            });
        });
    }

    static ResultMemory readFrom(BytesReader in) {
        ResultMemory memory = new ResultMemory();
        int count = in.count(in.remaining());
        for (int i = 0; i < count; i++) {
            NodeId node = new NodeId(in.i64());
            OfCaller process = new OfCaller(in.varint());
            process.floor = in.varint();
            int results = in.count(in.remaining());
            for (int j = 0; j < results; j++) {
                long number = in.varint();
                long index = in.varint();
                process.results.put(number, new Known(ReplyFormat.read(in), index));
            }
            memory.processes.put(node, process);
        }
        return memory;
    }

    ResultMemory copy() {
        ResultMemory copy = new ResultMemory();
        processes.forEach((node, process) -> {
            OfCaller same = new OfCaller(process.start);
            same.floor = process.floor;
            same.results.putAll(process.results);
            copy.processes.put(node, same);
        });
        return copy;
    }
}
