package io.murmur.node.settings;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.node.configuration.ConfigReader;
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
    private static final String SINGLE = "single";
    private static final String JOIN_TOKEN = "join-token";
    private static final String TOKEN_FORM = "a word of at most 255 ASCII characters, as murmur plan token prints it";
    /// The plain port for configurations that do not set `murmur.ports.single`, such as those of earlier versions.
    private static final SinglePort DEFAULT_SINGLE_PORT = new SinglePort(7378, false);

    private final ConfigReader cluster;
    private final ConfigReader node;
    private final ConfigReader ports;
    private final Path base;
    private final List<NodeAddress> addresses;
    private final String joinToken;

    /// The address of this node if it joins a running cluster and is therefore not among the configured nodes.
    /// Otherwise null.
    private @Nullable NodeAddress joining;

    /// Reads the configured nodes.
    ///
    /// @param all the settings below `murmur`
    /// @param base the directory against which relative paths are resolved
    ClusterReader(ConfigReader all, Path base) {
        this.base = base;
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
        List<NodeAddress> found = new ArrayList<>();
        String allowed = "the list of all nodes, each as " + NodeAddress.FORM;
        int before = cluster.problems().count();
        List<String> texts = cluster.texts(NODES, allowed);
        for (String text : texts) {
            NodeAddress address = NodeAddress.parse(text);
            if (address == null) {
                addNodesProblem("has \"" + text + "\"; each node must be " + NodeAddress.FORM);
            } else if (found.stream().anyMatch(other -> other.name().equals(address.name()))) {
                addNodesProblem("has " + address.name() + " twice; each name must be unique");
            } else if (found.stream().anyMatch(address::isAt)) {
                addNodesProblem("has two nodes at " + address.target() + "; each needs an address of its own");
            } else {
                found.add(address);
                requireReachable(address, texts.size() == 1);
            }
        }
        // Report an empty list, unless reading the list has already reported a problem.
        if (texts.isEmpty() && cluster.problems().count() == before) {
            cluster.refuse(NODES, allowed);
        }
        found.sort(Comparator.comparing(NodeAddress::name));
        return List.copyOf(found);
    }

    private void requireReachable(NodeAddress address, boolean alone) {
        String flaw = HostName.flaw(address.host(), alone);
        if (flaw != null) {
            addNodesProblem("has " + address + ", but " + address.host() + " " + flaw);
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
        int before = cluster.problems().count();
        int partitions = cluster.integer("partitions", 1, PARTITIONS_MAX);
        List<String> leftOut = cluster.texts("dangerously-form-without", "a list of names of murmur.cluster.nodes");
        boolean joinsAtOnce = cluster.choice("join-at-once", NamespaceReader.SWITCHES);
        if (addresses.isEmpty() || cluster.problems().count() > before) {
            return null;
        }
        try {
            List<String> names = addresses.stream().map(NodeAddress::name).toList();
            // A joining node does not form a cluster, so its file may have more replicas than nodes.
            int possible = joining == null ? replicas : Math.min(replicas, names.size());
            ClusterTerms terms =
                    new ClusterTerms(names, leftOut, possible, partitions, settings + SettingsText.WITH_DATABASES);
            List<NodeAddress> all = Stream.concat(addresses.stream(), Stream.ofNullable(joining))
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
    NodePlace place() {
        String bind = node.text("bind", "an address of this machine, such as 127.0.0.1, or 0.0.0.0 for all");
        int redis = ports.integer("redis", 0, PORT_MAX);
        int http = ports.integer("http", 0, PORT_MAX);
        int internal = ports.integer("internal", 1, PORT_MAX);
        int links = ports.integer("links", 0, PORT_MAX);
        SinglePort single = ports.valueOf(SINGLE) == null
                ? DEFAULT_SINGLE_PORT
                : new SinglePort(ports.integer(SINGLE, 0, PORT_MAX), true);
        checkDistinct(redis, single, http, internal, links);
        NodePlace.BehindProxy proxied = behindProxy(links);
        DataLocation data = DataLocation.read(node, base);
        boolean isBindChosen = node.isSet("bind");
        NodeAddress own = ownAddress(internal);
        // This node has no address, and that problem is already recorded. Return a placeholder, so that reading
        // continues.
        if (own == null) {
            return new NodePlace(
                    new NodeAddress("", "", internal), bind, isBindChosen, redis, single, http, links, proxied, data);
        }
        if (own.port() != internal) {
            ports.refuse("internal", own.port() + ", the port that murmur.cluster.nodes has for " + own.name());
        }
        String host = own.host();
        if (node.valueOf("host") != null
                && !HostName.canonical(host).equals(HostName.canonical(node.text("host", host)))) {
            node.refuse("host", host + ", the host that murmur.cluster.nodes has for " + own.name() + ", or left out");
        }
        return new NodePlace(own, bind, isBindChosen, redis, single, http, links, proxied, data);
    }

    private NodePlace.BehindProxy behindProxy(int links) {
        ConfigReader inner = ports.at("behind-proxy");
        var proxied =
                new NodePlace.BehindProxy(inner.integer("internal", 0, PORT_MAX), inner.integer("links", 0, PORT_MAX));
        if (proxied.links() != 0 && links == 0) {
            ports.refuse("links", "the port of the proxy, since murmur.ports.behind-proxy.links is set");
        }
        return proxied;
    }

    /// Checks that no port is used twice. Port 0 is exempt, because it selects any free port.
    private void checkDistinct(int redis, SinglePort single, int http, int internal, int links) {
        int[] chosen = IntStream.of(redis, single.isRequired() ? single.number() : 0, http, internal, links)
                .filter(port -> port != 0)
                .toArray();
        if (IntStream.of(chosen).distinct().count() < chosen.length) {
            ports.problems()
                    .add("murmur.ports has redis = " + redis + ", http = " + http + ", internal = " + internal
                            + ", links = " + links + (single.isRequired() ? ", single = " + single.number() : "")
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
            joining = joiningAddress(name, port);
        } else if (!name.isEmpty() && !addresses.isEmpty()) {
            node.refuse("name", allowed + "; or set murmur.cluster.join-token to join their cluster");
        }
        return joining;
    }

    private @Nullable NodeAddress joiningAddress(String name, int port) {
        String host = node.text("host", "the name or address under which the members reach this node, since it joins");
        NodeAddress own = NodeAddress.parse(name + "=" + host + ":" + port);
        String flaw = own == null ? null : HostName.flaw(host, false);
        if (own == null && !host.isEmpty()) {
            node.problems()
                    .add("murmur.node.name, murmur.node.host and murmur.ports.internal must fit " + NodeAddress.FORM);
        } else if (flaw != null) {
            node.problems().add("murmur.node.host is " + host + ", which " + flaw);
        } else if (own != null && addresses.stream().anyMatch(own::isAt)) {
            addNodesProblem("has another node at " + own.target() + "; each needs an address of its own");
        }
        return own;
    }
}
