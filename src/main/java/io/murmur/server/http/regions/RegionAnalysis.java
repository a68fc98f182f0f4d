package io.murmur.server.http.regions;

import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.RegionsDocument;
import io.murmur.server.http.status.RegionsDocument.Measured;
import io.murmur.server.http.status.RegionsDocument.Wait;
import io.murmur.server.http.status.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes a [RegionsDocument] from the [RegionFacts] of one or more nodes.
public final class RegionAnalysis {

    private final RegionFacts facts;
    private final NetworkTimes network;
    private final double longestLinkSeconds;
    /// Whether the links between all available nodes are measured.
    private final boolean isMeasured;

    private final boolean isOneSite;

    private RegionAnalysis(RegionFacts facts) {
        this.facts = facts;
        this.network = NetworkTimes.of(facts);
        this.longestLinkSeconds = facts.links().stream()
                .mapToDouble(RegionFacts.Link::roundTripSeconds)
                .max()
                .orElse(0);
        List<String> nodes = facts.availableNodes();
        this.isMeasured = nodes.stream()
                .allMatch(from -> nodes.stream().noneMatch(to -> Double.isNaN(network.roundTrip(from, to))));
        int nodeCount = facts.nodes().size();
        this.isOneSite = facts.links().size() == nodeCount * (nodeCount - 1) / 2
                && longestLinkSeconds < NetworkTimes.NEGLIGIBLE_SECONDS;
    }

    /// Returns the report on the whole cluster.
    ///
    /// @param views the facts of each node that has replied; not empty
    public static RegionsDocument of(List<RegionFacts> views) {
        return new RegionAnalysis(FactsMerge.of(views)).document();
    }

    private RegionsDocument document() {
        List<RegionsDocument.Namespace> namespaces =
                facts.namespaces().stream().map(this::analyse).toList();
        return new RegionsDocument(
                RegionsDocument.FORMAT,
                facts.node(),
                isOneSite,
                summary(namespaces),
                facts.nodes(),
                facts.links(),
                facts.sampledNodes(),
                ClusterAdvice.of(facts, network, isOneSite),
                namespaces);
    }

    private RegionsDocument.Namespace analyse(RegionFacts.Namespace namespace) {
        Scenario current = Scenario.current(network, namespace);
        LeaderCounts counts = new LeaderCounts(namespace, network);
        return new RegionsDocument.Namespace(
                namespace.name(),
                namespace.protocol(),
                counts.describe(),
                counts.leaders(),
                facts.availableNodes().stream()
                        .map(node -> waitAt(node, current))
                        .toList(),
                isOneSite ? List.of() : NamespaceAdvice.of(facts, current));
    }

    private Wait waitAt(String node, Scenario current) {
        String namespace = current.namespace().name();
        return new Wait(
                node,
                ifKnown(current.lowerBound(node)),
                ifKnown(current.read(node)),
                ifKnown(current.write(node)),
                measured(node, namespace, false),
                measured(node, namespace, true));
    }

    /// Returns null for NaN, and otherwise rounds to microseconds.
    private static @Nullable Double ifKnown(double seconds) {
        return Double.isNaN(seconds) ? null : Math.round(seconds * 1e6) / 1e6;
    }

    private @Nullable Measured measured(String node, String namespace, boolean writes) {
        return facts.medians().stream()
                .filter(median -> median.node().equals(node) && median.writes() == writes)
                .filter(median -> median.namespace().equals(namespace))
                .map(median -> new Measured(median.seconds(), median.samples()))
                .findFirst()
                .orElse(null);
    }

    private String summary(List<RegionsDocument.Namespace> namespaces) {
        if (isOneSite) {
            return facts.nodes().size() == 1
                    ? "There is nothing to gain: the cluster has one node."
                    : "There is nothing to gain: the longest round trip between nodes takes "
                            + Texts.latency(longestLinkSeconds)
                            + ". All replicas are in one data centre or region, so they would not survive its loss.";
        }
        if (!isMeasured) {
            return "Some links are not measured yet. That takes a few seconds after a start, and needs this version on"
                    + " the nodes.";
        }
        if (namespaces.stream().anyMatch(RegionAnalysis::lacksReplicas)) {
            return "Too few replicas are available to " + facts.node() + ", so some commands there fail.";
        }
        List<String> slow = namespaces.stream()
                .filter(namespace -> namespace.waits().stream().anyMatch(RegionAnalysis::isAboveBound))
                .map(RegionsDocument.Namespace::name)
                .toList();
        String bound = facts.availableNodes().size() == facts.nodes().size()
                ? "the lower bound"
                : "the lower bound of the remaining nodes";
        return slow.isEmpty()
                ? "By the link times, no client waits longer than " + bound + " for a read or write."
                : "By the link times, some clients wait longer than " + bound + " in " + Texts.joinWithAnd(slow) + ".";
    }

    private static boolean lacksReplicas(RegionsDocument.Namespace namespace) {
        return namespace.waits().isEmpty()
                || namespace.waits().stream()
                        .anyMatch(wait -> wait.expectedWriteSeconds() == null || wait.expectedReadSeconds() == null);
    }

    private static boolean isAboveBound(Wait wait) {
        Double bound = wait.lowerBoundSeconds();
        Double read = wait.expectedReadSeconds();
        Double write = wait.expectedWriteSeconds();
        return bound != null
                && read != null
                && write != null
                && Math.max(read, write) - bound >= NetworkTimes.NEGLIGIBLE_SECONDS;
    }
}
