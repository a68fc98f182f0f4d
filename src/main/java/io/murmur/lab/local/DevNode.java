package io.murmur.lab.local;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// The ports and files of one node of a local cluster.
///
/// @param number the node's number, counted from 1
/// @param config the configuration file for `murmur node`
/// @param data the data directory
/// @param log the file that receives the node's output
public record DevNode(int number, Ports ports, Path config, Path data, Path log) {

    public static final String HOST = "127.0.0.1";

    /// The ports of a node.
    ///
    /// @param redis the port for Redis Cluster clients
    /// @param single the plain port, for other Redis clients; 0 if the node's configuration does not set it
    /// @param sentinel the sentinel port; 0 if the node has none
    public record Ports(int redis, int single, int sentinel, int http, int internal) {

        private static final int HTTP_OFFSET = 100;
        private static final int INTERNAL_OFFSET = 200;
        private static final int SINGLE_OFFSET = 300;
        private static final int SENTINEL_OFFSET = 320;

        /// Returns the ports of the node with this number. With a base of 7000, the first node gets 7001, 7301,
        /// 7321, 7101 and 7201.
        public static Ports fromBase(int base, int number) {
            return new Ports(
                    base + number,
                    base + SINGLE_OFFSET + number,
                    base + SENTINEL_OFFSET + number,
                    base + HTTP_OFFSET + number,
                    base + INTERNAL_OFFSET + number);
        }

        /// Reserves free ports, none of which `others` use.
        public static Ports reserve(FreePorts free, List<DevNode> others) throws IOException {
            return new Ports(
                    free.reserveNext(others),
                    free.reserveNext(others),
                    free.reserveNext(others),
                    free.reserveNext(others),
                    free.reserveNext(others));
        }

        /// Returns all ports with their configuration keys.
        public List<Port> all() {
            return List.of(
                    new Port("murmur.ports.redis", redis),
                    new Port("murmur.ports.single", single),
                    new Port("murmur.ports.sentinel", sentinel),
                    new Port("murmur.ports.http", http),
                    new Port("murmur.ports.internal", internal));
        }
    }

    /// A port with its configuration key.
    public record Port(String key, int number) {}

    /// Returns a node whose files are in `directory`.
    public static DevNode inDirectory(Path directory, int number, Ports ports) {
        String name = nameOf(number);
        return new DevNode(
                number,
                ports,
                directory.resolve(name + ".conf"),
                directory.resolve(name),
                directory.resolve(name + ".log"));
    }

    /// Returns the HOCON settings that make this node a member of a cluster of `nodes`.
    public String settings(List<DevNode> nodes, int replicas) {
        String members = nodes.stream()
                .map(node -> ConfigUtil.quoteString(
                        node.name() + "=" + HOST + ":" + node.ports().internal()))
                .collect(Collectors.joining(", "));
        return """
            murmur {
              node { name = "%s", host = "%s", bind = "%s", data = %s }
              ports { redis = %d, single = %d, sentinel = %s, http = %d, internal = %d }
              cluster { nodes = [%s], replicas = %d }
            }
            """.formatted(
                        name(),
                        HOST,
                        HOST,
                        ConfigUtil.quoteString(data.toString()),
                        ports.redis(),
                        ports.single(),
                        ports.sentinel() == 0 ? "off" : Integer.toString(ports.sentinel()),
                        ports.http(),
                        ports.internal(),
                        members,
                        replicas);
    }

    public static String nameOf(int number) {
        return "murmur-" + number;
    }

    public String name() {
        return nameOf(number);
    }
}
