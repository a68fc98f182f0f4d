package io.murmur.membership.epochs;

import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The speed and the remaining time of a running plan.
///
/// @param secondsLeft null while the copying nodes do not grow
record CopyEstimate(double bytesPerSecond, @Nullable Double secondsLeft) {

    /// Estimates from the growth of the nodes that copy data. This is used when the rate of the completed moves is
    /// not representative.
    ///
    /// Nodes do not report the size of a single replica. A node that copies a large one is therefore expected to
    /// grow to the size of the smallest node that already has it.
    ///
    /// @param bytesLeftMin the bytes of the remaining moves, if all have the average size
    static CopyEstimate of(
            List<PartitionMap.ReplicaSet> replicaSets,
            ToLongFunction<NodeId> storedBytes,
            CopyRate rate,
            long bytesLeftMin) {
        Map<NodeId, Long> missingBytes = new TreeMap<>();
        for (PartitionMap.ReplicaSet replicaSet : replicaSets) {
            NodeId receiver = replicaSet.nodeToCatchUp();
            if (receiver != null && replicaSet.isInStage(Move.Stage.COPYING)) {
                long expected = replicaSet.nodes().stream()
                        .mapToLong(storedBytes)
                        .filter(bytes -> bytes > 0)
                        .min()
                        .orElse(0);
                missingBytes.merge(receiver, Math.max(0, expected - storedBytes.applyAsLong(receiver)), Math::max);
            }
        }
        double bytesPerSecond = rate.bytesPerSecond(missingBytes.keySet());
        long bytesLeft = Math.max(
                bytesLeftMin,
                missingBytes.values().stream().mapToLong(Long::longValue).sum());
        return new CopyEstimate(bytesPerSecond, bytesPerSecond > 0 ? bytesLeft / bytesPerSecond : null);
    }
}
