package io.murmur.server.redis.sentinel;

import io.murmur.machine.NodeId;
import io.murmur.server.redis.cluster.Topology;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Guesses the master of the majority while this node is cut off. Without an address, Lettuce and node-redis would
/// keep asking the same sentinel. The caller passes in the time. Not thread-safe.
///
/// The majority is among the nodes that were serving when this node lost contact. The first guess is the preferred
/// one of them, which the majority usually chooses too. It may have failed since, so the others follow in turn.
final class MasterGuess {

    /// How long one guess is kept.
    static final long TURN_MILLIS = 10_000;

    /// A node that was lost this long before the cut has probably failed, so its turn comes last.
    static final long LOST_EARLIER_MILLIS = 3_000;

    private final Map<NodeId, Long> eligibleAtMillis = new HashMap<>();
    private boolean isCutOff;
    private long cutOffAtMillis;

    /// Updates the history of the members, and returns the guess. Returns null unless this node is cut off and knows
    /// a candidate.
    ///
    /// @param members all members, starting with the preferred one
    Topology.@Nullable Member update(List<Topology.Member> members, boolean isCutOffNow, long nowMillis) {
        eligibleAtMillis
                .keySet()
                .retainAll(members.stream().map(member -> member.node().id()).toList());
        for (Topology.Member member : members) {
            if (member.isEligible()) {
                eligibleAtMillis.put(member.node().id(), nowMillis);
            }
        }
        if (isCutOffNow && !isCutOff) {
            cutOffAtMillis = nowMillis;
        }
        isCutOff = isCutOffNow;
        if (!isCutOff) {
            return null;
        }
        List<Topology.Member> candidates = members.stream()
                .filter(Topology.Member::isServing)
                .sorted(Comparator.comparing(this::wasLostEarlier))
                .toList();
        long turn = (nowMillis - cutOffAtMillis) / TURN_MILLIS;
        return candidates.isEmpty() ? null : candidates.get(Math.floorMod(turn, candidates.size()));
    }

    private boolean wasLostEarlier(Topology.Member member) {
        Long millis = eligibleAtMillis.get(member.node().id());
        return millis == null || cutOffAtMillis - millis >= LOST_EARLIER_MILLIS;
    }
}
