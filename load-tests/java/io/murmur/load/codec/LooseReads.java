package io.murmur.load.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;

/// A codec that turns each GET into a read that a single server may serve without asking the others.
///
/// @param codec the connection's codec, which must support [Operation#GET_FROM_ONE]
public record LooseReads(Codec codec) implements Codec {

    @Override
    public ByteChannel over(SocketChannel connection) throws IOException {
        return codec.over(connection);
    }

    @Override
    public void open(ByteBuffer out) {
        codec.open(out);
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        codec.encode(operation == Operation.GET ? Operation.GET_FROM_ONE : operation, key, out);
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
