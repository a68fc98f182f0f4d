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

/// Chooses TCP ports for local nodes, and reserves them until it is closed. Not thread-safe.
///
/// A port is unused before its node has started, and while the node is down. So the ports lie below the range from
/// which operating systems take those of outgoing connections. A UDP socket with the same number keeps other labs
/// and clusters on this machine from choosing it.
public final class FreePorts implements AutoCloseable {

    /// The lowest port that it chooses.
    public static final int FIRST = 27_000;

    private static final int END = 30_000;
    private static final int ATTEMPTS_MAX = 1_000;

    private final RandomGenerator random = new SplittableRandom();
    private final List<DatagramSocket> reservations = new ArrayList<>();

    /// A port that is free now.
    ///
    /// @param taken nodes whose ports it must not choose
    public int next(List<DevNode> taken) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            int port = random.nextInt(FIRST, END);
            boolean isOfNode =
                    taken.stream().flatMap(node -> node.ports().all().stream()).anyMatch(one -> one.number() == port);
            if (!isOfNode && reserve(port) && PortProbe.obstacle(DevNode.HOST, port) == null) {
                return port;
            }
        }
        throw new IOException("no port from " + FIRST + " to " + END + " is free on " + DevNode.HOST);
    }

    private boolean reserve(int port) {
        try {
            return reservations.add(new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        } catch (SocketException reserved) {
            return false;
        }
    }

    @Override
    public void close() {
        reservations.forEach(DatagramSocket::close);
    }
}
