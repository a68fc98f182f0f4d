package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/// Orders the voters of a group by how well they would lead it. Every node computes the same order from the same
/// epoch, so this computation must not change between versions without a feature level. Not thread-safe.
///
/// The best leader is the one with the lowest mean wait for clients at all nodes ([QuorumCost]). The second is the best
/// one while the first is down. Voters that are about equally good keep their [ContactOrder], so they share the groups.
public final class LeaderOrder {

    // Two leaders are about equally good if their mean waits differ by at most one of these amounts.
    private static final long TIE_MICROS = 1_000;
    private static final long TIE_PERCENT = 5;

    // A leader is clearly better than another if their mean waits differ by more than both of these amounts. They are
    // well above the amounts for a tie, so that a link time near a limit cannot move leaders back and forth.
    private static final long MARGIN_MICROS = 2_000;
    private static final long MARGIN_PERCENT = 15;

    private final Sites sites;

    /// The order depends only on the sites of the voters. This cache maps them to the positions of the ordered voters.
    private final Map<List<Integer>, List<Integer>> positionsBySites = new LinkedHashMap<>();

    public LeaderOrder(Sites sites) {
        this.sites = sites;
    }

    /// Returns the voters, best first.
    ///
    /// @param voters the replicas of a partition in their [ContactOrder]
    public List<NodeId> of(List<NodeId> voters) {
        if (sites.count() <= 1) {
            return voters;
        }
        return positionsBySites
                .computeIfAbsent(
                        sitesOf(voters),
                        _ -> rank(voters).stream().map(voters::indexOf).toList())
                .stream()
                .map(voters::get)
                .toList();
    }

    /// Returns the voters, with those that an operator prefers first.
    ///
    /// @param voters the replicas of a partition in their [ContactOrder]
    /// @param preferenceByNode the rank of each preferred node; lower is better
    public List<NodeId> of(List<NodeId> voters, Map<NodeId, Integer> preferenceByNode) {
        return preferenceByNode.isEmpty()
                ? of(voters)
                : of(voters).stream()
                        .sorted(Comparator.comparing(node -> preferenceByNode.getOrDefault(node, Integer.MAX_VALUE)))
                        .toList();
    }

    private List<Integer> sitesOf(List<NodeId> voters) {
        return voters.stream().map(sites::siteOf).toList();
    }

    private List<NodeId> rank(List<NodeId> voters) {
        List<NodeId> ranked = new ArrayList<>();
        List<NodeId> remaining = new ArrayList<>(voters);
        while (!remaining.isEmpty()) {
            List<NodeId> candidates = ranked.size() == 1 ? aboutBest(remaining, voters, ranked.getFirst()) : remaining;
            NodeId next = aboutBest(candidates, voters, null).getFirst();
            ranked.add(next);
            remaining.remove(next);
        }
        return ranked;
    }

    private List<NodeId> aboutBest(List<NodeId> candidates, List<NodeId> voters, @Nullable NodeId down) {
        long best = candidates.stream()
                .mapToLong(leader -> meanWaitMicros(leader, voters, down))
                .min()
                .orElseThrow();
        long limit = best + Math.max(TIE_MICROS, best * TIE_PERCENT / 100);
        return candidates.stream()
                .filter(leader -> meanWaitMicros(leader, voters, down) <= limit)
                .toList();
    }

    /// Returns the mean wait of clients at all nodes, except at the node `down`, which does not reply.
    private long meanWaitMicros(NodeId leader, List<NodeId> voters, @Nullable NodeId down) {
        ToLongBiFunction<NodeId, NodeId> roundTrips =
                (a, b) -> a.equals(down) || b.equals(down) ? Sites.FAR_MICROS : sites.roundTripMicros(a, b);
        long sum = 0;
        int count = 0;
        for (NodeId client : sites.nodes()) {
            if (!client.equals(down)) {
                sum += QuorumCost.waitMicros(roundTrips, client, leader, voters);
                count++;
            }
        }
        return sum / Math.max(1, count);
    }

    /// Returns whether this order is clearly better than `other` for the first or second leader of any partition.
    ///
    /// @param contacts the replicas of each partition in their [ContactOrder]
    /// @param judge the order whose sites determine the waits
    public boolean isClearlyBetterThan(LeaderOrder other, List<List<NodeId>> contacts, LeaderOrder judge) {
        // Partitions whose replicas are in the same sites give the same result.
        Map<List<List<Integer>>, List<NodeId>> distinct = new LinkedHashMap<>();
        contacts.forEach(voters ->
                distinct.putIfAbsent(List.of(sitesOf(voters), other.sitesOf(voters), judge.sitesOf(voters)), voters));
        return distinct.values().stream().anyMatch(voters -> judge.isClearlyBetter(of(voters), other.of(voters)));
    }

    private boolean isClearlyBetter(List<NodeId> proposed, List<NodeId> current) {
        NodeId leader = current.getFirst();
        if (current.size() == 1) {
            return false;
        }
        NodeId proposedSuccessor = proposed.get(proposed.getFirst().equals(leader) ? 1 : 0);
        return exceedsMargin(meanWaitMicros(leader, current, null), meanWaitMicros(proposed.getFirst(), current, null))
                || exceedsMargin(
                        meanWaitMicros(current.get(1), current, leader),
                        meanWaitMicros(proposedSuccessor, current, leader));
    }

    private static boolean exceedsMargin(long currentMicros, long proposedMicros) {
        return currentMicros - proposedMicros > Math.max(MARGIN_MICROS, proposedMicros * MARGIN_PERCENT / 100);
    }
}
