package io.murmur.load.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;

/// A codec that sends the requests of another codec over TLS.
///
/// @param context a context that trusts the servers' certificates
public record Encrypted(Codec codec, SSLContext context) implements Codec {

    @Override
    public ByteChannel over(SocketChannel connection) throws IOException {
        return new TlsChannel(connection, context);
    }

    @Override
    public void open(ByteBuffer out) {
        codec.open(out);
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        codec.encode(operation, key, out);
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        return codec.decode(in, out);
    }

    @Override
    public String refusal() {
        return codec.refusal();
    }
}
