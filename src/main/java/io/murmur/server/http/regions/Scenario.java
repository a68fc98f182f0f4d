package io.murmur.server.http.regions;

import io.murmur.server.http.status.RegionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/// One namespace with a leader for each group, as it is or as it would be after a change. Immutable.
///
/// All times are in seconds, and are means over the groups. They are NaN if [NetworkTimes] has no time for a group.
record Scenario(NetworkTimes network, RegionFacts.Namespace namespace, List<Share> shares) {

    /// Groups with the same replicas and the same leader.
    ///
    /// @param leader has no meaning in a leaderless namespace
    record Share(List<String> replicas, String leader, int count) {}

    /// Returns the namespace as it is. A group without a known, available leader counts as led by its first available
    /// replica, because its next command makes that replica the leader.
    static Scenario current(NetworkTimes network, RegionFacts.Namespace namespace) {
        List<Share> shares = new ArrayList<>();
        for (RegionFacts.Groups groups : namespace.groups()) {
            Map<String, Integer> leaders = Objects.requireNonNullElse(groups.leaders(), Map.of());
            int remaining = groups.count();
            for (String leader : network.availableOf(List.copyOf(leaders.keySet()))) {
                int count = leaders.getOrDefault(leader, 0);
                shares.add(new Share(groups.replicas(), leader, count));
                remaining -= count;
            }
            if (remaining > 0) {
                shares.add(new Share(groups.replicas(), firstAvailable(network, groups.replicas()), remaining));
            }
        }
        return new Scenario(network, namespace, shares);
    }

    /// Returns the namespace once the first available replica of each group leads it.
    static Scenario agreed(NetworkTimes network, RegionFacts.Namespace namespace) {
        return current(network, namespace).ledBy(replicas -> firstAvailable(network, replicas));
    }

    private static String firstAvailable(NetworkTimes network, List<String> replicas) {
        return replicas.stream().filter(network::isAvailable).findFirst().orElseGet(replicas::getFirst);
    }

    /// Returns a copy in which `choice` picks each group's leader from its replicas.
    Scenario ledBy(Function<List<String>, String> choice) {
        return new Scenario(
                network,
                namespace,
                shares.stream()
                        .map(share -> new Share(share.replicas(), choice.apply(share.replicas()), share.count()))
                        .toList());
    }

    double mean(ToDoubleFunction<Share> value) {
        double sum = 0;
        int count = 0;
        for (Share share : shares) {
            sum += share.count() * value.applyAsDouble(share);
            count += share.count();
        }
        return sum / count;
    }

    double lowerBound(String client) {
        return mean(share -> network.lowerBound(client, share.replicas()));
    }

    double write(String client) {
        return mean(share -> write(client, share));
    }

    double write(String client, Share share) {
        return namespace.isLeaderless()
                ? network.throughQuorum(client, share.replicas(), namespace.writeQuorum())
                : network.throughLeader(client, share.leader(), share.replicas());
    }

    double read(String client) {
        if (namespace.isLeaderless()) {
            return withQuorum(client, namespace.readQuorum());
        }
        return namespace.staleReads() ? localRead(client) : write(client);
    }

    /// Returns the time of a leaderless command that waits for `quorum` replicas.
    double withQuorum(String client, int quorum) {
        return mean(share -> network.throughQuorum(client, share.replicas(), quorum));
    }

    /// Returns the time of a local or stale read. A node without a replica sends it to the leader. A bounded
    /// read needs a leader too, but does not wait for it.
    double localRead(String client) {
        boolean isBounded = namespace.staleReads() && namespace.boundedStaleness();
        return mean(share -> {
            double throughLeader = write(client, share);
            boolean isLocal = share.replicas().contains(client) && !(isBounded && Double.isNaN(throughLeader));
            return isLocal ? 0 : throughLeader;
        });
    }
}
