package io.murmur.server.http.regions;

import io.murmur.server.http.status.RegionFacts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Combines the facts of several nodes. Each node knows only its own clients, and the leaders of its own replicas.
final class FactsMerge {

    private FactsMerge() {}

    /// Takes links, replicas and availability from the node that reaches most nodes, because a node that is cut off
    /// knows least. The earlier node wins a tie.
    static RegionFacts of(List<RegionFacts> views) {
        List<RegionFacts> bestFirst = views.stream()
                .sorted(Comparator.comparingInt(view -> -view.availableNodes().size()))
                .toList();
        RegionFacts base = bestFirst.getFirst();
        Set<String> sampled = new TreeSet<>();
        views.forEach(view -> sampled.addAll(view.sampledNodes()));
        return new RegionFacts(
                RegionFacts.FORMAT,
                base.node(),
                base.upgraded(),
                base.nodes(),
                base.links(),
                base.namespaces().stream()
                        .map(namespace -> withLeaders(namespace, bestFirst))
                        .toList(),
                List.copyOf(sampled),
                views.stream().flatMap(view -> view.medians().stream()).toList());
    }

    /// Takes the leaders of each set of groups from the first view that knows them.
    private static RegionFacts.Namespace withLeaders(RegionFacts.Namespace namespace, List<RegionFacts> views) {
        Map<String, RegionFacts.Groups> known = new TreeMap<>();
        views.stream()
                .flatMap(view -> groupsOf(view, namespace.name()))
                .filter(groups -> groups.leaders() != null)
                .forEach(groups -> known.putIfAbsent(keyOf(groups), groups));
        return namespace.withGroups(namespace.groups().stream()
                .map(groups -> known.getOrDefault(keyOf(groups), groups))
                .toList());
    }

    private static Stream<RegionFacts.Groups> groupsOf(RegionFacts view, String namespace) {
        return view.namespaces().stream()
                .filter(candidate -> candidate.name().equals(namespace))
                .flatMap(candidate -> candidate.groups().stream());
    }

    /// The key includes the count, because a node at another epoch may have other groups with the same replicas.
    private static String keyOf(RegionFacts.Groups groups) {
        return groups.count() + " " + groups.replicas();
    }
}
