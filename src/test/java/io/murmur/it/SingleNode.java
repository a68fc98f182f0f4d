package io.murmur.it;

import io.murmur.load.target.Ports;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One node on free loopback ports, and its configuration.
///
/// @param nodes the number of nodes that the cluster declares. This node is the first of them.
record SingleNode(Path data, List<Integer> ports, int nodes) {

    private static final int PURPOSES = 3;
    private static final int PATIENCE_MILLIS = 2_000;

    /// Creates a node that forms a single-node cluster.
    static SingleNode on(Path data) throws IOException {
        return of(data, 1);
    }

    /// Creates the first of `nodes` declared nodes.
    static SingleNode of(Path data, int nodes) throws IOException {
        return new SingleNode(data, Ports.free(PURPOSES + nodes - 1), nodes);
    }

    String configuration() {
        String members = IntStream.range(0, nodes)
                .mapToObj(node -> "\"n" + node + "=127.0.0.1:" + ports.get(PURPOSES - 1 + node) + "\"")
                .collect(Collectors.joining(", "));
        return """
            murmur {
              node { name = n0, host = "127.0.0.1", data = "%s" }
              ports { redis = %d, http = %d, internal = %d }
              cluster { nodes = [%s], replicas = %d }
              formation.founder-wait = 0 s
            }
            """.formatted(data.toAbsolutePath(), ports.get(0), ports.get(1), ports.get(2), members, nodes);
    }

    InetSocketAddress redisAddress() {
        return Ports.loopback(ports.get(0));
    }

    int redisPort() {
        return ports.get(0);
    }

    int httpPort() {
        return ports.get(1);
    }

    /// Returns the option that directs a command of `bin/murmur` to this node.
    String addressOption() {
        return "--address=127.0.0.1:" + httpPort();
    }

    NodeStatus status() throws IOException {
        return StatusJson.read(page("/status").getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the response of `/health/ready`, or an empty string if there is no response.
    String health() {
        return page("/health/ready");
    }

    /// Returns whether the clocks and Merkle trees of all replicas are equal. It costs less than `murmur verify`.
    boolean findsReplicasEqual() throws IOException {
        String report = page("/verify?read=false");
        return report.contains("\"verdict\"")
                && StatusJson.readVerification(report.getBytes(StandardCharsets.UTF_8))
                        .verdict()
                        .equals(Verification.AGREED);
    }

    private String page(String path) {
        try {
            URI page = URI.create("http://127.0.0.1:" + ports.get(1) + path);
            HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
            connection.setConnectTimeout(PATIENCE_MILLIS);
            connection.setReadTimeout(PATIENCE_MILLIS);
            connection.setRequestProperty("Connection", "close");
            boolean isError = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream body = isError ? connection.getErrorStream() : connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException nobody) {
            return "";
        }
    }

    boolean isReady() {
        return health().contains("\"ready\":true");
    }
}
