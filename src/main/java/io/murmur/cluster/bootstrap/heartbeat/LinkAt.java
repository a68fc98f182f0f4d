package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.Message;

/// A [LinkOffered] that also has the IP address of the sender. A restarted pod has a new address, and DNS may return
/// the old one for half a minute.
///
/// @param address an IP address; not validated
/// @param port as in [LinkOffered]
public record LinkAt(String address, int port) implements Message {

    public void writeTo(BytesWriter out) {
        Texts.write(out, address);
        new LinkOffered(port).writeTo(out);
    }

    /// Decodes the message.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LinkAt readFrom(BytesReader in) {
        return new LinkAt(Texts.read(in), LinkOffered.readFrom(in).port());
    }
}
