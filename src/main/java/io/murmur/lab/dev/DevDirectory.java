package io.murmur.lab.dev;

import com.typesafe.config.ConfigUtil;
import io.murmur.config.BadSettings;
import io.murmur.lab.Network;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.playground.PlaygroundServer;
import io.murmur.server.http.status.JsonFormat;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// The directory of a development cluster. For the first node it contains `murmur-1.conf`, `murmur-1/` and
/// `murmur-1.log`, and likewise for the others. `network.json` has the simulated network, if there is one.
///
/// @param root the absolute path of the directory
public record DevDirectory(Path root) {

    /// The maximum number of nodes. With more nodes, one machine is too slow and the port numbers could collide.
    public static final int NODES_MAX = 9;

    /// With this setting, valkey-glide accepts both the first node alone and the list of all nodes.
    private static final String ONE_MASTER = "murmur.redis.masters = one\n";

    private static final int REPLICAS = 3;
    /// Lets the client-side caches of Jedis and redis-py work. It precedes the user's settings, which may override it.
    private static final String SERVER_NAME = "murmur.redis.server-name = redis\n";

    private static final String NETWORK_FILE = "network.json";

    /// This empty file says that the nodes form two linked clusters.
    private static final String REGIONS_FILE = "two-regions";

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
        // An existing cluster also keeps the roles that its programs have seen.
        String masters = nodeCount() == 0 || Files.readString(configOf(1)).contains(ONE_MASTER) ? ONE_MASTER : "";
        Files.createDirectories(root);
        String include = sharedConfig == null
                ? ""
                : "include required(file(" + quote(sharedConfig.toAbsolutePath().toString()) + "))\n";
        for (DevNode node : nodes) {
            List<DevNode> members =
                    hasTwoRegions() ? TwoRegions.split(nodes).get(nodes.indexOf(node) / (nodes.size() / 2)) : nodes;
            Files.writeString(
                    node.config(),
                    namespaces.settings() + (hasPlayground ? PlaygroundServer.clusterSettings() : "") + masters
                            + SERVER_NAME + include
                            + "# Written by murmur dev at each start. For settings of your own: --config FILE.\n"
                            + node.settings(members, Math.min(REPLICAS, members.size())));
        }
    }

    public boolean hasTwoRegions() {
        return Files.exists(root.resolve(REGIONS_FILE));
    }

    /// Makes the nodes of this new directory form two regions.
    public void useTwoRegions() throws IOException {
        Files.writeString(Files.createDirectories(root).resolve(REGIONS_FILE), "");
    }

    /// Returns whether the cluster in this directory was formed with the settings of the playground.
    public boolean hasPlayground() throws IOException {
        return nodeCount() > 0 && Files.readString(configOf(1)).contains(PlaygroundServer.clusterSettings());
    }

    /// Returns the namespaces of the cluster in this directory.
    public DevNamespaces namespaces() throws IOException {
        return DevNamespaces.detect(Files.readString(configOf(1)));
    }

    /// Returns the network that an earlier start has saved, or null if there is none.
    public @Nullable Network network() throws IOException, CommandFailed {
        Path file = root.resolve(NETWORK_FILE);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            Network network = JsonFormat.builder().build().readValue(Files.readAllBytes(file), Network.class);
            if (network != null && network.size() == nodeCount()) {
                return network;
            }
        } catch (JacksonException _) {
            // The message below also covers a file that cannot be parsed.
        }
        throw new CommandFailed(
                ExitCode.USAGE,
                file + " does not describe a network of " + nodeCount() + " sites. Delete it, or give --profile.");
    }

    /// Saves the network for later starts.
    public void saveNetwork(Network network) throws IOException {
        Files.writeString(root.resolve(NETWORK_FILE), Json.format(network));
    }

    private static String quote(String text) {
        return ConfigUtil.quoteString(text);
    }
}
