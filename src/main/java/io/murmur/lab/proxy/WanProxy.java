package io.murmur.lab.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// The way into one region: a wide-area link, followed by a load balancer in front of the region's Redis ports. It
/// delays all bytes, limits their rate, counts them, and can be cut. Thread-safe.
public final class WanProxy implements AutoCloseable {

    private static final int READ_BYTES = 16 * 1024;

    /// How far ahead of its rate a link accepts bytes, like the buffer of a router.
    private static final long BUFFER_NANOS = 20_000_000;

    private final ServerSocket listener = new ServerSocket();
    private final Supplier<List<InetSocketAddress>> targets;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final DelayError delayError = new DelayError();
    private final AtomicInteger nextTarget = new AtomicInteger();
    private final LongAdder bytes = new LongAdder();
    private final long delayNanos;
    private final Bottleneck inbound = new Bottleneck(System.nanoTime());
    private volatile boolean isCut;

    /// Starts to listen.
    ///
    /// @param targets returns the Redis ports of the region's nodes
    public WanProxy(int port, Supplier<List<Integer>> targets, Duration roundTrip) throws IOException {
        this(
                onLoopback(port),
                () -> targets.get().stream().map(WanProxy::onLoopback).toList(),
                roundTrip);
    }

    /// Starts to listen, for nodes in a private network of this machine.
    public WanProxy(InetSocketAddress address, Supplier<List<InetSocketAddress>> targets, Duration roundTrip)
            throws IOException {
        this.targets = targets;
        this.delayNanos = roundTrip.toNanos() / 2;
        try {
            listener.setReuseAddress(true);
            listener.bind(address);
        } catch (IOException portInUse) {
            FaultProxy.closeQuietly(listener);
            throw new IOException(
                    "the link between the regions cannot listen on port " + address.getPort() + ": "
                            + portInUse.getMessage(),
                    portInUse);
        }
        FaultProxy.startThread(this::accept);
    }

    private static InetSocketAddress onLoopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Returns the bytes that have crossed in both directions, without the headers of TCP and IP.
    public long bytes() {
        return bytes.sum();
    }

    /// Limits the rate into the region, for all connections together.
    public void setRate(long newBytesPerSecond) {
        inbound.setRate(newBytesPerSecond);
    }

    /// Cuts or restores the link. Both end all connections. During a cut, new connections get no answer.
    public void setCut(boolean cut) {
        if (cut != isCut) {
            isCut = cut;
            closeConnections();
        }
    }

    /// Cuts the link without ending a connection, as a firewall that drops packets does. [#setCut] restores it.
    public void silence() {
        isCut = true;
    }

    private void accept() {
        try {
            while (true) {
                Socket source = listener.accept();
                sockets.add(source);
                FaultProxy.startThread(() -> serve(source));
            }
        } catch (IOException _) {
            closeConnections();
        }
    }

    private void serve(Socket source) {
        try {
            if (isCut) {
                source.getInputStream().transferTo(OutputStream.nullOutputStream());
                close(source);
                return;
            }
            Socket target = connectToAnyNode();
            source.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            FaultProxy.startThread(() -> forward(target, source, false));
            forward(source, target, true);
        } catch (IOException _) {
            close(source);
        }
    }

    private Socket connectToAnyNode() throws IOException {
        List<InetSocketAddress> nodes = targets.get();
        int first = nextTarget.getAndIncrement();
        for (int attempt = 0; attempt < nodes.size(); attempt++) {
            try {
                InetSocketAddress node = nodes.get(Math.floorMod(first + attempt, nodes.size()));
                Socket target = new Socket(node.getAddress(), node.getPort());
                sockets.add(target);
                return target;
            } catch (IOException _) {
                // That node is down.
            }
        }
        throw new IOException("no node of the region runs");
    }

    private void forward(Socket source, Socket sink, boolean isLimited) {
        DelayLine line = new DelayLine(sink, () -> List.of(source, sink).forEach(this::close), delayError);
        byte[] buffer = new byte[READ_BYTES];
        try {
            InputStream in = source.getInputStream();
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                if (isCut) {
                    continue;
                }
                long queuedNanos = isLimited ? inbound.occupy(count, System.nanoTime()) : 0;
                bytes.add(count);
                line.send(Arrays.copyOf(buffer, count), delayNanos + queuedNanos);
                LockSupport.parkNanos(queuedNanos - BUFFER_NANOS);
            }
        } catch (IOException _) {
            // The connection has ended.
        }
        // The end of a connection does not cross a silent link either.
        while (isCut && !sink.isClosed()) {
            LockSupport.parkNanos(BUFFER_NANOS);
        }
        line.closeAfter(delayNanos);
    }

    private void close(Socket socket) {
        FaultProxy.closeQuietly(socket);
        sockets.remove(socket);
    }

    private void closeConnections() {
        List.copyOf(sockets).forEach(this::close);
    }

    @Override
    public void close() {
        FaultProxy.closeQuietly(listener);
        closeConnections();
    }
}
