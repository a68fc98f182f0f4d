package io.murmur.cluster.gossip.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;

/// The round trip time to another node.
///
/// @param micros the smoothed time, which includes the time in the queues of both nodes
public record Delay(NodeId to, long micros) {

    static final int BYTES_MAX = 17;
    static final int BYTES_MIN = 9;

    void writeTo(BytesWriter out) {
        out.i64(to.bits()).varint(micros);
    }

    static Delay readFrom(BytesReader in) {
        return new Delay(new NodeId(in.i64()), NodeCondition.readNonNegative(in));
    }
}
