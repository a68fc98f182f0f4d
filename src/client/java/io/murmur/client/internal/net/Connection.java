package io.murmur.client.internal.net;

import io.murmur.client.internal.routing.Attempt;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Link;
import io.murmur.client.reply.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// One connection to a node. Used only on the event loop, except for [#isTrustedAt].
///
/// Its state transitions are:
///
/// - Opening -> Open: the handshake has succeeded. Attempts are queued until then, so they are known to be unsent if
///   the handshake fails.
/// - Opening or Open -> Closed: this can happen for any reason. All attempts on the connection are reported as lost.
///   A closed connection is never reopened.
public final class Connection {
    /// The prefix of the failure reason when a TLS handshake fails.
    public static final String TLS_REFUSED = "the TLS handshake has failed: ";

    /// A connection without traffic sends a `PING` after this time.
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// The near cache uses a connection's replies only if the connection has received data within this time.
    private static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /// The connection counts as broken if its own `PING` takes this long. The dispatcher checks the timeouts of all
    /// other commands.
    private static final long PING_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Command PING = Command.of("PING");
    private static final Command TRACKING = Command.of("CLIENT", "TRACKING", "ON");

    /// Receives the events of a connection.
    interface Listener {
        void onReplies(Connection connection, Attempt attempt, List<Reply> replies);

        void onAttemptLost(Attempt attempt, boolean wasSent, String reason);

        void onPush(Connection connection, List<Reply> message);

        /// Called when the connection has buffered commands, so [Connection#flush] must be called soon.
        void onFlushNeeded(Connection connection);

        void onClosed(Connection connection);
    }

    /// A group of commands that wait for their replies.
    ///
    /// @param attempt the attempt that sent the commands, or null for the connection's own handshake or `PING`
    private record Pending(@Nullable Attempt attempt, int count, List<Reply> replies) {}

    private final Link link;
    private final Listener listener;
    private final List<Command> handshake;
    private final boolean requestsTracking;
    private final long createdNanos = System.nanoTime();
    private final long connectTimeoutNanos;
    private final List<Attempt> unsentAttempts = new ArrayList<>();
    private final Deque<Pending> pending = new ArrayDeque<>();
    private @Nullable Channel channel;
    private @Nullable ByteBuf unflushed;
    private boolean isOpen;
    private long lastUsedNanos = System.nanoTime();
    private long pingSentNanos;
    private volatile boolean isTracking;
    private volatile boolean isClosed;
    private volatile long lastReceivedNanos = System.nanoTime();

    Connection(Link link, ConnectionSettings settings, Listener listener) {
        this.link = link;
        this.listener = listener;
        this.connectTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(settings.connectTimeoutMillis());
        // Only ordinary connections track keys. Negative ids are those for health checks and subscriptions.
        this.requestsTracking = settings.tracksKeys() && link.connectionId() >= 0 && !link.isOnDemand();
        this.handshake = new ArrayList<>(settings.handshake());
        if (requestsTracking) {
            handshake.add(TRACKING);
        }
    }

    public Link link() {
        return link;
    }

    /// Returns whether replies from this connection may be served from the near cache. That requires that the
    /// connection tracks keys and was alive a moment ago, so that invalidations would have arrived. Thread-safe.
    public boolean isTrustedAt(long nowNanos) {
        return isTracking && !isClosed && nowNanos - lastReceivedNanos < TRUST_NANOS;
    }

    boolean isOpen() {
        return isOpen && !isClosed;
    }

    /// Attaches the newly created socket to this connection.
    void attach(Channel newChannel) {
        channel = newChannel;
        newChannel.pipeline().addLast(new Handler());
        if (isClosed) {
            closeChannel();
        }
    }

    void send(Attempt attempt) {
        lastUsedNanos = System.nanoTime();
        if (isOpen) {
            write(attempt, attempt.commands());
        } else {
            unsentAttempts.add(attempt);
        }
    }

    private void write(@Nullable Attempt attempt, List<List<byte[]>> commands) {
        ByteBuf out = unflushed;
        if (out == null) {
            out = Objects.requireNonNull(channel).alloc().ioBuffer();
            unflushed = out;
            listener.onFlushNeeded(this);
        }
        for (List<byte[]> words : commands) {
            writeHeader('*', words.size(), out);
            for (byte[] word : words) {
                writeHeader('$', word.length, out)
                        .writeBytes(word)
                        .writeByte('\r')
                        .writeByte('\n');
            }
        }
        pending.add(new Pending(attempt, commands.size(), new ArrayList<>(commands.size())));
    }

    private static ByteBuf writeHeader(char type, int number, ByteBuf out) {
        ByteBufUtil.writeAscii(out.writeByte(type), Integer.toString(number));
        return out.writeByte('\r').writeByte('\n');
    }

