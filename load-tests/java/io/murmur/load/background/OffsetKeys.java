package io.murmur.load.background;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.Operation;
import io.murmur.load.codec.Reply;
import java.nio.ByteBuffer;

/// A codec that adds an offset to each key number, so that a load uses a different range of keys.
///
/// @param first the key number that replaces key 0
record OffsetKeys(Codec codec, long first) implements Codec {

    @Override
    public void open(ByteBuffer out) {
        codec.open(out);
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        codec.encode(operation, first + key, out);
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
