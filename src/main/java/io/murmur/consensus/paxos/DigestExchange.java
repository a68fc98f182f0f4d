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
    private final Map<NodeId, List<Long>> digestsByNode = new TreeMap<>();

    /// For each replica, a bit set of the ranges that have differed in all its summaries since the last check.
    private final Map<NodeId, Integer> differingRangesByNode = new TreeMap<>();

    /// For each range, the number of consecutive checks in which it has differed.
    private final int[] differingChecks = new int[Ledger.RANGE_COUNT];
    private int checksNeeded = CHECKS_MIN;

    DigestExchange(ReplicaContext context, Ledger ledger) {
        this.context = context;
        this.ledger = ledger;
    }

    /// Discards the received digests, because the group's replicas have changed.
    void restart() {
        digestsByNode.clear();
        differingRangesByNode.clear();
    }

    /// Sends this replica's digests to the replicas that are not known to have the same digests.
    void sendDigests(boolean isSweeping) {
        List<Long> ownDigests = ledger.digests();
        for (NodeId node : context.allNodes()) {
            if (!node.equals(context.self)
                    && context.isReachable(node)
                    && !ownDigests.equals(digestsByNode.get(node))) {
                context.step.send(node, new PaxosMessage.Summary(context.epoch(), true, isSweeping, ownDigests));
            }
        }
    }

    /// Records another replica's digests, and replies with this replica's digests if the sender asks for them.
    void receive(NodeId from, PaxosMessage.Summary summary, boolean isSweeping) {
        List<Long> ownDigests = ledger.digests();
        digestsByNode.put(from, summary.digests());
        // A replica that is repairing itself is expected to differ, so its digests do not trigger a repair here.
        if (!summary.isSweeping()) {
            differingRangesByNode.merge(
                    from, rangesThatDiffer(ownDigests, summary.digests()), (left, right) -> left & right);
        }
        if (summary.isRequest()) {
            context.step.send(from, new PaxosMessage.Summary(context.epoch(), false, isSweeping, ownDigests));
        }
    }

    private static int rangesThatDiffer(List<Long> left, List<Long> right) {
        int ranges = 0;
        for (int range = 0; range < Ledger.RANGE_COUNT; range++) {
            ranges |= left.get(range).equals(right.get(range)) ? 0 : 1 << range;
        }
        return ranges;
    }

    /// Returns whether the digests of a majority are known, counting this replica.
    boolean hasMajority() {
        return context.replicas().isMajority(node -> node.equals(context.self) || digestsByNode.containsKey(node));
    }

    /// Returns a bit set of the ranges in which the last digests of any other replica differ from this replica's
    /// digests.
    int differingRanges() {
        List<Long> ownDigests = ledger.digests();
        return digestsByNode.values().stream()
                .mapToInt(right -> rangesThatDiffer(ownDigests, right))
                .reduce(0, (left, right) -> left | right);
    }

    /// Returns a bit set of the ranges that should be repaired now. Must be called about once a second.
    int checkForDueRanges() {
        if (differingRangesByNode.isEmpty()) {
            return 0;
        }
        int ranges = differingRangesByNode.values().stream().reduce(0, (left, right) -> left | right);
        differingRangesByNode.clear();
        checksNeeded = ranges == 0 ? CHECKS_MIN : checksNeeded;
        int dueRanges = 0;
        for (int range = 0; range < differingChecks.length; range++) {
            // Count one more check if this range's bit is set, and otherwise start again at 0.
            differingChecks[range] = (ranges >> range & 1) == 0 ? 0 : differingChecks[range] + 1;
            dueRanges |= differingChecks[range] >= checksNeeded ? 1 << range : 0;
        }
        return dueRanges;
    }

    /// Records that a repair has ended.
    ///
    /// @param hasChanged whether the repair has found any register to update
    void onRepairEnded(boolean hasChanged) {
        checksNeeded = hasChanged ? CHECKS_MIN : Math.min(2 * checksNeeded, CHECKS_MAX);
        differingRangesByNode.clear();
        Arrays.fill(differingChecks, 0);
    }
}
