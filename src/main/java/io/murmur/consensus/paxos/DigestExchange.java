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
final class DigestExchange {

    private static final int CHECKS_MIN = 2;
    private static final int CHECKS_MAX = 64;

    private final ReplicaContext context;
    private final Ledger ledger;

    /// The last digests received from each other replica.
    private final Map<NodeId, List<Long>> received = new TreeMap<>();

    /// For each replica, a bit set of the ranges that have differed in all its summaries since the last check.
    private final Map<NodeId, Integer> differing = new TreeMap<>();

    /// For each range, the number of consecutive checks in which it has differed.
    private final int[] differingChecks = new int[Ledger.RANGES];
    private int checksNeeded = CHECKS_MIN;

    DigestExchange(ReplicaContext context, Ledger ledger) {
        this.context = context;
        this.ledger = ledger;
    }

    /// Discards the received digests, because the group's replicas have changed.
    void restart() {
        received.clear();
        differing.clear();
    }

    /// Sends this replica's digests to the replicas that are not known to have the same digests.
    void ask(boolean isSweeping) {
        List<Long> own = ledger.digests();
        for (NodeId node : context.all()) {
            if (!node.equals(context.self) && context.isReachable(node) && !own.equals(received.get(node))) {
                context.step.send(node, new PaxosMessage.Summary(context.epoch(), true, isSweeping, own));
            }
        }
    }

    /// Records another replica's digests, and replies with this replica's digests if the sender asks for them.
    void take(NodeId from, PaxosMessage.Summary summary, boolean isSweeping) {
        List<Long> own = ledger.digests();
        received.put(from, summary.digests());
        // A replica that is repairing itself is expected to differ, so its digests do not trigger a repair here.
        if (!summary.isSweeping()) {
            differing.merge(from, rangesThatDiffer(own, summary.digests()), (one, other) -> one & other);
        }
        if (summary.isRequest()) {
            context.step.send(from, new PaxosMessage.Summary(context.epoch(), false, isSweeping, own));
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
        return context.replicas().isMajority(node -> node.equals(context.self) || received.containsKey(node));
    }

    /// Returns a bit set of the ranges in which the last digests of any other replica differ from this replica's
    /// digests.
    int differences() {
        List<Long> own = ledger.digests();
        return received.values().stream()
                .mapToInt(other -> rangesThatDiffer(own, other))
                .reduce(0, (one, other) -> one | other);
    }

    /// Returns a bit set of the ranges that should be repaired now. Must be called about once a second.
    int check() {
        if (differing.isEmpty()) {
            return 0;
        }
        int ranges = differing.values().stream().reduce(0, (one, other) -> one | other);
        differing.clear();
        checksNeeded = ranges == 0 ? CHECKS_MIN : checksNeeded;
        int due = 0;
        for (int range = 0; range < differingChecks.length; range++) {
            // Count one more check if this range's bit is set, and otherwise start again at 0.
            differingChecks[range] = (ranges >> range & 1) == 0 ? 0 : differingChecks[range] + 1;
            due |= differingChecks[range] >= checksNeeded ? 1 << range : 0;
        }
        return due;
    }

    /// Records that a repair has ended.
    ///
    /// @param hasChanged whether the repair has found any register to update
    void swept(boolean hasChanged) {
        checksNeeded = hasChanged ? CHECKS_MIN : Math.min(2 * checksNeeded, CHECKS_MAX);
        differing.clear();
        Arrays.fill(differingChecks, 0);
    }
}
