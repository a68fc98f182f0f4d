package io.murmur.transport.link;

import io.murmur.transport.tls.node.NodeTls;
import io.murmur.transport.wire.Frame;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandler;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The outgoing connection to one node. Thread-safe.
///
/// The link starts to connect when the node announces its port. An open link closes when either side closes it, or
/// when heartbeats get no reply ([LinkHeartbeat]). The link does not retry by itself, because a reachable node
/// announces its port with each heartbeat.
final class Link {

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    /// The maximum number of probes that check whether a node's process has ended after its connection was closed.
    private static final int PROBES_MAX = 12;
    /// The pause after the first probe. It doubles after every second probe.
    private static final int FIRST_PROBE_PAUSE_MILLIS = 20;

    private final String name;
    private final Bootstrap bootstrap;
    private final @Nullable NodeTls tls;
    private final boolean isTrial;
    private final long unverifiedMillisMax;
    private volatile @Nullable Channel channel;
    private volatile @Nullable LinkHeartbeat heartbeat;
    private volatile boolean isPaused;
    private volatile long pausedUntilNanos;
    private long boot;
    private boolean connecting;
    private boolean hasWarned;

    /// Creates a closed link.
    ///
    /// @param name the name of the node, for the log
    /// @param tls encrypts the connection; null if it is not encrypted
    /// @param isTrial whether the address is a guess, because the other node has not announced it
    /// @param unverifiedMillisMax how long to keep a connection until the node at its other end is verified
    Link(String name, Bootstrap bootstrap, @Nullable NodeTls tls, boolean isTrial, long unverifiedMillisMax) {
        this.name = name;
        this.bootstrap = bootstrap;
        this.tls = tls;
        this.isTrial = isTrial;
        this.unverifiedMillisMax = unverifiedMillisMax;
    }

    /// Sends a frame, unless the link is closed or paused or its buffer is full. Returns whether the frame was
    /// accepted.
    boolean send(Frame frame) {
        Channel open = channel;
        if (open == null || !open.isWritable() || isPaused()) {
            return false;
        }
        var _ = open.writeAndFlush(frame, open.voidPromise());
        LinkHeartbeat current = heartbeat;
        if (current != null) {
            current.onFrameSent();
        }
        return true;
    }

    /// Rejects frames for `millis`, but keeps the connection. Used when the node is alive but too busy to read.
    void pause(long millis) {
        pausedUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        isPaused = true;
        LinkHeartbeat current = heartbeat;
        // The busy node cannot reply to heartbeats, and that must not close the connection.
        if (current != null) {
            current.markAlive();
        }
    }

    boolean isPaused() {
        if (isPaused && System.nanoTime() - pausedUntilNanos >= 0) {
            isPaused = false;
        }
        return isPaused;
    }

    /// Returns whether the link is open and its write buffer is full.
    boolean isFull() {
        Channel open = channel;
        return open != null && open.isActive() && !open.isWritable();
    }

    boolean isOpen() {
        Channel open = channel;
        return open != null && open.isActive();
    }

    /// Connects to the process with the boot number `currentBoot`, unless the link already leads to it. Does not
    /// block.
    ///
    /// @param onProcessEnded called when the process has closed the connection and refuses new ones
    void ensureConnected(long currentBoot, FrameLinks.Place place, Runnable onProcessEnded) {
        synchronized (this) {
            if (connecting || (isOpen() && boot == currentBoot)) {
                return;
            }
            connecting = true;
        }
        Channel oldChannel = channel;
        if (oldChannel != null) {
            var _ = oldChannel.close();
        }
        // Resolving a host name may take seconds.
        Thread.startVirtualThread(() -> connect(currentBoot, place, onProcessEnded));
    }

    private void connect(long currentBoot, FrameLinks.Place place, Runnable onProcessEnded) {
        InetSocketAddress target = new InetSocketAddress(place.host(), place.port());
        InetSocketAddress announced = announcedAddress(place);
        // DNS may still return an old address, which may belong to another node by now.
        boolean resolvesElsewhere = announced != null && !announced.equals(target);
        Attempt attempt = new Attempt(currentBoot, target, announced, onProcessEnded, isTrial || resolvesElsewhere);
        try {
            // Virtual threads that initialize Netty's classes at the same time hold their carriers, and can deadlock.
            bootstrap.config().group().execute(() -> begin(attempt));
        } catch (RejectedExecutionException _) {
            // The links have been closed.
        }
    }

    private void begin(Attempt attempt) {
        if (attempt.target().isUnresolved()) {
            // Netty would resolve the name again, on the thread of all links.
            onConnectFailed(attempt, new UnknownHostException("the name has no address"));
        } else {
            open(attempt, tls != null);
        }
    }

