package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;

/// A process that sends commands for its clients.
///
/// @param start greater for each later process of the same node
public record Caller(NodeId node, long start) {

    void writeTo(BytesWriter out) {
        out.i64(node.bits()).varint(start);
    }

    static Caller readFrom(BytesReader in) {
        return new Caller(new NodeId(in.i64()), in.varint());
    }
}
