package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The layout of the cluster, as one node reported it in its reply to `KV.TOPOLOGY`. Immutable.
///
/// @param replicas for each partition, the indexes of its nodes in the order in which they are contacted
/// @param namespaces all namespaces, beginning with the default namespace
public record Topology(
        String cluster,
        long epoch,
        Set<String> features,
        List<Node> nodes,
        List<List<Integer>> replicas,
        List<Namespace> namespaces) {

    /// A member of the cluster.
    ///
    /// @param address the member's address. The port is 0 if it is unknown
    /// @param isReachable whether the reporting node can reach this member
    public record Node(String name, Address address, String zone, boolean isReachable) {}

    /// The settings of a namespace.
    ///
    /// @param leaders the node index of each Raft group's leader, or -1 for a group without a known leader. The
    ///     list has one element for all keys, has one element per partition, or is empty
    public record Namespace(String name, String protocol, boolean keepsSiblings, List<Integer> leaders) {

        public boolean isLeaderless() {
            return isActive() || protocol.equals("passive");
        }

        boolean isActive() {
            return protocol.equals("active");
        }

        boolean isPaxos() {
            return protocol.equals("paxos");
        }
    }

    /// Parses the reply to `KV.TOPOLOGY`.
    ///
    /// @throws IllegalStateException if the reply is not a valid topology
    public static Topology parse(Reply reply) {
        Map<String, Reply> fields = reply.asMap();
        Function<String, Reply> field = name -> fields.getOrDefault(name, Reply.NULL);
        Topology topology = new Topology(
                field.apply("cluster").toString(),
                field.apply("epoch").asLong(),
                field.apply("features").asList().stream().map(Reply::toString).collect(Collectors.toUnmodifiableSet()),
                field.apply("nodes").asList().stream().map(Topology::parseNode).toList(),
                field.apply("replicas").asList().stream()
                        .map(Topology::parseIndexes)
                        .toList(),
                field.apply("namespaces").asList().stream()
                        .map(Topology::namespaceOf)
                        .toList());
        if (topology.namespaces().isEmpty() || topology.replicas().isEmpty()) {
            throw new IllegalStateException("the topology has no namespaces or no partitions");
        }
        return topology;
    }

    private static Node parseNode(Reply node) {
        return new Node(
                node.get("name").toString(),
                new Address(node.get("host").toString(), (int) node.get("port").asLong()),
                node.get("zone").toString(),
                node.get("reachable").asLong() != 0);
    }

    private static Namespace namespaceOf(Reply namespace) {
        return new Namespace(
                namespace.get("name").toString(),
                namespace.get("protocol").toString(),
                namespace.get("conflict").toString().equals("siblings"),
                parseIndexes(namespace.get("leaders")));
    }

    private static List<Integer> parseIndexes(Reply list) {
        return list.asList().stream().map(index -> (int) index.asLong()).toList();
    }

    /// Returns the namespace of a key, which is selected by the part before the first colon.
    public Namespace namespaceOf(byte[] key) {
        int colon = 0;
        while (colon < key.length && key[colon] != ':') {
            colon++;
        }
        if (colon < key.length && namespaces.size() > 1) {
            String name = new String(key, 0, colon, StandardCharsets.UTF_8);
            for (Namespace namespace : namespaces) {
                if (namespace.name().equals(name)) {
                    return namespace;
                }
            }
        }
        return namespaces.get(0);
    }

    int partitionOf(byte[] key) {
        return Slots.of(key) * replicas.size() / Slots.COUNT;
    }

    /// Returns whether the reporting node can reach a majority of the nodes. If it cannot, it may itself be cut
    /// off.
    boolean reachesMajority() {
        return 2 * nodes.stream().filter(Node::isReachable).count() > nodes.size();
    }
}
