package io.murmur.config.settings;

import io.murmur.server.redis.RedisServerSettings;
import java.nio.file.Path;

/// The name, addresses, ports and data directory of this node.
///
/// @param address this node's entry among the configured nodes
/// @param bindHost the address on which the node's servers listen
/// @param isBindHostSet whether `bindHost` is set explicitly
/// @param redisPort the port for Redis Cluster clients, or 0 for any free port
/// @param singlePort the plain port, for clients that do not support Redis Cluster
/// @param sentinelPort the port that acts only as a Redis Sentinel, or 0 if the node has none
/// @param httpPort the port of the HTTP server, or 0 for any free port
/// @param linkPort the port for links from other nodes, or 0 for any free port
/// @param behindProxy the ports on which the node listens if a proxy has the ports that other nodes connect to
/// @param dataLocation the location of the data directory
/// @param allowsIoUring whether the sockets of these ports use io_uring where it is available
public record NodePlace(
        NodeAddress address,
        String bindHost,
        boolean isBindHostSet,
        int redisPort,
        RedisServerSettings.SinglePort singlePort,
        int sentinelPort,
        int httpPort,
        int linkPort,
        BehindProxy behindProxy,
        DataLocation dataLocation,
        boolean allowsIoUring) {

    /// The ports to which a proxy forwards the connections of other nodes. Each port is 0 if there is no proxy.
    public record BehindProxy(int internal, int links) {}

    public String name() {
        return address.name();
    }

    /// Returns the absolute path of the data directory.
    public Path data() {
        return dataLocation.path();
    }

    public int internalPort() {
        return address.port();
    }

    /// Returns the port on which Pekko remoting listens.
    public int internalListenPort() {
        return behindProxy.internal() == 0 ? internalPort() : behindProxy.internal();
    }

    /// Returns the port on which the node accepts links, or 0 for any free port.
    public int linkListenPort() {
        return behindProxy.links() == 0 ? linkPort : behindProxy.links();
    }
}
