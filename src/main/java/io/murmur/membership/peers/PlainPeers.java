package io.murmur.membership.peers;

import io.murmur.transport.tls.node.NodeTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;

/// Tracks the nodes whose Pekko remoting does not use TLS. Thread-safe.
///
/// Pekko does not notify a TLS engine that its connection has failed, and the receiver never replies on that
/// connection. So each time Pekko wants to connect, this class probes the node over a separate connection. A node
/// that uses TLS replies to a TLS handshake, and any other node closes the connection. The result applies to Pekko's
/// next attempt, a fifth of a second later.
final class PlainPeers {

    private static final int TIMEOUT_MILLIS = 2_000;

    private final NodeTls tls;
    private final Set<InetSocketAddress> plainAddresses = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> probesInProgress = ConcurrentHashMap.newKeySet();

    PlainPeers(NodeTls tls) {
        this.tls = tls;
    }

    /// Returns whether the node at this address did not use TLS at the last probe. Also starts a new probe in the
    /// background. Does not block.
    boolean contains(String host, int port) {
        InetSocketAddress address = InetSocketAddress.createUnresolved(host, port);
        if (probesInProgress.add(address)) {
            Thread.startVirtualThread(() -> probe(address));
        }
        return plainAddresses.contains(address);
    }

    private void probe(InetSocketAddress address) {
        try {
            if (isPlain(address)) {
                plainAddresses.add(address);
            } else {
                plainAddresses.remove(address);
            }
        } finally {
            probesInProgress.remove(address);
        }
    }

    /// Probes a node. Returns false if the node is not listening, because it may use TLS when it comes back.
    private boolean isPlain(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return closesOnHandshake(socket, tls.outgoingEngine(address.getHostString(), address.getPort()));
        } catch (IOException absent) {
            return false;
        }
    }

    /// Sends the first message of a TLS handshake, and returns whether the other end closes or resets the
    /// connection instead of replying.
    private static boolean closesOnHandshake(Socket socket, SSLEngine engine) throws IOException {
        ByteBuffer clientHello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), clientHello);
        try {
            socket.getOutputStream().write(clientHello.array(), 0, clientHello.position());
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException silent) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }
}
