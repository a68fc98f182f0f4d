package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;

/// The version of the report about `origin` that the sender of a digest has.
public record ReportVersion(NodeId origin, Version version) {

    /// The maximum encoded size.
    public static final int BYTES_MAX = Long.BYTES + Version.BYTES_MAX;

    static final int BYTES_MIN = Long.BYTES + Version.BYTES_MIN;

    void writeTo(BytesWriter out) {
        out.i64(origin.bits());
        version.writeTo(out);
    }

    static ReportVersion readFrom(BytesReader in) {
        return new ReportVersion(new NodeId(in.i64()), Version.readFrom(in));
    }
}
