package io.murmur.load.regions;

import io.murmur.lab.Network;
import io.murmur.lab.proxy.DelayError;
import io.murmur.lab.proxy.DelayLine;
import io.murmur.lab.proxy.LinkQuality;
import io.murmur.load.target.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Delays the connections to the peer port of one etcd member, with the [DelayLine] of the lab.
///
/// Every request that carries Raft messages names its sender in the header `X-PeerURLs`. Until a connection has shown
/// that header, it carries only health probes, and is not delayed.
final class EtcdPeerProxy implements AutoCloseable {

    static final int UNKNOWN = -1;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int BACKLOG = 50;

    private final Network network;
    private final int member;
    private final List<Integer> advertisedPorts;
    private final int realPort;
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /// Starts to listen on the member's advertised port.
    ///
    /// @param advertisedPorts the advertised peer port of each member
    /// @param realPort the port on which the member itself listens
    EtcdPeerProxy(Network network, int member, List<Integer> advertisedPorts, int realPort) throws IOException {
        this.network = network;
        this.member = member;
        this.advertisedPorts = List.copyOf(advertisedPorts);
        this.realPort = realPort;
        this.listener = new ServerSocket(advertisedPorts.get(member), BACKLOG, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                relay(listener.accept());
            }
        } catch (IOException _) {
            // The listener was closed.
        }
    }

    private void relay(Socket source) {
        Socket target = new Socket();
        sockets.addAll(List.of(source, target));
        Runnable close = () -> List.of(source, target).forEach(this::closeSocket);
        try {
            target.connect(Ports.loopback(realPort));
            target.setTcpNoDelay(true);
            source.setTcpNoDelay(true);
        } catch (IOException notListening) {
            close.run();
            return;
        }
        AtomicInteger sender = new AtomicInteger(UNKNOWN);
        DelayError error = new DelayError();
        Thread.ofPlatform().daemon().start(() -> forward(source, new DelayLine(target, close, error), sender, true));
        Thread.ofPlatform().daemon().start(() -> forward(target, new DelayLine(source, close, error), sender, false));
    }

    private void forward(Socket from, DelayLine line, AtomicInteger sender, boolean isRequest) {
        RandomGenerator random = new SplittableRandom();
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, length);
                if (isRequest && sender.get() == UNKNOWN) {
                    sender.set(senderOf(new String(bytes, StandardCharsets.ISO_8859_1), advertisedPorts));
                }
                LinkQuality quality =
                        sender.get() == UNKNOWN ? LinkQuality.PERFECT : network.quality(sender.get(), member);
                line.send(bytes, quality.delayNanos(length, random));
            }
        } catch (IOException _) {
            // The connection has ended, just as at the end of the stream.
        }
        line.closeAfter(0);
    }

    /// Returns the member that a request names as its sender, or [#UNKNOWN].
    static int senderOf(String request, List<Integer> advertisedPorts) {
        String text = request.toLowerCase(Locale.ROOT);
        return IntStream.range(0, advertisedPorts.size())
                .filter(index -> text.contains("x-peerurls: " + DelayedEtcd.urlOf(advertisedPorts.get(index)) + "\r"))
                .findFirst()
                .orElse(UNKNOWN);
    }

    private void closeSocket(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        sockets.forEach(this::closeSocket);
    }
}
