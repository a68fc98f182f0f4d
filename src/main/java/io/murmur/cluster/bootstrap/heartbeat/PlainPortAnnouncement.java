package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// Announces the port on which the sender serves clients like a single Redis server. It is sent before each
/// [Heartbeat]. Earlier releases neither send nor read it.
///
/// @param port the port on the host of the sender's [ClientEndpoints]; 0 if the sender has no plain port
/// @param isServing whether clients should be directed to the sender: it is ready, not stopping, and not cut off
/// @param hasSentinelClients whether a client has asked any node for the Sentinel master, as far as the sender knows
public record PlainPortAnnouncement(int port, boolean isServing, boolean hasSentinelClients) implements Message {

    private static final int FLAG_SERVING = 1;
    private static final int FLAG_SENTINEL_CLIENTS = 2;

    public void writeTo(BytesWriter out) {
        out.u16(port).u8((isServing ? FLAG_SERVING : 0) | (hasSentinelClients ? FLAG_SENTINEL_CLIENTS : 0));
    }

    /// Decodes the message. Unknown flags are ignored.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static PlainPortAnnouncement readFrom(BytesReader in) {
        int port = in.u16();
        int flags = in.u8();
        return new PlainPortAnnouncement(port, (flags & FLAG_SERVING) != 0, (flags & FLAG_SENTINEL_CLIENTS) != 0);
    }
}
