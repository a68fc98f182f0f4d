package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The layout of the cluster, as one node reported it in its reply to `KV.TOPOLOGY`. Immutable.
///
/// @param replicas for each partition, the indexes of its nodes in the order in which they are contacted
/// @param namespaces all namespaces, beginning with the default namespace
/// @param linkNanos the known round-trip times from the reporting node to the members, by their names
public record Topology(
        String cluster,
        long epoch,
        Set<String> features,
        List<Node> nodes,
        List<List<Integer>> replicas,
        List<Namespace> namespaces,
        Map<String, Long> linkNanos) {

    private static final String LOCAL_READS_FEATURE = "local-reads";
    private static final String SEQUENCED_FEATURE = "sequenced-once";

    /// A member of the cluster.
    ///
    /// @param address the member's address. The port is 0 if it is unknown
    /// @param isReachable whether the reporting node can reach this member
    public record Node(String name, Address address, String zone, boolean isReachable) {}

    /// The settings of a namespace.
    ///
    /// @param leaders the node index of each Raft group's leader, or -1 for a group without a known leader. The
    ///     list has one element for all keys, has one element per partition, or is empty
    /// @param voters the node indexes of the replicas if one Raft group has all keys. It is empty for other
    ///     namespaces, and if the server does not report them
    /// @param readsStale whether reads are stale unless the client asks for something else
    /// @param evictable for each database, the keys that a size limit may evict. It is empty if there are none
    public record Namespace(
            String name,
            String protocol,
            boolean keepsSiblings,
            boolean isTwoPhase,
            boolean readsStale,
            boolean hasLargerReadQuorum,
            List<Integer> leaders,
            List<Integer> voters,
            List<String> evictable) {

        /// Returns whether a size limit may evict keys that have no expiry time.
        public boolean evictsAllKeysIn(int database) {
            return database < evictable.size() && evictable.get(database).equals("all");
        }

        public boolean isPassive() {
            return isLeaderless() && !isActive();
        }

        public boolean isLeaderless() {
            return isActive() || protocol.equals("passive");
        }

        boolean isActive() {
            return protocol.equals("active");
        }

        boolean isRaft() {
            return protocol.equals("raft");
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
        List<Node> nodes =
                field.apply("nodes").asList().stream().map(Topology::parseNode).toList();
        Topology topology = new Topology(
                field.apply("cluster").toString(),
                field.apply("epoch").asLong(),
                field.apply("features").asList().stream().map(Reply::toString).collect(Collectors.toUnmodifiableSet()),
                nodes,
                field.apply("replicas").asList().stream()
                        .map(Topology::parseIndexes)
                        .toList(),
                field.apply("namespaces").asList().stream()
                        .map(Topology::namespaceOf)
                        .toList(),
                parseLinks(field.apply("round-trip-micros").asList(), nodes));
        if (topology.namespaces().isEmpty() || topology.replicas().isEmpty()) {
            throw new IllegalStateException("the topology has no namespaces or no partitions");
        }
        return topology;
    }

    private static Map<String, Long> parseLinks(List<Reply> micros, List<Node> nodes) {
        Map<String, Long> links = new HashMap<>();
        for (int index = 0; index < Math.min(micros.size(), nodes.size()); index++) {
            long linkMicros = micros.get(index).asLong();
            if (linkMicros >= 0) {
                links.put(nodes.get(index).name(), TimeUnit.MICROSECONDS.toNanos(linkMicros));
            }
        }
        return Map.copyOf(links);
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
                namespace.get("commit").toString().equals("two-phase"),
                namespace.get("stale-reads").equals(Reply.integer(1)),
                namespace.get("larger-read-quorum").equals(Reply.integer(1)),
                parseIndexes(namespace.get("leaders")),
                parseIndexes(namespace.get("voters")),
                namespace.get("evictable").asList().stream()
                        .map(Reply::toString)
                        .toList());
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

    /// Returns whether these keys are leaderless and in several slots or namespaces. A node executes a transaction on
    /// them in independent parts.
    public boolean splitsTransactionOn(List<byte[]> keys) {
        return keys.stream().allMatch(key -> namespaceOf(key).isLeaderless())
                && keys.stream()
                                .map(key ->
                                        Slots.of(key) + " " + namespaceOf(key).name())
                                .distinct()
                                .count()
                        > 1;
    }

    /// Returns whether all members support `KV.ONCE` with a sequence number, and at the end of a transaction.
    boolean hasSequencedOnce() {
        return features.contains(SEQUENCED_FEATURE);
    }

    /// Returns a name that is the same for keys that can share a transaction within one Raft group. Returns null if
    /// the key cannot be in a transaction that is safe to retry.
    @Nullable
    String transactionScopeOf(byte[] key) {
        Namespace namespace = namespaceOf(key);
        if (!namespace.isRaft() || !hasSequencedOnce()) {
            return null;
        }
        return namespace.leaders().size() == 1 ? namespace.name() : namespace.name() + ":" + Slots.of(key);
    }

    /// Returns whether the key is leaderless, and a transaction on it succeeds whenever a write does. With R > W it
    /// does not, because it reads first.
    boolean hasLeaderlessTransactionsOn(byte[] key) {
        Namespace namespace = namespaceOf(key);
        return features.contains("leaderless-commands") && namespace.isLeaderless() && !namespace.hasLargerReadQuorum();
    }

    /// Returns whether all members support local sessions and `KV.READS`.
    public boolean hasLocalReads() {
        return features.contains(LOCAL_READS_FEATURE);
    }

    /// Returns whether a read may be stale because of the settings of a namespace. A read without keys, such as
    /// `SCAN`, can concern every namespace.
    public boolean mayReadStale(Command read) {
        for (Namespace namespace : namespaces) {
            if (namespace.readsStale()) {
                return read.keys().isEmpty()
                        || read.keys().stream().anyMatch(key -> namespaceOf(key).readsStale());
            }
        }
        return false;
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
