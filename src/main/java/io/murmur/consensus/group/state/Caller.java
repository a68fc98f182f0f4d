package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;

/// Identifies a *caller*: one process of a node, which sends the commands of its clients to a group. A restart of the
/// node creates a new caller.
///
/// @param start the start number of the process. Each later process of the same node has a higher one
public record Caller(NodeId node, long start) {

    public void writeTo(BytesWriter out) {
        out.i64(node.bits()).varint(start);
    }

    public static Caller readFrom(BytesReader in) {
        return new Caller(new NodeId(in.i64()), in.varint());
    }
}
