package io.murmur.cli.dev;

import com.typesafe.config.ConfigUtil;
import io.murmur.node.configuration.BadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The folder of a cluster on this machine, with `murmur-1.conf`, `murmur-1/` and `murmur-1.log` for the first
/// node.
///
/// @param root absolute
record DevDirectory(Path root) {

    /// The most nodes of a cluster. With more, one machine is too slow, and their port numbers could collide.
    static final int NODES_MAX = 9;

    private static final int REPLICAS = 3;

    DevDirectory {
        root = root.toAbsolutePath().normalize();
    }

    DevNode node(int number, DevNode.Ports ports) {
        String name = DevNode.nameOf(number);
        return new DevNode(number, ports, configOf(number), root.resolve(name), root.resolve(name + ".log"));
    }

    private Path configOf(int number) {
        return root.resolve(DevNode.nameOf(number) + ".conf");
    }

    /// The number of nodes that the cluster in this folder has; 0 if there is none.
    int size() {
        return (int) IntStream.rangeClosed(1, NODES_MAX)
                .takeWhile(number -> Files.exists(configOf(number)))
                .count();
    }

    /// Writes the configuration of each node.
    ///
    /// @param shared a file with settings for all nodes, or null
    void write(List<DevNode> nodes, @Nullable Path shared, Map<String, String> environment)
            throws IOException, BadSettings {
        DevNamespaces namespaces = size() == 0 ? DevNamespaces.forNewCluster(shared, environment) : namespaces();
        Files.createDirectories(root);
        String members = nodes.stream()
                .map(node -> quoted(
                        node.name() + "=" + DevNode.HOST + ":" + node.ports().internal()))
                .collect(Collectors.joining(", "));
        String include = shared == null
                ? ""
                : "include required(file(" + quoted(shared.toAbsolutePath().toString()) + "))\n";
        for (DevNode node : nodes) {
            Files.writeString(
                    node.config(),
                    namespaces.settings()
                            + include
                            + """
                            # Written by murmur dev at each start. For settings of your own: --config FILE.
                            murmur {
                              node { name = %s, host = %s, bind = %s, data = %s }
                              ports { redis = %d, single = %d, http = %d, internal = %d }
                              cluster { nodes = [%s], replicas = %d }
                            }
                            """.formatted(
                                            quoted(node.name()),
                                            quoted(DevNode.HOST),
                                            quoted(DevNode.HOST),
                                            quoted(node.data().toString()),
                                            node.ports().redis(),
                                            node.ports().single(),
                                            node.ports().http(),
                                            node.ports().internal(),
                                            members,
                                            Math.min(REPLICAS, nodes.size())));
        }
    }

    /// The namespaces of the cluster that is in this folder.
    DevNamespaces namespaces() throws IOException {
        return DevNamespaces.in(Files.readString(configOf(1)));
    }

    private static String quoted(String text) {
        return ConfigUtil.quoteString(text);
    }
}
