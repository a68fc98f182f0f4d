package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// A [LinkProbe] that is sent only to echo another one, and needs no reply itself.
public record LinkReply(LinkProbe probe) implements Message {

    public void writeTo(BytesWriter out) {
        probe.writeTo(out);
    }

    /// Decodes a reply.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LinkReply readFrom(BytesReader in) {
        return new LinkReply(LinkProbe.readFrom(in));
    }
}
