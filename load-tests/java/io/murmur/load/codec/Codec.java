package io.murmur.load.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;

/// Encodes requests and decodes replies in one store's protocol, one request at a time. Not thread-safe.
///
/// Each connection has its own codec. If the store replies in request order, a connection can pipeline requests, and
/// then has one codec for each request in flight.
public interface Codec {

    /// Returns the channel for requests and replies on a new connection: either the socket itself or a TLS wrapper.
    default ByteChannel over(SocketChannel connection) throws IOException {
        return connection;
    }

    /// Writes the first bytes of a connection, before any request.
    void open(ByteBuffer out);

    /// Writes one request.
    void encode(Operation operation, long key, ByteBuffer out);

    /// Consumes the complete parts of the reply from `in`. Writes any acknowledgements that the protocol requires
    /// to `out`.
    ///
    /// @throws BrokenConnectionException if the server violated the protocol or closed the connection
    Reply decode(ByteBuffer in, ByteBuffer out);

    /// Returns the message of the server's last error. It is empty if there was no error, or if the protocol has no
    /// error messages.
    default String refusal() {
        return "";
    }
}
