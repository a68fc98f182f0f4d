package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// Announces the port on which the sender acts only as a Redis Sentinel. A node that has such a port sends this before
/// each [Heartbeat], once all members support it.
///
/// @param port the port on the host of the sender's [ClientEndpoints]
public record SentinelPortAnnouncement(int port) implements Message {

    public void writeTo(BytesWriter out) {
        out.u16(port);
    }

    /// Decodes the message.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static SentinelPortAnnouncement readFrom(BytesReader in) {
        return new SentinelPortAnnouncement(in.u16());
    }
}
