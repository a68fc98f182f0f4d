package io.murmur.server.redis.connection;

import io.murmur.resp.ByteSink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/// Adapts a pooled Netty buffer to [ByteSink], so that replies are encoded directly into it.
final class ByteBufSink implements ByteSink {

    private ByteBuf target = Unpooled.EMPTY_BUFFER;

    void setTarget(ByteBuf buffer) {
        target = buffer;
    }

    @Override
    public void put(int value) {
        target.writeByte(value);
    }

    @Override
    public void put(byte[] bytes, int offset, int length) {
        target.writeBytes(bytes, offset, length);
    }

    @Override
    public void put(ByteBuffer bytes) {
        target.writeBytes(bytes);
    }
}
