package io.murmur.server.redis.admin;

import io.murmur.capacity.Evictable;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import io.murmur.resp.WriteLimits;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Builds the reply to `KV.TOPOLOGY`, which describes the nodes, replicas, namespaces and leaders of the cluster.
final class TopologyCommand {

    private static final int NO_NODE = -1;
    private static final long UNKNOWN_TIME = -1;

    private final Topology topology;
    private final Namespaces settings;
    /// The index of each member in the list `nodes` of the reply. The rest of the reply refers to nodes by this
    /// index.
    private final Map<NodeId, Integer> indexesById = new TreeMap<>();

    private TopologyCommand(Topology topology, Namespaces settings) {
        this.settings = settings;
        this.topology = topology;
        topology.members().forEach(member -> indexesById.put(member.node().id(), indexesById.size()));
    }

    /// @param settings has the size limits of the databases
    /// @param wallMillis the time that decides whether keys have expired
    static Reply buildReply(Topology topology, Namespaces settings, WriteLimits limits, long wallMillis) {
        return new TopologyCommand(topology, settings).reply(limits, wallMillis);
    }

    private Reply reply(WriteLimits limits, long wallMillis) {
        List<Topology.Member> members = topology.members();
        int selfIndex = IntStream.range(0, members.size())
                .filter(index -> members.get(index).node().self())
                .findFirst()
                .orElseThrow();
        return Reply.map(
                Reply.bulk("cluster"),
                Reply.bulk(topology.clusterId()),
                Reply.bulk("epoch"),
                Reply.number(topology.epoch()),
                Reply.bulk("self"),
                Reply.number(selfIndex),
                Reply.bulk("partitions"),
                Reply.number(topology.replicas().size()),
                Reply.bulk("features"),
                listOf(topology.features(), TopologyCommand::enumName),
                Reply.bulk("nodes"),
                listOf(members, TopologyCommand::member),
                Reply.bulk("replicas"),
                listOf(topology.replicas(), this::replicas),
                Reply.bulk("namespaces"),
                listOf(topology.namespaces(), this::namespace),
                Reply.bulk("round-trip-micros"),
                roundTripsFrom(members.get(selfIndex)),
                Reply.bulk("write-limits"),
                limits.toReply(),
                Reply.bulk("pipelined-restore"),
                flag(true),
                Reply.bulk("wall-millis"),
                Reply.number(wallMillis));
    }

    /// Returns the round trip time from this node to each member. The times of all pairs would make the reply grow
    /// with the square of the cluster's size.
    private Reply roundTripsFrom(Topology.Member self) {
        LinkTimes times = topology.linkTimes();
        NodeId from = self.node().id();
        return listOf(topology.members(), member -> {
            NodeId to = member.node().id();
            return Reply.number(times.isKnown(from, to) ? times.roundTripMicros(from, to) : UNKNOWN_TIME);
        });
    }

    private static Reply member(Topology.Member member) {
        ClusterNode node = member.node();
        return Reply.map(
                Reply.bulk("name"), Reply.bulk(node.name()),
                Reply.bulk("host"), Reply.bulk(node.host()),
                Reply.bulk("port"), Reply.number(member.plainPort()),
                Reply.bulk("cluster-port"), Reply.number(node.port()),
                Reply.bulk("zone"), Reply.bulk(member.zone()),
                Reply.bulk("reachable"), flag(node.isUsable()));
    }

    private Reply replicas(List<NodeId> nodes) {
        return new Reply.Array(indexesOf(nodes).mapToObj(Reply::number).toList());
    }

    private Reply namespace(Topology.Groups groups) {
        Namespace namespace = groups.namespace();
        // The voters of any other group are the replicas of its partition.
        List<NodeId> voters = namespace.together()
                ? groups.candidates().stream().flatMap(List::stream).distinct().toList()
                : List.of();
        List<Reply> fields = new ArrayList<>(List.of(
                Reply.bulk("name"), Reply.bulk(namespace.name()),
                Reply.bulk("protocol"), Reply.bulk(namespace.protocol().settingName()),
                Reply.bulk("together"), flag(namespace.together()),
                Reply.bulk("commit"), Reply.bulk(namespace.commit().settingName()),
                Reply.bulk("conflict"), enumName(namespace.conflict()),
                Reply.bulk("leaders"), listOf(groups.candidates(), this::leaderIndex),
                Reply.bulk("voters"), replicas(voters),
                Reply.bulk("stale-reads"), flag(namespace.readsStale())));
        if (namespace.isLeaderless() && namespace.readQuorum() > namespace.writeQuorum()) {
            fields.addAll(List.of(Reply.bulk("larger-read-quorum"), flag(true)));
        }
        List<Evictable> evictable = IntStream.range(0, Key.DATABASES)
                .mapToObj(database -> settings.evictable(namespace, database))
                .toList();
        if (evictable.stream().anyMatch(keys -> keys != Evictable.NONE)) {
            fields.addAll(List.of(Reply.bulk("evictable"), listOf(evictable, TopologyCommand::enumName)));
        }
        return new Reply.Map(fields);
    }

    /// Returns the index of the first usable candidate, or [#NO_NODE] if there is none.
    private Reply leaderIndex(List<NodeId> candidates) {
        return Reply.number(indexesOf(candidates)
                .filter(index -> topology.members().get(index).node().isUsable())
                .findFirst()
                .orElse(NO_NODE));
    }

    /// Returns the indexes of `nodes`, skipping nodes that are not members. While a new epoch is being applied, a
    /// list of replicas may name a node that is not yet in the list of members.
    private IntStream indexesOf(List<NodeId> nodes) {
        return nodes.stream().map(indexesById::get).filter(Objects::nonNull).mapToInt(Integer::intValue);
    }

    private static <T> Reply listOf(List<T> elements, Function<T, Reply> reply) {
        return new Reply.Array(elements.stream().map(reply).toList());
    }

    private static Reply flag(boolean isSet) {
        return Reply.number(isSet ? 1 : 0);
    }

    private static Reply enumName(Enum<?> constant) {
        return Reply.bulk(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
