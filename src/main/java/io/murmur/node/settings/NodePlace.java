package io.murmur.node.settings;

import io.murmur.server.redis.RedisServerSettings;
import java.nio.file.Path;

/// The identity of a node, its ports and its data directory.
///
/// @param address its own entry among the configured nodes
/// @param bindHost the address on which its servers listen
/// @param bindIsChosen whether that address is set explicitly
/// @param redisPort 0 for any free port
/// @param singlePort for clients that do not support Redis Cluster
/// @param httpPort 0 for any free port
/// @param linkPort 0 for any free port
/// @param behindProxy the ports on which it listens in place of those that other nodes connect to
/// @param folder the location of its data directory
public record NodePlace(
        NodeAddress address,
        String bindHost,
        boolean bindIsChosen,
        int redisPort,
        RedisServerSettings.SinglePort singlePort,
        int httpPort,
        int linkPort,
        BehindProxy behindProxy,
        DataLocation folder) {

    /// The ports to which a proxy forwards the connections of other nodes. Each is 0 if there is no proxy.
    public record BehindProxy(int internal, int links) {}

    public String name() {
        return address.name();
    }

    /// The absolute path of the data directory.
    public Path data() {
        return folder.path();
    }

    public int internalPort() {
        return address.port();
    }

    /// The port on which Pekko's remoting listens.
    public int internalListenPort() {
        return behindProxy.internal() == 0 ? internalPort() : behindProxy.internal();
    }

    /// The port on which links are accepted; 0 for any free port.
    public int linkListenPort() {
        return behindProxy.links() == 0 ? linkPort : behindProxy.links();
    }
}
