package io.murmur.load.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;

/// Encodes requests and decodes answers of one store's protocol, one request at a time. Not thread-safe. Each
/// connection has its own. If the store answers in the order of the requests, each request under way has one.
public interface Codec {

    /// The way that requests and answers take over a connection just made: as they are, or encrypted.
    default ByteChannel over(SocketChannel connection) throws IOException {
        return connection;
    }

    /// Writes the first bytes of a connection, before any request.
    void open(ByteBuffer out);

    /// Writes one request.
    void encode(Operation operation, long key, ByteBuffer out);

    /// Consumes complete parts of the answer from `in`. It may write replies that the protocol requires to
    /// `out`.
    ///
    /// @throws BrokenDialogueException if the server broke the protocol or closed the connection
    Reply decode(ByteBuffer in, ByteBuffer out);

    /// The message of the last error that the server returned; empty if there was none, or the protocol has no
    /// messages.
    default String refusal() {
        return "";
    }
}
