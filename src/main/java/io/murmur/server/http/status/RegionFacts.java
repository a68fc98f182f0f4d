package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The response to `GET /regions/facts`: what one node knows about distances, replicas and its clients. A
/// [RegionsDocument] is computed from the facts of one or more nodes. Nodes are identified by name. Immutable.
///
/// @param node the node whose view this is
/// @param upgraded whether all nodes run a version that places leaders, takes shortcuts and serves local reads
/// @param links the measured links, each in one direction only
/// @param sampledNodes the nodes whose clients were sampled. Such a node has no `medians` if its clients were idle.
public record RegionFacts(
        int format,
        String node,
        boolean upgraded,
        List<Node> nodes,
        List<Link> links,
        List<Namespace> namespaces,
        List<String> sampledNodes,
        List<Median> medians) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public RegionFacts {
        Objects.requireNonNull(node, "the name of the node is missing");
        nodes = List.copyOf(nodes);
        links = List.copyOf(links);
        namespaces = List.copyOf(namespaces);
        sampledNodes = List.copyOf(sampledNodes);
        medians = List.copyOf(medians);
    }

    /// Returns the names of the available nodes.
    public List<String> availableNodes() {
        return nodes.stream().filter(Node::available).map(Node::name).toList();
    }

    /// A member of the cluster.
    ///
    /// @param zone empty if the node has no zone
    /// @param available whether the node is reachable and its replicas serve requests
    public record Node(String name, String zone, boolean available) {}

    /// The round trip time between two nodes, without queueing.
    public record Link(String from, String to, double roundTripSeconds) {}

    /// The settings and replicas of a namespace.
    ///
    /// @param protocol `active`, `passive`, `raft` or `paxos`
    /// @param commit `off`, `two-phase` or `three-phase`
    /// @param leaders the setting `leaders`; empty if the cluster chooses
    /// @param staleReads whether the namespace has `reads = stale`
    /// @param boundedStaleness whether the namespace has a `max-staleness`
    public record Namespace(
            String name,
            String protocol,
            String commit,
            int writeQuorum,
            int readQuorum,
            List<String> leaders,
            boolean staleReads,
            boolean boundedStaleness,
            List<Groups> groups) {

        public Namespace {
            leaders = List.copyOf(leaders);
            groups = List.copyOf(groups);
        }

        public boolean isRaft() {
            return protocol.equals("raft");
        }

        public boolean isLeaderless() {
            return !isRaft() && !protocol.equals("paxos");
        }

        public Namespace withGroups(List<Groups> next) {
            return new Namespace(
                    name, protocol, commit, writeQuorum, readQuorum, leaders, staleReads, boundedStaleness, next);
        }
    }

    /// The groups of a namespace that have the same replicas in the same order. In a leaderless namespace, each
    /// partition counts as a group.
    ///
    /// @param replicas the nodes, in the order in which they should lead or propose
    /// @param leaders how many of the groups each node leads. Null unless the protocol is `raft` and the reporting
    ///     node is one of the replicas.
    public record Groups(
            List<String> replicas, int count, @Nullable Map<String, Integer> leaders) {

        public Groups {
            replicas = List.copyOf(replicas);
            leaders = leaders == null ? null : Collections.unmodifiableMap(new TreeMap<>(leaders));
        }
    }

    /// The median latency of the recent reads or writes of a namespace, for the clients of one node.
    public record Median(String node, String namespace, boolean writes, double seconds, int samples) {}
}
