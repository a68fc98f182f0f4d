package io.murmur.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import java.util.ArrayList;
import java.util.List;

/// Encodes the spans of an operation within a message: their number, then stage, node and nanoseconds of each.
final class PathField {

    private static final int BYTES_MIN = 1 + Long.BYTES + 1;

    private PathField() {}

    static void write(List<Span> path, BytesWriter out) {
        out.varint(path.size());
        for (Span span : path) {
            Codes.STAGE.write(span.stage(), out);
            out.i64(span.node().bits()).varint(span.nanos());
        }
    }

    static List<Span> read(BytesReader in) {
        int count = in.count(in.remaining() / BYTES_MIN);
        List<Span> path = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            path.add(new Span(Codes.STAGE.read(in), new NodeId(in.i64()), in.varint()));
        }
        return path;
    }
}
