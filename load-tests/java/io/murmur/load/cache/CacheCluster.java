package io.murmur.load.cache;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.Sizes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The nodes of a cache test, and the sizes that they report.
final class CacheCluster {

    /// The nodes that form the cluster. Further nodes of the fleet can join it.
    static final List<Integer> FOUNDERS = List.of(0, 1, 2);

    static final int TIMEOUT_MILLIS = 30_000;

    private static final long WAIT_MILLIS_MAX = 300_000;

    /// The keys that a scan has found, and the bytes of their names and values.
    record Count(long keys, long bytes) {}

    private final MurmurFleet fleet;
    private final AdminClient admin;

    CacheCluster(MurmurFleet fleet, Path program) throws IOException {
        this.fleet = fleet;
        this.admin = new AdminClient(fleet, program, Ports.free(fleet.size()), List.of(), WAIT_MILLIS_MAX);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.configure(node, "murmur.ports.single = " + admin.plainPorts().get(node) + "\n");
            fleet.list(node, FOUNDERS);
        }
    }

    MurmurFleet fleet() {
        return fleet;
    }

    AdminClient admin() {
        return admin;
    }

    /// Starts nodes, and waits until they are ready.
    void start(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            fleet.start(node);
        }
        for (int node : nodes) {
            admin.awaitReady(node);
        }
    }

    /// Returns the plain ports of these nodes.
    List<InetSocketAddress> addresses(List<Integer> nodes) {
        return nodes.stream().map(admin.plainPorts()::get).map(Ports::loopback).toList();
    }

    Sizes sizes(int node) throws IOException {
        Sizes sizes = admin.status(node).sizes();
        if (sizes == null) {
            throw new IOException("node " + node + " reports no sizes");
        }
        return sizes;
    }

    static Sizes.Size sizeOf(String namespace, Sizes sizes) {
        return sizes.namespaces().stream()
                .filter(size -> size.name().equals(namespace))
                .findFirst()
                .orElseThrow();
    }

    /// Counts the strings of a namespace by scanning it, without the help of the reported sizes.
    Count count(int node, String namespace) throws IOException {
        Set<String> seen = new HashSet<>();
        long keys = 0;
        long bytes = 0;
        try (RespClient client = new RespClient(addresses(List.of(node)).getFirst(), TIMEOUT_MILLIS)) {
            String cursor = "0";
            do {
                client.send("SCAN", cursor, "MATCH", namespace + ":*", "COUNT", "500");
                Reply reply = client.answer();
                if (!(reply instanceof Reply.Array(var parts) && parts.getLast() instanceof Reply.Array(var names))) {
                    throw new IOException("SCAN was answered with " + reply);
                }
                cursor = parts.getFirst().toString();
                List<String> page = names.stream()
                        .map(Reply::toString)
                        .filter(name -> !seen.contains(name))
                        .toList();
                seen.addAll(page);
                client.sendAll(
                        page.stream().map(name -> List.of("STRLEN", name)).toList());
                for (String name : page) {
                    long length = Long.parseLong(String.valueOf(client.receive()));
                    // A key that was evicted after the scan listed it has the length 0.
                    keys += length > 0 ? 1 : 0;
                    bytes += length > 0 ? name.length() + length : 0;
                }
            } while (!cursor.equals("0"));
        }
        return new Count(keys, bytes);
    }
}
