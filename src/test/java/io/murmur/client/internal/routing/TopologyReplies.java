package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds replies to `KV.TOPOLOGY`. The default namespace uses `raft` with one group for all keys. The other
/// namespaces are `spread`, `paxos` and `active`. Partition p has up to three replicas, on consecutive nodes starting
/// at node p.
final class TopologyReplies {

    static final int PARTITIONS = 8;

    private TopologyReplies() {}

    /// Returns the topology reply for the given nodes.
    ///
    /// @param leader the leader of the default namespace. The leader of partition p of `spread` is node `leader +
    ///     p`, modulo the number of nodes.
    static Reply of(String cluster, long epoch, boolean hasSequences, List<Topology.Node> nodes, int leader) {
        int size = nodes.size();
        return map(
                "cluster", cluster,
                "epoch", epoch,
                "features", list(hasSequences ? 1 : 0, _ -> "sequenced-once"),
                "nodes", list(size, index -> node(nodes.get(index))),
                "replicas", list(PARTITIONS, first -> list(Math.min(3, size), place -> (first + place) % size)),
                "namespaces",
                        Reply.list(List.of(
                                namespace("default", "raft", list(1, _ -> leader)),
                                namespace("spread", "raft", list(PARTITIONS, group -> (leader + group) % size)),
                                namespace("paxos", "paxos", Reply.list(List.of())),
                                namespace("active", "active", Reply.list(List.of())))));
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

    private static Reply namespace(String name, String protocol, Reply leaders) {
        return map("name", name, "protocol", protocol, "conflict", "siblings", "leaders", leaders);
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
