package io.murmur.server.http;

import io.murmur.transport.tls.TlsMode;
import java.util.List;

/// The settings of the HTTP server, which are under `murmur.http` in the configuration.
///
/// @param bindHost the address to listen on
/// @param port the port to listen on; 0 for any free port
/// @param connectionsMax the maximum number of connections; further connections wait in the kernel's backlog
/// @param idleMillis the time after which an idle connection is closed
/// @param browserHosts the host names under which browsers may use a node that needs no password
/// @param allowsRemotePlans whether other machines may change the cluster, with TLS and a password
public record HttpServerSettings(
        String bindHost,
        int port,
        int connectionsMax,
        long idleMillis,
        List<String> browserHosts,
        boolean allowsRemotePlans) {

    private static final int DEFAULT_CONNECTIONS_MAX = 256;
    private static final long DEFAULT_IDLE_MILLIS = 30_000;

    public HttpServerSettings {
        browserHosts = List.copyOf(browserHosts);
        if (bindHost.isBlank()) {
            throw new IllegalArgumentException(
                    "murmur.http.bind-host is empty; it must be a host name or an address, 0.0.0.0 for all");
        }
        requireInRange(port, 0, 65_535, "port");
        requireInRange(connectionsMax, 1, 65_535, "connections-max");
        requireInRange(idleMillis, 1_000, 3_600_000, "idle-timeout");
    }

    /// Creates settings with which only the node's own machine may change the cluster.
    public HttpServerSettings(
            String bindHost, int port, int connectionsMax, long idleMillis, List<String> browserHosts) {
        this(bindHost, port, connectionsMax, idleMillis, browserHosts, false);
    }

    /// Creates settings with the default limits.
    public HttpServerSettings(String bindHost, int port) {
        this(bindHost, port, DEFAULT_CONNECTIONS_MAX, DEFAULT_IDLE_MILLIS, List.of());
    }

    /// Returns settings for any free port on the loopback address.
    public static HttpServerSettings loopback() {
        return new HttpServerSettings("127.0.0.1", 0);
    }

    /// Returns whether other machines may change the cluster. While TLS is optional, they may not, because a request
    /// does not show whether its connection is encrypted.
    boolean allowsRemotePlansWith(TlsMode tls) {
        return allowsRemotePlans && tls == TlsMode.REQUIRED;
    }

    private static void requireInRange(long value, long min, long max, String name) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "murmur.http." + name + " is " + value + "; it must be from " + min + " to " + max);
        }
    }
}
