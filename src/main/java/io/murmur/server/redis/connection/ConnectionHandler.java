package io.murmur.server.redis.connection;

import io.murmur.messaging.pubsub.Subscriber;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionLink;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Netty handler of one client connection. It creates the [Connection], and passes it the received bytes and the
/// events of the channel. It also disconnects a client that stops reading its replies.
public final class ConnectionHandler extends ChannelInboundHandlerAdapter implements SessionLink {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

    /// The interval at which a client that does not read its replies is checked.
    private static final long STALL_CHECK_MILLIS = 100;

    /// The size of a subscriber's socket send buffer. By default, the kernel would buffer up to 4 MiB for each
    /// subscriber that does not read. Messages are cheaper in the mailboxes, where all subscribers share one copy.
    private static final int SUBSCRIBER_SEND_BYTES = 128 << 10;

    private final ConnectionDependencies dependencies;
    private final CommandRegistry registry;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Connection connection;
    /// Whether a check for a stalled client is scheduled.
    private boolean isCheckingStall;
    /// Whether another thread has asked to close this connection, as `CLIENT KILL` does. That thread's client may get
    /// its reply before the channel is closed, so input is ignored from then on.
    private volatile boolean isKilled;

    /// @param registry the commands of the port that accepted the connection
    public ConnectionHandler(ConnectionDependencies dependencies, CommandRegistry registry) {
        this.dependencies = dependencies;
        this.registry = registry;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        Session session = dependencies
                .sessions()
                .open(
                        formatAddress(ctx.channel().remoteAddress()),
                        formatAddress(ctx.channel().localAddress()),
                        dependencies.wallClock().millis(),
                        this);
        dependencies.statistics().acceptedConnections().increment();
        connection = new Connection(dependencies, registry, session, ctx);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf chunk = (ByteBuf) message;
        dependencies.statistics().bytesIn().add(chunk.readableBytes());
        Connection current = connection;
        if (current == null || isKilled) {
            chunk.release();
            return;
        }
        current.input().add(chunk);
        current.advance();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        Connection current = connection;
        if (current == null) {
            return;
        }
        if (ctx.channel().isWritable()) {
            current.writer().resetUnsentLimit();
            current.advance();
        } else if (!isCheckingStall) {
            // The outbound buffer is full, so the client may have stopped reading.
            isCheckingStall = true;
            scheduleStallCheck(ctx, current, current.writer().sentBytes(), 0);
        }
    }

    /// Schedules a check of whether the client has read any more of its replies.
    ///
    /// @param sentBytes the number of bytes sent so far
    /// @param idleMillis how long the client has already read nothing
    private void scheduleStallCheck(ChannelHandlerContext ctx, Connection current, long sentBytes, long idleMillis) {
        long delayMillis = Math.min(STALL_CHECK_MILLIS, dependencies.limits().stallMillis() - idleMillis);
        Runnable checkStall = () -> checkStall(ctx, current, sentBytes, idleMillis + delayMillis);
        var _ = new ConnectionLoop(ctx.channel()).schedule(checkStall, delayMillis);
    }

    /// Closes the connection if the client has read nothing for the stall timeout. Before that, it allows more unread
    /// replies, because the client may still be sending a long pipeline.
    private void checkStall(ChannelHandlerContext ctx, Connection current, long sentBytes, long idleMillis) {
        ReplyWriter writer = current.writer();
        isCheckingStall = ctx.channel().isActive() && !writer.isClientKeepingUp();
        if (!isCheckingStall) {
            return;
        }
        ConnectionLimits limits = dependencies.limits();
        if (writer.sentBytes() > sentBytes) {
            // The client has read something, so its idle time starts again at 0.
            scheduleStallCheck(ctx, current, writer.sentBytes(), 0);
        } else if (idleMillis >= limits.stallMillis()) {
            current.disconnect("the client stopped reading its replies");
        } else {
            if (writer.raiseUnsentLimit(limits.memoryBytesHard(), dependencies.budget())) {
                current.advance();
            }
            scheduleStallCheck(ctx, current, sentBytes, idleMillis);
        }
    }

    /// Handles the shutdown of one direction of the connection. The other direction can still be used.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        Connection current = connection;
        if (current != null && event instanceof ChannelInputShutdownEvent) {
            current.onInputClosed();
        } else if (current != null && event instanceof ChannelOutputShutdownEvent) {
            // Replies are dropped from here on, so commands that waited for the client to read can finish.
            current.advance();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        Connection current = connection;
        if (current != null) {
            current.onChannelClosed();
        }
    }

    /// Logs an exception. An I/O error only means that the client has disconnected, which [#userEventTriggered]
    /// handles. Any other exception is a bug, and closes the connection.
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("Lost the connection of {}", ctx.channel().remoteAddress(), cause);
        } else {
            LOG.error("Closed the connection of {}", ctx.channel().remoteAddress(), cause);
            closeAtOnce(ctx);
        }
    }

    @Override
    public void close() {
        isKilled = true;
        ChannelHandlerContext current = context;
        if (current != null) {
            new ConnectionLoop(current.channel()).run(() -> closeAtOnce(current));
        }
    }

    private void closeAtOnce(ChannelHandlerContext ctx) {
        var _ = ctx.close();
        // Otherwise the commands of a client that has disconnected would go on.
        Connection current = connection;
        if (current != null) {
            new ConnectionLoop(ctx.channel()).execute(current::end);
        }
    }

    @Override
    public void drain() {
        ChannelHandlerContext current = context;
        Connection currentConnection = connection;
        if (current != null && currentConnection != null) {
            new ConnectionLoop(current.channel()).execute(currentConnection::drain);
        }
    }

    @Override
    public CompletionStage<Boolean> drainForMove(long pause) {
        Connection current = connection;
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        if (current == null) {
            // The connection has read no command yet, so its first one will meet the pause.
            drained.complete(true);
        } else {
            current.runOnEventLoop(() -> current.move().drain(pause, drained));
        }
        return drained;
    }

    @Override
    public void wake() {
        ChannelHandlerContext current = context;
        Connection currentConnection = connection;
        try {
            if (current != null && currentConnection != null) {
                new ConnectionLoop(current.channel()).execute(currentConnection::advance);
            }
        } catch (RejectedExecutionException _) {
            // The server has stopped and has already closed the connection.
        }
    }

    @Override
    public CompletionStage<?> moveToSubscribers() {
        Channel channel = Objects.requireNonNull(context).channel();
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_SNDBUF, SUBSCRIBER_SEND_BYTES);
        }
        return Objects.requireNonNull(connection)
                .moveTo(dependencies.subscriberLoops().next());
    }

    @Override
    public Subscriber.Outlet outlet() {
        return Objects.requireNonNull(connection);
    }

    private static String formatAddress(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inetAddress
                ? inetAddress.getAddress().getHostAddress() + ":" + inetAddress.getPort()
                : "?:0";
    }
}
