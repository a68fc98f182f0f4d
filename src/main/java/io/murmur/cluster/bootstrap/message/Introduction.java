package io.murmur.cluster.bootstrap.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.NodeId;

/// The identity of a node's process.
///
/// @param name the configured name (`murmur.node.name`)
/// @param node the id of the data directory
/// @param incarnation a random number that changes whenever the data directory has lost data
/// @param boot the *boot number*, which is chosen at random at each start of the process
public record Introduction(String name, NodeId node, long incarnation, long boot) {

    public void writeTo(BytesWriter out) {
        Texts.write(out, name);
        out.i64(node.bits()).i64(incarnation).i64(boot);
    }

    /// Decodes an identity.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static Introduction readFrom(BytesReader in) {
        return new Introduction(Texts.read(in), new NodeId(in.i64()), in.i64(), in.i64());
    }
}
