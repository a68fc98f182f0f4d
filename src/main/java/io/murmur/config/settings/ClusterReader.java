package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.config.ConfigReader;
import io.murmur.server.redis.RedisServerSettings.SinglePort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads `murmur.cluster`, `murmur.node` and `murmur.ports`: the nodes of the cluster, and which of them this node
/// is.
final class ClusterReader {

    private static final String NODES = "nodes";
    private static final int REPLICAS_MAX = 64;
    private static final int PARTITIONS_MAX = 16_384;
    private static final int PORT_MAX = 65_535;
    private static final String SINGLE_PORT_KEY = "single";
    private static final String JOIN_TOKEN = "join-token";
    private static final String TOKEN_FORM = "a word of at most 255 ASCII characters, as murmur plan token prints it";
    /// The plain port for configurations that do not set `murmur.ports.single`, such as those of earlier versions.
    private static final SinglePort DEFAULT_SINGLE_PORT = new SinglePort(7378, false);

    private final ConfigReader cluster;
    private final ConfigReader node;
    private final ConfigReader ports;
    private final Path baseDirectory;
    private final List<NodeAddress> addresses;
    private final String joinToken;

    /// The address of this node if it joins a running cluster and is therefore not among the configured nodes.
    /// Otherwise null.
    private @Nullable NodeAddress joiningAddress;

    /// Reads the configured nodes.
    ///
    /// @param all the settings below `murmur`
    /// @param baseDirectory the directory against which relative paths are resolved
    ClusterReader(ConfigReader all, Path baseDirectory) {
        this.baseDirectory = baseDirectory;
        cluster = all.at("cluster");
        node = all.at("node");
        ports = all.at("ports");
        addresses = readAddresses();
        joinToken = cluster.textOrEmpty(JOIN_TOKEN, TOKEN_FORM);
        if (!joinToken.matches("[!-~]{0,255}")) {
            cluster.problems().add(cluster.pathOf(JOIN_TOKEN) + " must be " + TOKEN_FORM);
        }
    }

    private List<NodeAddress> readAddresses() {
        List<NodeAddress> parsed = new ArrayList<>();
        String allowed = "the list of all nodes, each as " + NodeAddress.FORMAT_DESCRIPTION;
        int problemsBefore = cluster.problems().count();
        List<String> texts = cluster.texts(NODES, allowed);
        for (String text : texts) {
            NodeAddress address = NodeAddress.parse(text);
            if (address == null) {
                addNodesProblem("has \"" + text + "\"; each node must be " + NodeAddress.FORMAT_DESCRIPTION);
            } else if (parsed.stream().anyMatch(other -> other.name().equals(address.name()))) {
                addNodesProblem("has " + address.name() + " twice; each name must be unique");
            } else if (parsed.stream().anyMatch(address::hasSameAddress)) {
                addNodesProblem("has two nodes at " + address.target() + "; each needs an address of its own");
            } else {
                parsed.add(address);
                requireReachable(address, texts.size() == 1);
            }
        }
        // Report an empty list, unless reading the list has already reported a problem.
        if (texts.isEmpty() && cluster.problems().count() == problemsBefore) {
            cluster.reject(NODES, allowed);
        }
        parsed.sort(Comparator.comparing(NodeAddress::name));
        return List.copyOf(parsed);
    }

    private void requireReachable(NodeAddress address, boolean isOnlyNode) {
        String hostProblem = HostName.findProblem(address.host(), isOnlyNode);
        if (hostProblem != null) {
            addNodesProblem("has " + address + ", but " + address.host() + " " + hostProblem);
        }
    }

    private void addNodesProblem(String problem) {
        cluster.problems().add(cluster.pathOf(NODES) + " " + problem);
    }

    int replicas() {
        return cluster.integer("replicas", 1, REPLICAS_MAX);
    }

