package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// A node's gossip report about itself. Only that node creates its reports, and a version identifies exactly one
/// report.
///
/// @param origin the node that created the report, and that it is about
/// @param delays the node's round trip times to other nodes, sorted by node; at most [#DELAYS_MAX]
public record Report(NodeId origin, Version version, NodeCondition condition, List<Delay> delays) {

    /// The maximum number of round trip times in a report.
    public static final int DELAYS_MAX = 32;

    static final int BYTES_MIN = Long.BYTES + Version.BYTES_MIN + NodeCondition.BYTES_MIN + 1;

    public Report {
        delays = List.copyOf(delays);
    }

    /// Returns an upper bound for the encoded size.
    int bytesMax() {
        return Long.BYTES + Version.BYTES_MAX + NodeCondition.BYTES_MAX + 1 + delays.size() * Delay.BYTES_MAX;
    }

    void writeTo(BytesWriter out) {
        out.i64(origin.bits());
        version.writeTo(out);
        condition.writeTo(out);
        out.varint(delays.size());
        delays.forEach(delay -> delay.writeTo(out));
    }

    static Report readFrom(BytesReader in) {
        NodeId origin = new NodeId(in.i64());
        Version version = Version.readFrom(in);
        NodeCondition condition = NodeCondition.readFrom(in);
        int count = in.count(Math.min(DELAYS_MAX, in.remaining() / Delay.BYTES_MIN));
        List<Delay> delays = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Delay delay = Delay.readFrom(in);
            if (i > 0 && delay.to().compareTo(delays.getLast().to()) <= 0) {
                throw new MalformedBytes("the delays of a report are not in the order of their nodes");
            }
            delays.add(delay);
        }
        return new Report(origin, version, condition, delays);
    }
}
