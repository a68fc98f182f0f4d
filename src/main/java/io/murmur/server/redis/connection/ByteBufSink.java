package io.murmur.server.redis.connection;

import io.murmur.resp.ByteSink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/// Adapts a pooled Netty buffer to [ByteSink], so that replies are encoded directly into it.
final class ByteBufSink implements ByteSink {

    /// The length up to which a loop is faster than a copy into native memory. Headers and line ends are that short.
    private static final int SHORT_BYTES = 8;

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
        if (length > SHORT_BYTES) {
            target.writeBytes(bytes, offset, length);
            return;
        }
        int index = target.ensureWritable(length).writerIndex();
        for (int i = 0; i < length; i++) {
            target.setByte(index + i, bytes[offset + i]);
        }
        target.writerIndex(index + length);
    }

    @Override
    public void put(ByteBuffer bytes) {
        target.writeBytes(bytes);
    }
}