    /// Sends all buffered commands with one system call.
    void flush() {
        ByteBuf out = unflushed;
        unflushed = null;
        if (out != null && channel != null) {
            ChannelFuture unused = channel.writeAndFlush(out, channel.voidPromise());
        }
    }

    /// Pings an idle connection, and closes it if the handshake or the `PING` times out. One connection can be
    /// broken while other connections to the same node work.
    void tick(long nowNanos) {
        Pending oldest = pending.peek();
        if (!isOpen) {
            if (nowNanos - createdNanos > connectTimeoutNanos) {
                close("it has not accepted the connection in time");
            }
        } else if (oldest == null) {
            if (nowNanos - lastReceivedNanos > IDLE_NANOS && !link.isExclusive()) {
                pingSentNanos = nowNanos;
                write(null, List.of(PING.words()));
            }
        } else if (oldest.attempt() == null && nowNanos - pingSentNanos > PING_TIMEOUT_NANOS) {
            close("it has not answered a PING");
        }
    }

    /// Returns the time since an attempt was last sent on this connection, or 0 if an attempt is in flight.
    long unusedNanos(long nowNanos) {
        return unsentAttempts.isEmpty() && pending.stream().allMatch(group -> group.attempt() == null)
                ? nowNanos - lastUsedNanos
                : 0;
    }

    void close(String reason) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        ReferenceCountUtil.release(unflushed);
        unflushed = null;
        closeChannel();
        listener.onClosed(this);
        pending.stream()
                .map(Pending::attempt)
                .filter(Objects::nonNull)
                .forEach(attempt -> listener.onAttemptLost(attempt, true, reason));
        unsentAttempts.forEach(attempt -> listener.onAttemptLost(attempt, false, reason));
        pending.clear();
        unsentAttempts.clear();
    }

    private void closeChannel() {
        if (channel != null) {
            ChannelFuture unused = channel.close();
        }
    }

    private void receive(ReplyDecoder.Decoded decoded) {
        // The confirmation of a subscription arrives as a push message, but is handled as a reply.
        if (decoded.isPush() && !isConfirmation(decoded.reply().asList())) {
            listener.onPush(this, decoded.reply().asList());
            return;
        }
        Pending oldest = pending.peek();
        // A node may send an error before any command, for example to reject the connection.
        if (oldest == null) {
            close(
                    decoded.reply().type() == Reply.Type.ERROR
                            ? decoded.reply().toString()
                            : "it has sent a reply without a command");
            return;
        }
        oldest.replies().add(decoded.reply());
        // An error in the handshake closes the connection, unless it is the reply to CLIENT TRACKING, which comes
        // last.
        if (!isOpen
                && decoded.reply().type() == Reply.Type.ERROR
                && !(requestsTracking && oldest.replies().size() == oldest.count())) {
            // A server that does not know HELLO quotes its arguments, which include the password.
            close(decoded.reply().toString().split(", with args", 2)[0]);
        } else if (oldest.replies().size() == oldest.count()) {
            pending.remove();
            if (oldest.attempt() != null) {
                listener.onReplies(this, oldest.attempt(), oldest.replies());
            } else if (!isOpen) {
                completeHandshake(decoded.reply());
            }
        }
    }

    private static boolean isConfirmation(List<Reply> push) {
        return !push.isEmpty() && push.get(0).toString().endsWith("subscribe");
    }

    /// Completes the handshake, and sends the queued attempts. If the node has rejected tracking, the connection
    /// still works, but its replies are not cached.
    private void completeHandshake(Reply lastReply) {
        isOpen = true;
        isTracking = requestsTracking && lastReply.type() != Reply.Type.ERROR;
        unsentAttempts.forEach(attempt -> write(attempt, attempt.commands()));
        unsentAttempts.clear();
    }

    private final class Handler extends ByteToMessageDecoder {

        private final ReplyDecoder decoder = new ReplyDecoder();

        @Override
        public void channelActive(ChannelHandlerContext context) {
            if (!isClosed) {
                write(null, handshake.stream().map(Command::words).toList());
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            // Update the time only after decoding, so that the near cache first applies all invalidations in this
            // data.
            long nowNanos = System.nanoTime();
            for (ReplyDecoder.Decoded next = decoder.next(in); next != null && !isClosed; next = decoder.next(in)) {
                receive(next);
            }
            lastReceivedNanos = nowNanos;
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) throws Exception {
            super.channelInactive(context);
            close(
                    isOpen
                            ? "the connection was closed"
                            : "it closed the connection at once; check whether it needs TLS");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close(reasonOf(cause));
        }
    }

    static String reasonOf(Throwable failure) {
        Throwable cause =
                failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof NotSslRecordException) {
            return "it does not speak TLS";
        }
        return (cause instanceof SSLHandshakeException && !(cause instanceof SslHandshakeTimeoutException)
                        ? TLS_REFUSED
                        : "")
                + Objects.requireNonNullElse(
                        cause.getMessage(), cause.getClass().getSimpleName());
    }
}
