package io.murmur.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The addresses and the log of one node of a [MurmurCluster]. A restarted node keeps its ports.
public final class MurmurNode {

    private final int port;
    private final int clusterPort;
    private final int sentinelPort;
    private final int httpPort;
    private final Path log;
    private final Security security;

    /// @param description the result of the request `describe`
    MurmurNode(String description, Security security) {
        String[] fields = description.split(" ", 5);
        this.port = Integer.parseInt(fields[0]);
        this.clusterPort = Integer.parseInt(fields[1]);
        this.sentinelPort = Integer.parseInt(fields[2]);
        this.httpPort = Integer.parseInt(fields[3]);
        this.log = Path.of(fields[4]);
        this.security = security;
    }

    /// Returns the loopback address on which the node listens.
    public String host() {
        return "127.0.0.1";
    }

    /// Returns the port for ordinary Redis clients.
    public int port() {
        return port;
    }

    /// Returns the port for Redis Cluster clients.
    public int clusterPort() {
        return clusterPort;
    }

    /// Returns the port for Sentinel clients.
    public int sentinelPort() {
        return sentinelPort;
    }

    /// Returns the port of the dashboard, the metrics and the health checks.
    public int httpPort() {
        return httpPort;
    }

    /// Returns a URL with which Murmur's client uses only this node, and so stays on its side of a partition.
    public String url() {
        return security.murmurUrl(host() + ":" + port, "seeds-only=true");
    }

    /// Returns the URL of [#port] for Redis clients such as Jedis and Lettuce, with the password if there is one.
    /// With TLS, they also need [MurmurCluster#sslContext] or [MurmurCluster#authorityFile].
    public String redisUrl() {
        return security.redisUrl(host() + ":" + port);
    }

    /// Returns all that the node has logged. The log is deleted when the cluster stops.
    public String log() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
