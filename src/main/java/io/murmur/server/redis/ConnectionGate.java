package io.murmur.server.redis;

import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.connection.ConnectionDependencies;
import io.murmur.server.redis.connection.ConnectionHandler;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.EventExecutor;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Sets up newly accepted connections, and rejects them once the connection limit is reached. The limit applies to
/// all ports together.
final class ConnectionGate {

    private static final byte[] TOO_MANY_CLIENTS =
            "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);

    private final int connectionsMax;
    private final ConnectionDependencies dependencies;
    private final @Nullable ClientEncryption encryption;
    private final AtomicInteger openConnections = new AtomicInteger();
    private final ChannelGroup channels;

    /// @param encryption null if the server does not use TLS
    ConnectionGate(
            int connectionsMax,
            ConnectionDependencies dependencies,
            @Nullable ClientEncryption encryption,
            EventExecutor executor) {
        this.connectionsMax = connectionsMax;
        this.dependencies = dependencies;
        this.encryption = encryption;
        // With `true`, the group also closes channels that are added after it was closed.
        this.channels = new DefaultChannelGroup(executor, true);
    }

    /// Returns the Netty handler that sets up the new connections of one port.
    ///
    /// @param registry the commands of that port
    ChannelHandler initializer(CommandRegistry registry) {
        return new Initializer(registry);
    }

    @Sharable
    private final class Initializer extends ChannelInitializer<Channel> {

        private final CommandRegistry registry;

        Initializer(CommandRegistry registry) {
            this.registry = registry;
        }

        @Override
        protected void initChannel(Channel channel) {
            channels.add(channel);
            // Rejected connections are counted too, so every close decrements the counter.
            var _ = channel.closeFuture().addListener(_ -> openConnections.decrementAndGet());
            if (openConnections.incrementAndGet() > connectionsMax) {
                dependencies.statistics().rejectedConnections().increment();
                channel.config().setAutoRead(false);
                // A TLS client could not read an unencrypted error, so it is only disconnected.
                boolean acceptsPlainText = encryption == null || !encryption.isRequired();
                var _ = channel.writeAndFlush(
                                acceptsPlainText ? Unpooled.wrappedBuffer(TOO_MANY_CLIENTS) : Unpooled.EMPTY_BUFFER)
                        .addListener(ChannelFutureListener.CLOSE);
            } else {
                if (encryption != null) {
                    encryption.addTo(channel.pipeline());
                }
                channel.pipeline().addLast(new ConnectionHandler(dependencies, registry));
            }
        }
    }

    /// Waits until all connections are closed, but no longer than `timeoutMillis`.
    void awaitAllClosed(long timeoutMillis) {
        channels.newCloseFuture().awaitUninterruptibly(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    void closeAll(long timeoutMillis) {
        channels.close().awaitUninterruptibly(timeoutMillis, TimeUnit.MILLISECONDS);
    }
}
