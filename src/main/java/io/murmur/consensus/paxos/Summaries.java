package io.murmur.consensus.paxos;

import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the key ranges in which this voter differs from the other replicas, by exchanging digests once a second.
/// Replicas that agree send nothing until the next write. Not thread-safe.
///
/// Writes in flight also make digests differ. A range is therefore repaired only when it has differed in several
/// consecutive checks. The required number of checks doubles whenever a repair finds nothing to do.
final class Summaries {

    private static final int LOOKS_MIN = 2;
    private static final int LOOKS_MAX = 64;

    private final Site site;
    private final Ledger ledger;

    /// The last digests received from each other replica.
    private final Map<NodeId, List<Long>> heard = new TreeMap<>();

    /// For each replica, a bit set of the ranges that have differed in all its summaries since the last check.
    private final Map<NodeId, Integer> differing = new TreeMap<>();

    /// For each range, the number of consecutive checks in which it has differed.
    private final int[] looks = new int[Ledger.RANGES];
    private int needed = LOOKS_MIN;

    Summaries(Site site, Ledger ledger) {
        this.site = site;
        this.ledger = ledger;
    }

    /// Discards the received digests, because the group's replicas have changed.
    void restart() {
        heard.clear();
        differing.clear();
    }

    /// Sends this replica's digests to the replicas that are not known to have the same digests.
    void ask(boolean isSweeping) {
        List<Long> own = ledger.digests();
        for (NodeId node : site.all()) {
            if (!node.equals(site.self) && site.isReachable(node) && !own.equals(heard.get(node))) {
                site.step.send(node, new PaxosMessage.Summary(site.epoch(), true, isSweeping, own));
            }
        }
    }

    void take(NodeId from, PaxosMessage.Summary summary, boolean isSweeping) {
        List<Long> own = ledger.digests();
        heard.put(from, summary.digests());
        if (!summary.isSweeping()) {
            differing.merge(from, rangesThatDiffer(own, summary.digests()), (one, other) -> one & other);
        }
        if (summary.isQuestion()) {
            site.step.send(from, new PaxosMessage.Summary(site.epoch(), false, isSweeping, own));
        }
    }

    private static int rangesThatDiffer(List<Long> one, List<Long> other) {
        int ranges = 0;
        for (int range = 0; range < Ledger.RANGES; range++) {
            ranges |= one.get(range).equals(other.get(range)) ? 0 : 1 << range;
        }
        return ranges;
    }

    /// Returns whether the digests of a majority are known, counting this replica.
    boolean hasMajority() {
        return site.replicas().isMajority(node -> node.equals(site.self) || heard.containsKey(node));
    }

    /// Returns a bit set of the ranges in which the last digests of any other replica differ from this replica's
    /// digests.
    int differences() {
        List<Long> own = ledger.digests();
        return heard.values().stream()
                .mapToInt(other -> rangesThatDiffer(own, other))
                .reduce(0, (one, other) -> one | other);
    }

    /// Returns a bit set of the ranges that should be repaired now. Must be called about once a second.
    int look() {
        if (differing.isEmpty()) {
            return 0;
        }
        int ranges = differing.values().stream().reduce(0, (one, other) -> one | other);
        differing.clear();
        needed = ranges == 0 ? LOOKS_MIN : needed;
        int due = 0;
        for (int range = 0; range < looks.length; range++) {
            looks[range] = (ranges >> range & 1) == 0 ? 0 : looks[range] + 1;
            due |= looks[range] >= needed ? 1 << range : 0;
        }
        return due;
    }

    /// Records that a repair has ended.
    ///
    /// @param hasChanged whether the repair has found any register to update
    void swept(boolean hasChanged) {
        needed = hasChanged ? LOOKS_MIN : Math.min(2 * needed, LOOKS_MAX);
        differing.clear();
        Arrays.fill(looks, 0);
    }
}
