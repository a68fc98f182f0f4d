package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.Message;

/// Announces the IP address and the port on which the sender accepts links, the TCP connections that carry frames
/// between nodes. Unlike [LinkOffered], it does not depend on DNS. A restarted pod has a new address, and DNS may
/// return the old one for half a minute.
///
/// @param address an IP address; not validated
/// @param port the port, from 1 to 65535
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
