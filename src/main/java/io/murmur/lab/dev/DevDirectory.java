package io.murmur.lab.dev;

import com.typesafe.config.ConfigUtil;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.playground.PlaygroundServer;
import io.murmur.node.configuration.BadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The directory of a development cluster. For the first node it contains `murmur-1.conf`, `murmur-1/` and
/// `murmur-1.log`, and likewise for the others.
///
/// @param root the absolute path of the directory
public record DevDirectory(Path root) {

    /// The maximum number of nodes. With more nodes, one machine is too slow and the port numbers could collide.
    public static final int NODES_MAX = 9;

    private static final int REPLICAS = 3;

    public DevDirectory {
        root = root.toAbsolutePath().normalize();
    }

    public DevNode node(int number, DevNode.Ports ports) {
        return DevNode.inDirectory(root, number, ports);
    }

    private Path configOf(int number) {
        return root.resolve(DevNode.nameOf(number) + ".conf");
    }

    /// Returns the number of nodes of the cluster in this directory, or 0 if there is no cluster.
    public int nodeCount() {
        return (int) IntStream.rangeClosed(1, NODES_MAX)
                .takeWhile(number -> Files.exists(configOf(number)))
                .count();
    }

    /// Writes the configuration of each node.
    ///
    /// @param sharedConfig a file with settings for all nodes, or null
    /// @param hasPlayground whether to write the settings of the playground
    public void writeConfigs(
            List<DevNode> nodes, @Nullable Path sharedConfig, Map<String, String> environment, boolean hasPlayground)
            throws IOException, BadSettings {
        // An existing cluster keeps the namespaces that it was formed with.
        DevNamespaces namespaces =
                nodeCount() == 0 ? DevNamespaces.forNewCluster(sharedConfig, environment) : namespaces();
        Files.createDirectories(root);
        String include = sharedConfig == null
                ? ""
                : "include required(file(" + quote(sharedConfig.toAbsolutePath().toString()) + "))\n";
        for (DevNode node : nodes) {
            Files.writeString(
                    node.config(),
                    namespaces.settings() + (hasPlayground ? PlaygroundServer.clusterSettings() : "") + include
                            + "# Written by murmur dev at each start. For settings of your own: --config FILE.\n"
                            + node.settings(nodes, Math.min(REPLICAS, nodes.size())));
        }
    }

    /// Returns whether the cluster in this directory was formed with the settings of the playground.
    public boolean hasPlayground() throws IOException {
        return nodeCount() > 0 && Files.readString(configOf(1)).contains(PlaygroundServer.clusterSettings());
    }

    /// Returns the namespaces of the cluster in this directory.
    public DevNamespaces namespaces() throws IOException {
        return DevNamespaces.detect(Files.readString(configOf(1)));
    }

    private static String quote(String text) {
        return ConfigUtil.quoteString(text);
    }
}
