package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import java.util.ArrayList;
import java.util.List;

/// Encodes the spans of an operation within a message. A span is the time that the operation spent in one stage on
/// one node. The number of spans comes first, and then the stage, node and nanoseconds of each.
final class PathField {

    private static final int SPAN_BYTES_MIN = 1 + Long.BYTES + 1;

    private PathField() {}

    static void write(List<Span> path, BytesWriter out) {
        out.varint(path.size());
        for (Span span : path) {
            Codes.STAGE.write(span.stage(), out);
            out.i64(span.node().bits()).varint(span.nanos());
        }
    }

    static List<Span> read(BytesReader in) {
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining() / SPAN_BYTES_MIN);
        List<Span> path = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            path.add(new Span(Codes.STAGE.read(in), new NodeId(in.i64()), in.varint()));
        }
        return path;
    }
}
