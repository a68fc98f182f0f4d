package io.murmur.cluster.linked;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.ClusterFormat;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// How one node describes its cluster to a linked cluster. Immutable.
///
/// @param recovery the number of the cluster's last recovery, or 0
/// @param level the feature level that the cluster uses
/// @param lost the members that were declared lost
/// @param terms the settings that must be equal in linked clusters, one phrase each
/// @param hasGoneBack whether the node knows that its region has lost writes that it had sent or confirmed
public record Greeting(
        ClusterId cluster,
        long recovery,
        int level,
        PartitionMap map,
        List<Node> nodes,
        List<NodeId> lost,
        Links links,
        List<String> terms,
        boolean hasGoneBack) {

    /// A member, as the greeting node sees it.
    public record Node(String name, NodeId id, ClusterState.Member state) {}

    public Greeting {
        nodes = List.copyOf(nodes);
        lost = List.copyOf(lost);
        terms = List.copyOf(terms);
    }

    /// Describes a cluster that is not known to have gone back in time.
    public Greeting(
            ClusterId cluster,
            long recovery,
            int level,
            PartitionMap map,
            List<Node> nodes,
            List<NodeId> lost,
            Links links,
            List<String> terms) {
        this(cluster, recovery, level, map, nodes, lost, links, terms, false);
    }

    /// Returns the settings on which the meaning of a stored key depends. N, W and R are not among them.
    public static List<String> termsOf(int partitions, Namespaces namespaces, boolean hasDatabases) {
        List<String> terms = new ArrayList<>(
                List.of(partitions + " partitions", hasDatabases ? "numbered databases" : "no numbered databases"));
        for (Namespace namespace : namespaces.all()) {
            terms.add("the namespace " + namespace.name()
                    + (namespace.isLeaderless()
                            ? " (leaderless, conflict = "
                                    + namespace
                                            .conflict()
                                            .name()
                                            .toLowerCase(Locale.ROOT)
                                            .replace('_', '-') + ")"
                            : " (raft or paxos)"));
        }
        return terms;
    }

    public Greeting withLinks(Links next) {
        return new Greeting(cluster, recovery, level, map, nodes, lost, next, terms, hasGoneBack);
    }

    public Greeting withGoneBack(boolean hasLostWrites) {
        return new Greeting(cluster, recovery, level, map, nodes, lost, links, terms, hasLostWrites);
    }

    /// Returns whether a process is the current one of a member.
    boolean names(Introduction process) {
        return nodes.stream()
                .anyMatch(
                        node -> node.id().equals(process.node()) && node.state().processId() == process.boot());
    }

    /// Returns whether a node has partitions of which its cluster has no other replica.
    boolean holdsSoleCopies(NodeId node) {
        return map.replicationFactor() == 1 && !map.partitionsOf(node).isEmpty();
    }

    /// Returns whether the greeting node hears a majority of the members. If not, it may have been declared lost.
    public boolean hasMajority() {
        return 2
                        * nodes.stream()
                                .filter(node -> node.state().processId() != ClusterState.SILENT)
                                .count()
                > nodes.size();
    }

    /// Returns the cluster's state, with its members as the receiver of the greeting can use them.
    ClusterState stateOf(Map<NodeId, ClusterState.Member> members) {
        Set<NodeId> allLost = new TreeSet<>(lost);
        allLost.addAll(links.lost());
        return ClusterState.of(new NodeId(0), map)
                .withPartitionMap(map, allLost)
                .withMembers(members);
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(2048);
        cluster.writeTo(out);
        out.varint(recovery).varint(level).bytes(map.encode());
        ClusterFormat.writeAll(
                nodes,
                (node, _) -> {
                    Texts.write(out, node.name());
                    ClusterState.Member state = node.state();
                    out.i64(node.id().bits())
                            .i64(state.incarnation())
                            .i64(state.processId())
                            .u8(state.isReachable() ? 1 : 0);
                },
                out);
        ClusterFormat.writeNodes(lost, out);
        links.writeTo(out);
        ClusterFormat.writeAll(terms, (term, _) -> Texts.write(out, term), out);
        links.origin().writeTo(out.u8(hasGoneBack ? 1 : 0));
        return out.toByteArray();
    }

    /// Decodes a greeting. Further bytes are ignored, so that later versions can append fields.
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the bytes are not a greeting
    public static Greeting decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        Greeting greeting = new Greeting(
                ClusterId.readFrom(in),
                in.varint(),
                in.count(Integer.MAX_VALUE),
                PartitionMap.decode(in.bytes()),
                ClusterFormat.readAll(
                        in,
                        _ -> new Node(
                                Texts.read(in),
                                new NodeId(in.i64()),
                                new ClusterState.Member(in.i64(), in.i64(), in.count(1) == 1))),
                ClusterFormat.readNodes(in),
                Links.readFrom(in),
                ClusterFormat.readAll(in, Texts::read));
        // The greeting of 0.7 ends here.
        return in.remaining() == 0
                ? greeting
                : greeting.withGoneBack(in.count(1) == 1)
                        .withLinks(greeting.links.withOrigin(Links.Origin.readFrom(in)));
    }
}
