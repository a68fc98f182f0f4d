package io.murmur.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.Supplier;

/// Decides by the first byte of an incoming link whether it is encrypted. Netty's own handler waits for five bytes, but
/// a link without traffic sends only four each second.
final class TlsDetector extends ByteToMessageDecoder {

    /// The first byte of a TLS handshake. An unencrypted frame would begin with it only if it had at least 352 MiB,
    /// and frames are smaller.
    private static final int HANDSHAKE_RECORD = 0x16;

    private final Supplier<ChannelHandler> tlsHandlerFactory;

    /// Creates a detector.
    ///
    /// @param tlsHandlerFactory creates the handler of an encrypted connection
    TlsDetector(Supplier<ChannelHandler> tlsHandlerFactory) {
        this.tlsHandlerFactory = tlsHandlerFactory;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        // Peek at the byte without consuming it. Netty passes the buffered bytes on when this handler is removed.
        if (in.getByte(in.readerIndex()) == HANDSHAKE_RECORD) {
            context.pipeline().replace(this, null, tlsHandlerFactory.get());
        } else {
            context.pipeline().remove(this);
        }
    }
}
