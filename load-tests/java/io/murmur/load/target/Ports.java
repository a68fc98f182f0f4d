package io.murmur.load.target;

import io.murmur.lab.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/// Finds free ports on the loopback address.
///
/// The ports are below the range that the kernel assigns to clients. Otherwise a client that connects to a dead
/// server's port could get that same port for its own end. The client would then be connected to itself, and the
/// server could not restart.
///
/// A port stays [reserved][FreePorts] until this JVM exits. So no test in this or another JVM gets it before it is
/// bound, or while its server restarts.
public final class Ports {

    private static final Path CLIENT_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final int CLIENT_PORT_MIN = 32_768;
    private static final int PORT_MIN = 10_000;

    /// The highest port. It stays clear of the ports that `murmur dev` and `murmur lab` choose, and leaves space
    /// for the ports above a base port.
    private static final int PORT_MAX = FreePorts.FIRST_PORT - 1_000;

    private static final int TRIES_MAX = 1_000;

    private static final FreePorts RESERVED = new FreePorts();

    private Ports() {}

    /// Reserves and returns distinct free ports.
    public static List<Integer> free(int count) throws IOException {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            ports.add(freeBase(List.of(0)));
        }
        return List.copyOf(ports);
    }

    /// Reserves all ports that `murmur dev` derives from `--base-port` for up to two regions, and returns that base.
    public static int freeDevBase() throws IOException {
        IntStream nodes =
                IntStream.of(0, 100, 200, 300, 320).flatMap(offset -> IntStream.rangeClosed(offset, offset + 6));
        IntStream links = IntStream.of(311, 312);
        return freeBase(IntStream.concat(nodes, links).boxed().toList());
    }

    /// Reserves the ports at the given offsets from a base port, and returns that base.
    private static synchronized int freeBase(List<Integer> offsets) throws IOException {
        int limit = Math.min(clientPortMin(), PORT_MAX);
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            int base = ThreadLocalRandom.current().nextInt(PORT_MIN, limit);
            if (offsets.stream().allMatch(offset -> RESERVED.reserve(base + offset))) {
                return base;
            }
        }
        throw new IOException("found no free port in " + TRIES_MAX + " tries");
    }

    private static int clientPortMin() throws IOException {
        if (!Files.exists(CLIENT_RANGE)) {
            return CLIENT_PORT_MIN;
        }
        // This file must be read in one call. `readString` would return only its first byte.
        String[] range = Files.readAllLines(CLIENT_RANGE).getFirst().trim().split("\\s+", -1);
        return Math.max(PORT_MIN + TRIES_MAX, Integer.parseInt(range[0]));
    }

    public static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