    /// Reads the settings of the cluster. Returns null if they have problems.
    ///
    /// @param settings the settings of the namespaces as a canonical text
    @Nullable
    ClusterSettings cluster(int replicas, String settings) {
        int problemsBefore = cluster.problems().count();
        int partitions = cluster.integer("partitions", 1, PARTITIONS_MAX);
        List<String> excludedNames =
                cluster.texts("dangerously-form-without", "a list of names of murmur.cluster.nodes");
        boolean joinsAtOnce = cluster.choice("join-at-once", NamespaceReader.SWITCHES);
        if (addresses.isEmpty() || cluster.problems().count() > problemsBefore) {
            return null;
        }
        try {
            List<String> names = addresses.stream().map(NodeAddress::name).toList();
            // A joining node does not form a cluster, so its file may have more replicas than nodes.
            int effectiveReplicas = joiningAddress == null ? replicas : Math.min(replicas, names.size());
            ClusterTerms terms = new ClusterTerms(
                    names, excludedNames, effectiveReplicas, partitions, settings + SettingsText.WITH_DATABASES);
            List<NodeAddress> all = Stream.concat(addresses.stream(), Stream.ofNullable(joiningAddress))
                    .sorted(Comparator.comparing(NodeAddress::name))
                    .toList();
            return new ClusterSettings(terms, all, joinToken, joinsAtOnce);
        } catch (IllegalArgumentException e) {
            cluster.problems().add(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /// Reads the address, the ports and the data directory of this node. The result must not be used if problems were
    /// recorded.
    NodePlace readPlace() {
        String bind = node.text("bind", "an address of this machine, such as 127.0.0.1, or 0.0.0.0 for all");
        int redis = ports.integer("redis", 0, PORT_MAX);
        int http = ports.integer("http", 0, PORT_MAX);
        int internal = ports.integer("internal", 1, PORT_MAX);
        int links = ports.integer("links", 0, PORT_MAX);
        SinglePort single = ports.valueOf(SINGLE_PORT_KEY) == null
                ? DEFAULT_SINGLE_PORT
                : new SinglePort(ports.integer(SINGLE_PORT_KEY, 0, PORT_MAX), true);
        int sentinel = ports.integerOrKeyword("off", 0, "sentinel", 1, PORT_MAX);
        checkDistinct(redis, single, sentinel, http, internal, links);
        NodePlace.BehindProxy proxyPorts = readProxyPorts(links);
        DataLocation data = DataLocation.read(node, baseDirectory);
        boolean isBindSet = node.isSet("bind");
        boolean allowsIoUring = node.choice("io-uring", NamespaceReader.SWITCHES);
        NodeAddress ownAddress = ownAddress(internal);
        // This node has no address, and that problem is already recorded. Return a placeholder, so that reading
        // continues.
        if (ownAddress == null) {
            return new NodePlace(
                    new NodeAddress("", "", internal),
                    bind,
                    isBindSet,
                    redis,
                    single,
                    sentinel,
                    http,
                    links,
                    proxyPorts,
                    data,
                    allowsIoUring);
        }
        if (ownAddress.port() != internal) {
            ports.reject(
                    "internal",
                    ownAddress.port() + ", the port that murmur.cluster.nodes has for " + ownAddress.name());
        }
        String host = ownAddress.host();
        if (node.valueOf("host") != null
                && !HostName.canonical(host).equals(HostName.canonical(node.text("host", host)))) {
            node.reject(
                    "host",
                    host + ", the host that murmur.cluster.nodes has for " + ownAddress.name() + ", or left out");
        }
        return new NodePlace(
                ownAddress, bind, isBindSet, redis, single, sentinel, http, links, proxyPorts, data, allowsIoUring);
    }

    private NodePlace.BehindProxy readProxyPorts(int links) {
        ConfigReader proxyConfig = ports.at("behind-proxy");
        var proxyPorts = new NodePlace.BehindProxy(
                proxyConfig.integer("internal", 0, PORT_MAX), proxyConfig.integer("links", 0, PORT_MAX));
        if (proxyPorts.links() != 0 && links == 0) {
            ports.reject("links", "the port of the proxy, since murmur.ports.behind-proxy.links is set");
        }
        return proxyPorts;
    }

    /// Checks that no port is used twice. Port 0 is exempt, because it selects any free port.
    private void checkDistinct(int redis, SinglePort single, int sentinel, int http, int internal, int links) {
        // Clients of the default plain port must not reach a sentinel instead.
        boolean isSingleFixed = single.isRequired() || single.number() == sentinel;
        int[] fixedPorts = IntStream.of(redis, isSingleFixed ? single.number() : 0, sentinel, http, internal, links)
                .filter(port -> port != 0)
                .toArray();
        if (IntStream.of(fixedPorts).distinct().count() < fixedPorts.length) {
            ports.problems()
                    .add("murmur.ports has redis = " + redis + ", http = " + http + ", internal = " + internal
                            + ", links = " + links + (isSingleFixed ? ", single = " + single.number() : "")
                            + (sentinel == 0 ? "" : ", sentinel = " + sentinel)
                            + "; each must be a port of its own");
        }
    }

    private @Nullable NodeAddress ownAddress(int port) {
        String names =
                String.join(", ", addresses.stream().map(NodeAddress::name).toList());
        String allowed = names.isEmpty() ? "one of murmur.cluster.nodes" : "one of murmur.cluster.nodes: " + names;
        String name = node.text("name", allowed);
        for (NodeAddress address : addresses) {
            if (address.name().equals(name)) {
                return address;
            }
        }
        if (!name.isEmpty() && !joinToken.isEmpty()) {
            joiningAddress = joiningAddress(name, port);
        } else if (!name.isEmpty() && !addresses.isEmpty()) {
            node.reject("name", allowed + "; or set murmur.cluster.join-token to join their cluster");
        }
        return joiningAddress;
    }

    private @Nullable NodeAddress joiningAddress(String name, int port) {
        String host = node.text("host", "the name or address under which the members reach this node, since it joins");
        NodeAddress ownAddress = NodeAddress.parse(name + "=" + host + ":" + port);
        String hostProblem = ownAddress == null ? null : HostName.findProblem(host, false);
        if (ownAddress == null && !host.isEmpty()) {
            node.problems()
                    .add("murmur.node.name, murmur.node.host and murmur.ports.internal must fit "
                            + NodeAddress.FORMAT_DESCRIPTION);
        } else if (hostProblem != null) {
            node.problems().add("murmur.node.host is " + host + ", which " + hostProblem);
        } else if (ownAddress != null && addresses.stream().anyMatch(ownAddress::hasSameAddress)) {
            addNodesProblem("has another node at " + ownAddress.target() + "; each needs an address of its own");
        }
        return ownAddress;
    }
}
