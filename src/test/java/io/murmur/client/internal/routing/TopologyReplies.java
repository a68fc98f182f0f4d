package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds replies to `KV.TOPOLOGY`. The default namespace uses `raft` with one group for all keys. The other
/// namespaces are `spread`, `paxos`, `active` and `read-all`. The replicas of partition p are on consecutive nodes,
/// starting at node p.
final class TopologyReplies {

    static final int PARTITIONS = 8;

    private TopologyReplies() {}

    /// The consensus groups of a cluster.
    ///
    /// @param leader the leader of the default namespace, whose other replicas are on the following nodes
    /// @param spreadLeaders the leader of each partition of `spread`
    /// @param proposers the proposer of each partition of `paxos`, or an empty list if they are not reported
    /// @param readsStale whether the default namespace has `reads = stale`
    record Groups(int replicas, int leader, List<Integer> spreadLeaders, List<Integer> proposers, boolean readsStale) {}

    /// Returns the topology reply for the given nodes.
    ///
    /// @param linkMillis the round trip from the replying node to each node
    static Reply of(
            String cluster,
            long epoch,
            List<String> features,
            List<Topology.Node> nodes,
            Groups groups,
            IntUnaryOperator linkMillis) {
        int size = nodes.size();
        IntFunction<Object> replicasFrom =
                first -> list(Math.min(groups.replicas(), size), place -> (first + place) % size);
        Reply together = map(
                "name",
                "default",
                "protocol",
                "raft",
                "leaders",
                list(1, _ -> groups.leader()),
                "voters",
                replicasFrom.apply(groups.leader()),
                "stale-reads",
                groups.readsStale() ? 1 : 0);
        return map(
                "cluster", cluster,
                "epoch", epoch,
                "features", list(features.size(), features::get),
                "nodes", list(size, index -> node(nodes.get(index))),
                "replicas", list(PARTITIONS, replicasFrom),
                "round-trip-micros", list(size, index -> 1_000 * linkMillis.applyAsInt(index)),
                "namespaces",
                        Reply.list(List.of(
                                together,
                                namespace("spread", "raft", groups.spreadLeaders()),
                                namespace("paxos", "paxos", groups.proposers()),
                                namespace("active", "active", List.of()),
                                map("name", "read-all", "protocol", "active", "larger-read-quorum", 1))));
    }

    /// Returns a node for each partition. For partition p it is node `p + offset`, modulo the number of nodes.
    static List<Integer> shifted(int offset, int nodes) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> (partition + offset) % nodes)
                .toList();
    }

    static int partitionOf(String key) {
        return Slots.of(Command.bytes(key)) * PARTITIONS / Slots.COUNT;
    }

    private static Reply node(Topology.Node node) {
        return map(
                "name", node.name(),
                "host", node.address().host(),
                "port", node.address().port(),
                "zone", node.zone(),
                "reachable", node.isReachable() ? 1 : 0);
    }

    private static Reply namespace(String name, String protocol, List<Integer> leaders) {
        Reply indexes = list(leaders.size(), leaders::get);
        return map("name", name, "protocol", protocol, "conflict", "siblings", "leaders", indexes);
    }

    private static Reply list(int size, IntFunction<Object> element) {
        return Reply.list(IntStream.range(0, size)
                .mapToObj(element)
                .map(TopologyReplies::replyOf)
                .toList());
    }

    private static Reply map(Object... namesAndValues) {
        return Reply.map(Stream.of(namesAndValues).map(TopologyReplies::replyOf).toList());
    }

    private static Reply replyOf(Object value) {
        return switch (value) {
            case Reply reply -> reply;
            case Number number -> Reply.integer(number.longValue());
            default -> Reply.string(value.toString());
        };
    }
}
