package io.murmur.load.target;

import io.murmur.lab.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// Finds free ports on the loopback address.
///
/// The ports are below the range that the kernel assigns to clients. Otherwise a client that connects to a dead
/// server's port could get that same port for its own end. The client would then be connected to itself, and the
/// server could not restart.
///
/// A process never returns the same port twice, because tests run in parallel and bind their ports later.
public final class Ports {

    private static final Path CLIENT_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final int CLIENT_PORT_MIN = 32_768;
    private static final int PORT_MIN = 10_000;

    /// The highest port. It stays clear of the ports that `murmur dev` and `murmur lab` choose, and leaves space
    /// for the ports above a base port.
    private static final int PORT_MAX = FreePorts.FIRST_PORT - 1_000;

    private static final int TRIES_MAX = 1_000;

    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private Ports() {}

    /// Reserves a port.
    ///
    /// @return false if it is already reserved in this process
    public static boolean claim(int port) {
        return GIVEN.add(port);
    }

    /// Returns distinct free ports. If another process takes a port before it is used, the server for that port
    /// fails to start.
    public static List<Integer> free(int count) throws IOException {
        int limit = Math.min(clientPortMin(), PORT_MAX);
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int tries = 0; held.size() < count; tries++) {
                hold(ThreadLocalRandom.current().nextInt(PORT_MIN, limit), held, tries);
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    private static void hold(int port, List<ServerSocket> held, int tries) throws IOException {
        if (!claim(port)) {
            if (tries >= TRIES_MAX) {
                throw new IOException("found no unused port in " + TRIES_MAX + " tries");
            }
            return;
        }
        try {
            held.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException e) {
            if (tries >= TRIES_MAX) {
                throw new IOException("found no free port in " + TRIES_MAX + " tries", e);
            }
        }
    }

    private static int clientPortMin() throws IOException {
        if (!Files.exists(CLIENT_RANGE)) {
            return CLIENT_PORT_MIN;
        }
        String[] range = Files.readString(CLIENT_RANGE).trim().split("\\s+", -1);
        return Math.max(PORT_MIN + TRIES_MAX, Integer.parseInt(range[0]));
    }

    public static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
