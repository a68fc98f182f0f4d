package io.murmur.link;

import io.murmur.tls.node.NodeTls;
import io.murmur.wire.Frame;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandler;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The connection to one node. Thread-safe.
///
/// States: Closed -> Connecting when the node announces its port. Connecting -> Open or Closed. Open -> Closed when
/// either side closes it, or heartbeats are not answered ([LinkHeartbeat]). There are no automatic retries: a
/// reachable node announces its port several times a second.
final class Link {

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    /// The number of probes that find out whether a node has ended after its connection was closed.
    private static final int PROBES = 12;
    /// The pause after the first probe. It doubles with every second one.
    private static final int PROBE_MILLIS = 20;

    private final String name;
    private final Bootstrap bootstrap;
    private final @Nullable NodeTls tls;
    private final boolean isTrial;
    private final long doubtfulMillisMax;
    private volatile @Nullable Channel channel;
    private volatile boolean isPaused;
    private volatile long pausedUntilNanos;
    private long boot;
    private boolean connecting;
    private boolean complained;

    /// @param name of the node, for the log
    /// @param tls null if connections are not encrypted
    /// @param isTrial whether it is not known that the node accepts links there
    /// @param doubtfulMillisMax how long a connection is kept that may lead to another node
    Link(String name, Bootstrap bootstrap, @Nullable NodeTls tls, boolean isTrial, long doubtfulMillisMax) {
        this.name = name;
        this.bootstrap = bootstrap;
        this.tls = tls;
        this.isTrial = isTrial;
        this.doubtfulMillisMax = doubtfulMillisMax;
    }

    /// See [FrameLinks#send].
    boolean send(Frame frame) {
        Channel open = channel;
        if (open == null || !open.isWritable() || isPaused()) {
            return false;
        }
        var _ = open.writeAndFlush(frame, open.voidPromise());
        return true;
    }

    /// See [FrameLinks#pause].
    void pause(long millis) {
        pausedUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        isPaused = true;
        Channel open = channel;
        LinkHeartbeat heartbeat = open == null ? null : open.pipeline().get(LinkHeartbeat.class);
        if (heartbeat != null) {
            heartbeat.excuse();
        }
    }

    boolean isPaused() {
        if (isPaused && System.nanoTime() - pausedUntilNanos >= 0) {
            isPaused = false;
        }
        return isPaused;
    }

    /// See [FrameLinks#isFull].
    boolean isFull() {
        Channel open = channel;
        return open != null && open.isActive() && !open.isWritable();
    }

    boolean isOpen() {
        Channel open = channel;
        return open != null && open.isActive();
    }

    /// See [FrameLinks#reach].
    void reach(long bootNow, FrameLinks.Place place, Runnable ended) {
        synchronized (this) {
            if (connecting || (isOpen() && boot == bootNow)) {
                return;
            }
            connecting = true;
        }
        Channel before = channel;
        if (before != null) {
            var _ = before.close();
        }
        // Resolving a host name may take seconds.
        Thread.startVirtualThread(() -> connect(bootNow, place, ended));
    }

    private void connect(long bootNow, FrameLinks.Place place, Runnable ended) {
        InetSocketAddress where = new InetSocketAddress(place.host(), place.port());
        InetSocketAddress said = addressed(place);
        // A name service may still return an address that another node has by now.
        boolean isElsewhere = said != null && !said.equals(where);
        Attempt attempt = new Attempt(bootNow, where, said, ended, isTrial || isElsewhere);
        if (where.isUnresolved()) {
            // Netty would resolve the name again, on the thread of all links.
            notConnected(attempt, new UnknownHostException("the name has no address"));
        } else {
            open(attempt, tls != null);
        }
    }

    /// The address that the node has said, with its name for the check of its certificate.
    private static @Nullable InetSocketAddress addressed(FrameLinks.Place place) {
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

    /// A connection to one process.
    ///
    /// @param otherwise tried if nobody answers there; null if there is no other way
    /// @param isDetour whether somebody else may be there
    private record Attempt(
            long boot,
            InetSocketAddress where,
            @Nullable InetSocketAddress otherwise,
            Runnable ended,
            boolean isDetour) {}

    private void notConnected(Attempt attempt, Throwable cause) {
        InetSocketAddress otherwise = attempt.otherwise();
        if (otherwise == null || otherwise.equals(attempt.where())) {
            failed(attempt.where(), cause);
        } else {
            open(new Attempt(attempt.boot(), otherwise, null, attempt.ended(), true), tls != null);
        }
    }

    private void open(Attempt attempt, boolean isEncrypted) {
        bootstrap.connect(attempt.where()).addListener((ChannelFuture done) -> {
            NodeTls secured = isEncrypted ? tls : null;
            if (!done.isSuccess()) {
                notConnected(attempt, done.cause());
            } else if (secured == null) {
                opened(done.channel(), attempt);
            } else {
                encrypt(done.channel(), attempt, secured);
            }
        });
    }

    /// Frames are accepted once the other end has shown its certificate. If TLS is not required, a node that does
    /// not speak it is connected to without.
    private void encrypt(Channel connected, Attempt attempt, NodeTls secured) {
        InetSocketAddress where = attempt.where();
        SslHandler handler = new SslHandler(secured.connecting(where.getHostString(), where.getPort()));
        connected.pipeline().addFirst(handler);
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                opened(connected, attempt);
            } else if (secured.isRequired()) {
                failed(where, done.cause());
            } else {
                open(attempt, false);
            }
        });
    }

    private void opened(Channel fresh, Attempt attempt) {
        synchronized (this) {
            channel = fresh;
            boot = attempt.boot();
            connecting = false;
            complained = false;
        }
        LOG.debug("Frames for {} go over a link of their own", name);
        fresh.closeFuture().addListener(_ -> probe(fresh, attempt, 0));
        if (attempt.isDetour()) {
            // The next heartbeat opens the link again. By then the name leads to the right node.
            Runnable end = () -> {
                var _ = fresh.close();
            };
            var _ = fresh.eventLoop().schedule(end, doubtfulMillisMax, TimeUnit.MILLISECONDS);
        }
    }

    /// A process that ends closes its connections and its port, so a refused connection tells at once what silence
    /// tells only after a while. An accepted one is closed again: the node's next announcement opens the link. But
    /// the kernel closes the sockets of a killed process in any order. For a moment its port may still accept a
    /// connection, reset it, or drop the request, so only a refusal ends the probes.
    private void probe(Channel closed, Attempt attempt, int earlier) {
        if (closed.eventLoop().isShuttingDown() || earlier == PROBES || isOpen()) {
            return;
        }
        bootstrap.connect(attempt.where()).addListener((ChannelFuture done) -> {
            if (done.cause() instanceof ConnectException && !(done.cause() instanceof ConnectTimeoutException)) {
                attempt.ended().run();
                return;
            }
            var _ = done.channel().close();
            if (!closed.eventLoop().isShuttingDown()) {
                Runnable again = () -> probe(closed, attempt, earlier + 1);
                var _ = closed.eventLoop().schedule(again, PROBE_MILLIS << (earlier / 2), TimeUnit.MILLISECONDS);
            }
        });
    }

    private synchronized void failed(InetSocketAddress where, Throwable cause) {
        connecting = false;
        if (!complained && !isTrial) {
            complained = true;
            LOG.warn(
                    "{} cannot be reached at {} (its murmur.ports.links): {}. What this node says to it goes through"
                            + " murmur.ports.internal instead, which takes more CPU time",
                    name,
                    where.getHostString() + ":" + where.getPort(),
                    cause.getMessage());
        }
    }
}
