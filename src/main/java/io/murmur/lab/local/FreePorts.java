package io.murmur.lab.local;

import io.murmur.tool.PortProbe;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Chooses free TCP ports for local nodes, and reserves them until this object is closed. Not thread-safe.
///
/// A port is not bound before its node starts or while the node is down. Two measures keep others from taking it:
///
/// - The ports are below the ephemeral range that operating systems use for outgoing connections.
/// - This class binds a UDP socket with the same number, which other labs and clusters on this machine treat as a
///   reservation.
public final class FreePorts implements AutoCloseable {

    /// The lowest port that this class chooses.
    public static final int FIRST_PORT = 27_000;

    private static final int END_PORT = 30_000;
    private static final int ATTEMPTS_MAX = 1_000;

    private final RandomGenerator random = new SplittableRandom();
    private final List<DatagramSocket> reservations = new ArrayList<>();

    /// Reserves and returns a port that is currently free.
    ///
    /// @param nodes the nodes whose ports must not be chosen
    public int reserveNext(List<DevNode> nodes) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            int port = random.nextInt(FIRST_PORT, END_PORT);
            boolean isUsedByNode = nodes.stream()
                    .flatMap(node -> node.ports().all().stream())
                    .anyMatch(nodePort -> nodePort.number() == port);
            if (!isUsedByNode && reserve(port)) {
                return port;
            }
        }
        throw new IOException("no port from " + FIRST_PORT + " to " + END_PORT + " is free on " + DevNode.HOST);
    }

    /// Reserves a given port. Returns false if it is in use, or already reserved by any process.
    public boolean reserve(int port) {
        try {
            reservations.add(new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
            return PortProbe.bindError(DevNode.HOST, port) == null;
        } catch (SocketException reserved) {
            return false;
        }
    }

    @Override
    public void close() {
        reservations.forEach(DatagramSocket::close);
    }
}
