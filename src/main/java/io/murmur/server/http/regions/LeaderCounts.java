package io.murmur.server.http.regions;

import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.RegionsDocument.Leader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Counts the groups of one namespace that each node leads, and those that it should lead.
///
/// Paxos has no elected leader. Commands go to a group's first available replica, so that one counts as its proposer.
final class LeaderCounts {

    private final RegionFacts.Namespace namespace;
    private final Map<String, Integer> actual = new TreeMap<>();
    private final Map<String, Integer> preferred = new TreeMap<>();
    private int total;
    /// The number of Raft groups of which no queried node has a replica.
    private int unseen;

    LeaderCounts(RegionFacts.Namespace namespace, NetworkTimes network) {
        this.namespace = namespace;
        if (!namespace.isLeaderless()) {
            namespace.groups().forEach(groups -> add(groups, network));
        }
    }

    private void add(RegionFacts.Groups groups, NetworkTimes network) {
        total += groups.count();
        preferred.merge(groups.replicas().getFirst(), groups.count(), Integer::sum);
        List<String> available = network.availableOf(groups.replicas());
        Map<String, Integer> leaders = groups.leaders();
        if (!namespace.isRaft()) {
            available.stream().limit(1).forEach(node -> actual.merge(node, groups.count(), Integer::sum));
        } else if (leaders == null) {
            unseen += groups.count();
        } else {
            // An idle replica keeps naming a leader that has failed.
            available.stream()
                    .filter(leaders::containsKey)
                    .forEach(node -> actual.merge(node, leaders.getOrDefault(node, 0), Integer::sum));
        }
    }

    List<Leader> leaders() {
        Set<String> nodes = new TreeSet<>(actual.keySet());
        nodes.addAll(preferred.keySet());
        return nodes.stream()
                .map(node -> new Leader(node, actual.getOrDefault(node, 0), preferred.getOrDefault(node, 0)))
                .toList();
    }

    /// Says where the leaders are, and where they should be if that differs.
    String describe() {
        if (namespace.isLeaderless()) {
            return "No leaders. A write waits for " + namespace.writeQuorum() + " and a read for "
                    + namespace.readQuorum() + " of the replicas.";
        }
        String role = (namespace.isRaft() ? "Leader" : "Proposer") + (total == 1 ? "" : "s");
        String setting =
                namespace.leaders().isEmpty() ? "chosen by the cluster" : "set by leaders = " + namespace.leaders();
        List<String> places = new ArrayList<>(listOf(actual));
        int withoutLeader = total
                - unseen
                - actual.values().stream().mapToInt(Integer::intValue).sum();
        if (withoutLeader > 0) {
            places.add("none at present" + groupCount(withoutLeader));
        }
        if (unseen > 0) {
            places.add("not known here" + groupCount(unseen));
        }
        String current = role + ": " + String.join(", ", places);
        return actual.equals(preferred)
                ? current + ", as " + setting + "."
                : current + ". Preferred: " + String.join(", ", listOf(preferred)) + ", as " + setting + ".";
    }

    private List<String> listOf(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .map(entry -> entry.getKey() + groupCount(entry.getValue()))
                .toList();
    }

    private String groupCount(int count) {
        return count == total ? "" : " (" + count + (count == 1 ? " group)" : " groups)");
    }
}
