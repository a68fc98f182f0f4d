package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Message;

/// Sent with each [Heartbeat]: the sender also accepts frames on a separate port, which is cheaper. A receiver that
/// does not know this message, or cannot reach the port, continues to use Pekko's remoting.
///
/// @param port 1 to 65535, at the sender's node-to-node host
public record LinkOffered(int port) implements Message {

    public void writeTo(BytesWriter out) {
        out.u16(port);
    }

    /// Decodes it.
    ///
    /// @throws MalformedBytes when the bytes are not valid
    public static LinkOffered readFrom(BytesReader in) {
        int port = in.u16();
        if (port == 0) {
            throw new MalformedBytes("a link is offered on port 0, where nobody listens");
        }
        return new LinkOffered(port);
    }
}
