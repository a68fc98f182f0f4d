package io.murmur.transport.link;

import io.murmur.transport.wire.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToByteEncoder;

/// Writes each frame with a length prefix. Stateless.
@Sharable
final class FrameWriter extends MessageToByteEncoder<Frame> {

    static final int LENGTH_BYTES = Integer.BYTES;

    FrameWriter() {
        super(Frame.class);
    }

    @Override
    protected ByteBuf allocateBuffer(ChannelHandlerContext context, Frame frame, boolean preferDirect) {
        return context.alloc().ioBuffer(LENGTH_BYTES + frame.length());
    }

    @Override
    protected void encode(ChannelHandlerContext context, Frame frame, ByteBuf out) {
        out.writeInt(frame.length()).writeBytes(frame.bytes());
    }
}
