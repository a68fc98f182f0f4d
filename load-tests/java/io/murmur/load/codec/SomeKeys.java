package io.murmur.load.codec;

import java.nio.ByteBuffer;

/// Makes a connection use only some of the keys, each about as often.
public final class SomeKeys implements Codec {

    private final Codec codec;
    private final long[] keys;

    /// @param keys their numbers; not copied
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
