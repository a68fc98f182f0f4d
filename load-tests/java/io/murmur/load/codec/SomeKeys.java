package io.murmur.load.codec;

import java.nio.ByteBuffer;

/// A codec that restricts a connection to a subset of the keys, and uses each of them about equally often.
public final class SomeKeys implements Codec {

    private final Codec codec;
    private final long[] keys;

    /// @param keys the key numbers to use. The array is not copied
    public SomeKeys(Codec codec, long[] keys) {
        this.codec = codec;
        this.keys = keys;
    }

    @Override
    public void open(ByteBuffer out) {
        codec.open(out);
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        codec.encode(operation, keys[(int) (key % keys.length)], out);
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
