package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// Sent before each [Heartbeat]: the port on which the sender serves clients as a single Redis server. Earlier releases
/// neither send nor read it.
///
/// @param port at the host of its [ClientEndpoints]; 0 if it has none
public record PlainPortTold(int port) implements Message {

    public void writeTo(BytesWriter out) {
        out.u16(port);
    }

    /// Decodes it.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static PlainPortTold readFrom(BytesReader in) {
        return new PlainPortTold(in.u16());
    }
}
