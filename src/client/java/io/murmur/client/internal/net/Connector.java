package io.murmur.client.internal.net;

import io.murmur.client.internal.routing.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Opens sockets. It resolves a node's host name for every connection, because a restarted node may have a new IP
/// address.
final class Connector {

    private final EventLoop loop;
    private final ConnectionSettings settings;

    /// The threads for DNS lookups, which block and so must not run on the event loop.
    private final ExecutorService dnsExecutor =
            Executors.newCachedThreadPool(new DefaultThreadFactory("murmur-client-lookup", true));

    Connector(EventLoop loop, ConnectionSettings settings) {
        this.loop = loop;
        this.settings = settings;
    }

    /// Starts to open a socket for the connection, without waiting. Closes the connection if that fails.
    void open(Connection connection) {
        Address address = connection.link().address();
        CompletableFuture<?> unused = CompletableFuture.supplyAsync(() -> resolve(address.host()), dnsExecutor)
                .thenAcceptAsync(ipAddress -> connect(connection, ipAddress), loop);
    }

    /// Returns one of the host's IP addresses at random, or null if the name cannot be resolved.
    private static @Nullable InetAddress resolve(String host) {
        try {
            InetAddress[] addresses = InetAddress.getAllByName(host);
            return addresses[ThreadLocalRandom.current().nextInt(addresses.length)];
        } catch (UnknownHostException unknown) {
            return null;
        }
    }

    private void connect(Connection connection, @Nullable InetAddress ipAddress) {
        if (ipAddress == null) {
            connection.close("the name cannot be resolved");
            return;
        }
        Address address = connection.link().address();
        new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, settings.connectTimeoutMillis())
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (settings.tls() != null) {
                            channel.pipeline()
                                    .addLast(new SslHandler(settings.tls().apply(address)));
                        }
                        connection.attach(channel);
                    }
                })
                .connect(new InetSocketAddress(ipAddress, address.port()))
                .addListener(result -> {
                    if (!result.isSuccess()) {
                        connection.close(Connection.reasonOf(result.cause()));
                    }
                });
    }

    void close() {
        dnsExecutor.shutdownNow();
    }
}
