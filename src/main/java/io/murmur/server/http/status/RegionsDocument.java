package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `GET /regions`, and the output of `murmur regions`: how far the clients at each node are from the
/// lower bound, and what would bring them closer. Immutable.
///
/// @param node the node whose view of links and reachability is used
/// @param oneSite whether all links are known and so short that the placement of leaders does not matter
/// @param summary the result in one or two sentences
/// @param sampledNodes the nodes whose clients were measured
/// @param advice the changes that concern all namespaces
public record RegionsDocument(
        int format,
        String node,
        boolean oneSite,
        String summary,
        List<RegionFacts.Node> nodes,
        List<RegionFacts.Link> links,
        List<String> sampledNodes,
        List<Advice> advice,
        List<Namespace> namespaces) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public RegionsDocument {
        nodes = List.copyOf(nodes);
        links = List.copyOf(links);
        sampledNodes = List.copyOf(sampledNodes);
        advice = List.copyOf(advice);
        namespaces = List.copyOf(namespaces);
    }

    /// The result for one namespace.
    ///
    /// @param placement a sentence that says where the leaders or proposers are, and where they should be
    /// @param leaders the nodes that lead or propose, or should; empty in a leaderless namespace
    /// @param waits an entry for each available node
    public record Namespace(
            String name,
            String protocol,
            String placement,
            List<Leader> leaders,
            List<Wait> waits,
            List<Advice> advice) {

        public Namespace {
            leaders = List.copyOf(leaders);
            waits = List.copyOf(waits);
            advice = List.copyOf(advice);
        }
    }

    /// A node that leads groups or proposes for them.
    ///
    /// @param groups the number of groups that the node is known to lead
    /// @param preferredGroups the number of groups in which the node comes first in the agreed placement
    public record Leader(String node, int groups, int preferredGroups) {}

    /// The latency for the clients of one node. The bound and the expected times are means over the groups, and count
    /// only the network. They are null if a link is not measured yet, or if a group has too few available replicas.
    ///
    /// @param lowerBoundSeconds the round trip to the nearest majority of the available replicas
    /// @param measuredRead null if no read was sampled
    /// @param measuredWrite null if no write was sampled
    public record Wait(
            String node,
            @Nullable Double lowerBoundSeconds,
            @Nullable Double expectedReadSeconds,
            @Nullable Double expectedWriteSeconds,
            @Nullable Measured measuredRead,
            @Nullable Measured measuredWrite) {}

    /// The median latency of recent commands that succeeded.
    public record Measured(double medianSeconds, int samples) {}

    /// A change that would help, or a fact that explains the figures.
    ///
    /// @param kind a fixed name for programs, such as `leaders`
    /// @param commands the shell commands or Redis commands that make the change
    /// @param gain the `gains` as a sentence; empty if there are none
    /// @param gains the expected latencies that change. Some may get worse.
    public record Advice(String kind, String text, List<String> commands, String gain, List<Gain> gains) {

        public Advice {
            commands = List.copyOf(commands);
            gains = List.copyOf(gains);
        }
    }

    /// The expected latency for the clients of one node, before and after a change.
    ///
    /// @param operation `reads`, `writes`, `reads and writes` or `transactions`
    public record Gain(String namespace, String node, String operation, double beforeSeconds, double afterSeconds) {}
}
