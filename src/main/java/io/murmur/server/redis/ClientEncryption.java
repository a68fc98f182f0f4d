package io.murmur.server.redis;

import io.murmur.access.Audit;
import io.murmur.transport.tls.HandshakeFailure;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLException;

/// Adds TLS to new connections of Redis clients. The handlers behind it in the Netty pipeline work the same with and
/// without TLS.
final class ClientEncryption {

    private static final int TLS_HANDSHAKE_FIRST_BYTE = 0x16;

    private final ServerTls tls;
    private final Audit audit;

    ClientEncryption(ServerTls tls, Audit audit) {
        this.tls = tls;
        this.audit = audit;
    }

    /// Returns whether clients must use TLS.
    boolean isRequired() {
        return tls.mode() == TlsMode.REQUIRED;
    }

    /// Adds the TLS handlers to an empty pipeline.
    void addTo(ChannelPipeline pipeline) {
        pipeline.addLast(isRequired() ? newTlsHandler() : new TlsDetector());
        pipeline.addLast(new TlsEvents());
    }

    /// Creates the TLS handler. It computes handshakes on virtual threads, so that the event loop keeps serving the
    /// connected clients even if a thousand new clients connect at once.
    private SslHandler newTlsHandler() {
        return new SslHandler(tls.tlsEngine(), Thread::startVirtualThread);
    }

    /// Detects from the first byte of a connection whether the client uses TLS. No Redis command starts with the same
    /// byte as a TLS handshake.
    private final class TlsDetector extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            ChannelPipeline pipeline = context.pipeline();
            if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE_FIRST_BYTE) {
                pipeline.addAfter(context.name(), null, newTlsHandler());
            } else {
                pipeline.remove(TlsEvents.class);
            }
            context.fireChannelRead(message);
            // Only the first bytes of a connection need to be examined.
            pipeline.remove((ChannelHandler) this);
        }
    }

    /// Hides the events of the TLS handler from the connection, which knows nothing about TLS. It reports failed
    /// handshakes, and translates the client's TLS close notification into an ordinary input shutdown.
    private final class TlsEvents extends ChannelInboundHandlerAdapter {

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            switch (event) {
                // The connection need not know of a successful handshake, so the event is dropped.
                case SslHandshakeCompletionEvent completion when completion.isSuccess() -> {}
                case SslHandshakeCompletionEvent failed -> auditFailedHandshake(context, failed.cause());
                // The client will send nothing more, but may still read replies.
                case SslCloseCompletionEvent _ -> context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
                default -> context.fireUserEventTriggered(event);
            }
        }

        private void auditFailedHandshake(ChannelHandlerContext context, Throwable cause) {
            String reason = HandshakeFailure.describe(cause);
            if (reason != null && context.channel().remoteAddress() instanceof InetSocketAddress address) {
                audit.recordFailedHandshake(address, reason);
            }
        }

        /// Drops TLS errors, because the TLS handler before this one already closes the connection for them.
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!(cause instanceof DecoderException && cause.getCause() instanceof SSLException)) {
                context.fireExceptionCaught(cause);
            }
        }
    }
}