    /// Returns the IP address that the node has announced, or null if there is no valid one. The result keeps the
    /// host name, which is needed to check the certificate.
    private static @Nullable InetSocketAddress announcedAddress(FrameLinks.Place place) {
        String address = place.address();
        try {
            return address == null
                    ? null
                    : new InetSocketAddress(
                            InetAddress.getByAddress(
                                    place.host(), InetAddress.ofLiteral(address).getAddress()),
                            place.port());
        } catch (UnknownHostException | IllegalArgumentException invalid) {
            return null;
        }
    }

    /// An attempt to connect to one process.
    ///
    /// @param fallback the address to try if `target` is unreachable; null if there is none
    /// @param isUnverified whether another node may be listening at `target`
    private record Attempt(
            long boot,
            InetSocketAddress target,
            @Nullable InetSocketAddress fallback,
            Runnable onProcessEnded,
            boolean isUnverified) {}

    private void onConnectFailed(Attempt attempt, Throwable cause) {
        InetSocketAddress fallback = attempt.fallback();
        if (fallback == null || fallback.equals(attempt.target())) {
            recordFailure(attempt.target(), cause);
        } else {
            open(new Attempt(attempt.boot(), fallback, null, attempt.onProcessEnded(), true), tls != null);
        }
    }

    private void open(Attempt attempt, boolean isEncrypted) {
        bootstrap.connect(attempt.target()).addListener((ChannelFuture future) -> {
            NodeTls activeTls = isEncrypted ? tls : null;
            if (!future.isSuccess()) {
                onConnectFailed(attempt, future.cause());
            } else if (activeTls == null) {
                onConnected(future.channel(), attempt);
            } else {
                encrypt(future.channel(), attempt, activeTls);
            }
        });
    }

    /// Starts the TLS handshake. The link opens once the other end has presented its certificate. If the handshake
    /// fails and TLS is optional, the link reconnects without TLS.
    private void encrypt(Channel connected, Attempt attempt, NodeTls activeTls) {
        InetSocketAddress target = attempt.target();
        SslHandler handler = new SslHandler(activeTls.outgoingEngine(target.getHostString(), target.getPort()));
        connected.pipeline().addFirst(handler);
        handler.handshakeFuture().addListener(future -> {
            if (future.isSuccess()) {
                onConnected(connected, attempt);
            } else if (activeTls.isRequired()) {
                recordFailure(target, future.cause());
            } else {
                open(attempt, false);
            }
        });
    }

    private void onConnected(Channel newChannel, Attempt attempt) {
        synchronized (this) {
            heartbeat = newChannel.pipeline().get(LinkHeartbeat.class);
            channel = newChannel;
            boot = attempt.boot();
            connecting = false;
            hasWarned = false;
        }
        LOG.debug("Frames for {} use a direct link", name);
        newChannel.closeFuture().addListener(_ -> probe(newChannel, attempt, 0));
        if (attempt.isUnverified()) {
            // The next heartbeat reopens the link. By then the host name resolves to the right node.
            Runnable closeTask = () -> {
                var _ = newChannel.close();
            };
            var _ = newChannel.eventLoop().schedule(closeTask, unverifiedMillisMax, TimeUnit.MILLISECONDS);
        }
    }

    /// Checks whether the node's process has ended, after its connection was closed.
    ///
    /// A process that ends closes its port, so a refused connection reveals the end at once, long before a timeout
    /// would. If the probe connects, it is closed again, and the node's next announcement reopens the link.
    ///
    /// The kernel closes the sockets of a killed process in any order. For a moment, its port may still accept a
    /// connection, reset it, or drop the request. The probes therefore continue until one is refused.
    private void probe(Channel closedChannel, Attempt attempt, int probesDone) {
        if (closedChannel.eventLoop().isShuttingDown() || probesDone == PROBES_MAX || isOpen()) {
            return;
        }
        bootstrap.connect(attempt.target()).addListener((ChannelFuture future) -> {
            // A refused connection proves that the process has ended. A timeout does not, and Netty's exception for
            // it is a subclass.
            if (future.cause() instanceof ConnectException && !(future.cause() instanceof ConnectTimeoutException)) {
                attempt.onProcessEnded().run();
                return;
            }
            var _ = future.channel().close();
            if (!closedChannel.eventLoop().isShuttingDown()) {
                Runnable nextProbe = () -> probe(closedChannel, attempt, probesDone + 1);
                var _ = closedChannel
                        .eventLoop()
                        .schedule(nextProbe, FIRST_PROBE_PAUSE_MILLIS << (probesDone / 2), TimeUnit.MILLISECONDS);
            }
        });
    }

    private synchronized void recordFailure(InetSocketAddress target, Throwable cause) {
        connecting = false;
        if (!hasWarned && !isTrial) {
            hasWarned = true;
            LOG.warn(
                    "{} cannot be reached at {} (its murmur.ports.links): {}. Messages to that node go through"
                            + " murmur.ports.internal instead, which takes more CPU time",
                    name,
                    target.getHostString() + ":" + target.getPort(),
                    cause.getMessage());
        }
    }
}
