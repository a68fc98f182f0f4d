package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Message;

/// Announces that the sender also accepts frames on a separate port, which costs less CPU than Pekko remoting. It is
/// sent with each [Heartbeat]. A receiver that does not know this message, or cannot reach the port, keeps using
/// Pekko remoting.
///
/// @param port 1 to 65535, on the sender's node-to-node host
public record LinkOffered(int port) implements Message {

    public void writeTo(BytesWriter out) {
        out.u16(port);
    }

    /// Decodes the message.
    ///
    /// @throws MalformedBytes when the bytes are not valid
    public static LinkOffered readFrom(BytesReader in) {
        int port = in.u16();
        if (port == 0) {
            throw new MalformedBytes("a link is offered on the invalid port 0");
        }
        return new LinkOffered(port);
    }
}
