package io.murmur.lab.proxy;

import io.murmur.config.settings.NodePlace;
import io.murmur.tool.PortProbe;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A TCP proxy between the nodes of a local cluster that delays or drops their messages. It listens on the ports that
/// the nodes advertise, and forwards to the ports on which they really listen. Nodes are identified by their index,
/// counted from 0. Thread-safe.
public final class FaultProxy implements AutoCloseable {

    /// The rate of a link whose bandwidth is not limited.
    public static final long UNLIMITED = Long.MAX_VALUE;

    /// The ports of one node.
    ///
    /// @param internal the proxy's port for the node's Pekko remoting
    /// @param links the proxy's port for the node's direct links
    /// @param behind the ports on which the node itself listens
    public record Route(int internal, int links, NodePlace.BehindProxy behind) {}

    private record Listener(ServerSocket socket, CompletableFuture<Void> accepting) {

        /// Returns when the port is free. A closed socket keeps its port until its thread has returned from `accept`,
        /// and while a node that is being started still has a copy of it.
        void close() {
            closeQuietly(socket);
            accepting.join();
            PortProbe.awaitRelease(socket.getLocalPort());
        }
    }

    private final List<Route> routes;
    private final Senders senders;
    /// The quality of each direction of each link, as a matrix with the sender as the row and the receiver as the
    /// column.
    private final AtomicReferenceArray<LinkQuality> linkQualities;
    /// The bandwidth of each direction of each link, in the same order.
    private final List<Bottleneck> bottlenecks;
    private final Map<Integer, List<Listener>> listeners = new TreeMap<>();
    private final Set<Relay> relays = ConcurrentHashMap.newKeySet();
    private final DelayError delayError = new DelayError();
    private volatile Consumer<Transit> observer = _ -> {};

    /// Creates a proxy with perfect links. It does not listen yet.
    public FaultProxy(List<Route> routes) {
        this.routes = List.copyOf(routes);
        this.senders = new Senders(routes.stream().map(Route::links).toList());
        this.linkQualities =
                new AtomicReferenceArray<>(Collections.nCopies(routes.size() * routes.size(), LinkQuality.PERFECT)
                        .toArray(LinkQuality[]::new));
        this.bottlenecks = Stream.generate(() -> new Bottleneck(System.nanoTime()))
                .limit(linkQualities.length())
                .toList();
    }

    public Route routeOf(int node) {
        return routes.get(node);
    }

    /// Starts to accept connections for a node.
    ///
    /// @throws IOException if one of the node's proxy ports is in use
    public synchronized void listen(int node) throws IOException {
        stopListening(node);
        Route route = routes.get(node);
        try {
            bindAndAccept(
                    route.internal(), Framing.REMOTING, node, route.behind().internal());
            bindAndAccept(route.links(), Framing.LINK, node, route.behind().links());
        } catch (IOException portInUse) {
            stopListening(node);
            throw portInUse;
        }
    }

    private void bindAndAccept(int port, Framing framing, int node, int behind) throws IOException {
        ServerSocket listener = new ServerSocket();
        try {
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException portInUse) {
            closeQuietly(listener);
            throw new IOException("the proxy cannot listen on port " + port + ": " + portInUse.getMessage(), portInUse);
        }
        CompletableFuture<Void> accepting =
                CompletableFuture.runAsync(() -> accept(listener, framing, node, behind), FaultProxy::startThread);
        listeners.computeIfAbsent(node, _ -> new ArrayList<>()).add(new Listener(listener, accepting));
    }

    private void accept(ServerSocket listener, Framing framing, int node, int behind) {
        try {
            while (true) {
                Relay relay = new Relay(this, framing, node, listener.accept());
                relays.add(relay);
                startThread(() -> relay.run(behind));
            }
        } catch (IOException closed) {
            closeQuietly(listener);
        }
    }

    /// Stops accepting connections for a node. The refused connections tell the other nodes immediately that its
    /// process has exited.
    public synchronized void stopListening(int node) {
        listeners.getOrDefault(node, List.of()).forEach(Listener::close);
        listeners.remove(node);
    }

    public DelayError delayError() {
        return delayError;
    }

    public LinkQuality quality(int from, int to) {
        return linkQualities.get(from * routes.size() + to);
    }

    /// Sets the quality of the link between two nodes, in both directions.
    public void setQuality(int one, int other, LinkQuality quality) {
        linkQualities.set(one * routes.size() + other, quality);
        linkQualities.set(other * routes.size() + one, quality);
    }

    /// Returns the bandwidth of a link in bytes per second, or [#UNLIMITED].
    public long rate(int from, int to) {
        return bottleneck(from, to).rate();
    }

    /// Sets the bandwidth of each direction of the link between two nodes.
    public void setRate(int one, int other, long bytesPerSecond) {
        bottleneck(one, other).setRate(bytesPerSecond);
        bottleneck(other, one).setRate(bytesPerSecond);
    }

    /// Sets the bandwidth of each direction of all links.
    public void setRate(long bytesPerSecond) {
        bottlenecks.forEach(link -> link.setRate(bytesPerSecond));
    }

    Bottleneck bottleneck(int from, int to) {
        return bottlenecks.get(from * routes.size() + to);
    }

    /// Cuts or connects all links of a node.
    public void isolate(int node, boolean isCut) {
        for (int other = 0; other < routes.size(); other++) {
            if (other != node) {
                setQuality(node, other, quality(node, other).cut(isCut));
            }
        }
    }

    /// Runs a task while all messages to the node are dropped. Messages from the node still arrive.
    public void whileDroppingInbound(int node, Interruptible task) throws IOException, InterruptedException {
        int size = routes.size();
        List<LinkQuality> previousQualities =
                IntStream.range(0, size).mapToObj(from -> quality(from, node)).toList();
        IntStream.range(0, size)
                .forEach(from -> linkQualities.set(
                        from * size + node, previousQualities.get(from).cut(true)));
        try {
            task.run();
        } finally {
            IntStream.range(0, size)
                    .forEach(from -> linkQualities.set(from * size + node, previousQualities.get(from)));
        }
    }

    /// A task that may block.
    @FunctionalInterface
    public interface Interruptible {
        void run() throws IOException, InterruptedException;
    }

    /// Sets the observer that is notified of each forwarded frame. The observer runs on the proxy's threads and
    /// must not block.
    public void setObserver(Consumer<Transit> newObserver) {
        observer = newObserver;
    }

    @Override
    public void close() {
        IntStream.range(0, routes.size()).forEach(this::stopListening);
        relays.forEach(Relay::close);
    }

    Senders senders() {
        return senders;
    }

    void report(Transit transit) {
        observer.accept(transit);
    }

    void removeRelay(Relay relay) {
        relays.remove(relay);
    }

    /// Starts a daemon thread. It is a platform thread, so that the virtual threads of busy clients in this process
    /// do not delay messages.
    static void startThread(Runnable task) {
        Thread.ofPlatform().name("murmur-proxy").daemon(true).start(task);
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is closed even if `close` throws.
        }
    }
}
