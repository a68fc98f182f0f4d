package io.murmur.transport.link;

import io.murmur.transport.wire.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The receiving end of a link. It passes frames on in order, and replies to heartbeats. Each connection has its own
/// instance.
final class FrameReader extends SimpleChannelInboundHandler<ByteBuf> {

    private static final Logger LOG = LoggerFactory.getLogger(FrameReader.class);

    private final Consumer<Frame> receiver;

    FrameReader(Consumer<Frame> receiver) {
        this.receiver = receiver;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf body) {
        // An empty frame is a heartbeat, which is echoed.
        if (!body.isReadable()) {
            var _ = context.writeAndFlush(LinkHeartbeat.PING);
            return;
        }
        byte[] bytes = new byte[body.readableBytes()];
        body.readBytes(bytes);
        receiver.accept(Frame.ofOwned(bytes));
    }

    /// Closes the connection after invalid data or a long silence. A healthy node reconnects.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.info(
                "Closing the link from {}: {}",
                context.channel().remoteAddress(),
                cause.getMessage() == null ? "no heartbeat arrived in time" : cause.getMessage());
        var _ = context.close();
    }
}
