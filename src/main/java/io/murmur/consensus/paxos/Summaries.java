package io.murmur.consensus.paxos;

import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the ranges of keys in which a voter differs from the others, by exchanging digests once a second. Replicas
/// that agree and are not written send nothing. Not thread-safe.
///
/// Writes that are under way make digests differ too. So a range is due only when it has differed several times in a
/// row, and that number doubles whenever a sweep finds nothing.
final class Summaries {

    private static final int LOOKS_MIN = 2;
    private static final int LOOKS_MAX = 64;

    private final Site site;
    private final Ledger ledger;

    /// The last digests of each other replica.
    private final Map<NodeId, List<Long>> heard = new TreeMap<>();

    /// The ranges that have differed in all summaries of a replica since the last look, as bits.
    private final Map<NodeId, Integer> differing = new TreeMap<>();

    private final int[] looks = new int[Ledger.RANGES];
    private int needed = LOOKS_MIN;

    Summaries(Site site, Ledger ledger) {
        this.site = site;
        this.ledger = ledger;
    }

    /// The replicas have changed.
    void restart() {
        heard.clear();
        differing.clear();
    }

    /// Sends the digests to the replicas that are not known to have the same.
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

    /// Whether a majority, this replica included, has shown its digests.
    boolean hasMajority() {
        return site.replicas().isMajority(node -> node.equals(site.self) || heard.containsKey(node));
    }

    /// The ranges in which any of the last digests differ from the own ones, as bits.
    int differences() {
        List<Long> own = ledger.digests();
        return heard.values().stream()
                .mapToInt(other -> rangesThatDiffer(own, other))
                .reduce(0, (one, other) -> one | other);
    }

    /// Returns the ranges that should be repaired now, as bits. Call it about once a second.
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

    /// A repair has ended.
    void swept(boolean hasChanged) {
        needed = hasChanged ? LOOKS_MIN : Math.min(2 * needed, LOOKS_MAX);
        differing.clear();
        Arrays.fill(looks, 0);
    }
}
