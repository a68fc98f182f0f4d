package io.murmur.server.redis.causal;

import java.util.BitSet;
import java.util.List;

/// Records, for `WAIT`, which partitions a connection has written to, and how many replicas are known to have those
/// writes. It needs two bits per partition. Used only on the connection's event loop.
public final class ConnectionWrites {

    /// All partitions that the connection has written to.
    private final BitSet allPartitions = new BitSet();
    /// The partitions that the connection has written to since the last `WAIT`.
    private final BitSet partitionsSinceWait = new BitSet();
    /// The number of replicas that are known to have all writes from before the last `WAIT`.
    private int confirmedReplicas = Integer.MAX_VALUE;

    private boolean areSynced = true;

    void recordWrite(int partition, boolean isSynced) {
        areSynced &= isSynced;
        allPartitions.set(partition);
        partitionsSinceWait.set(partition);
    }

    /// Returns whether replicas sync each of these writes to disk before they acknowledge it.
    public boolean areSynced() {
        return areSynced;
    }

    /// Returns the partitions whose writes are not known to be on at least `replicas` replicas.
    public List<Integer> unconfirmedPartitions(int replicas) {
        // If the older writes are already on enough replicas, only the newer writes need to be checked.
        return (replicas <= confirmedReplicas ? partitionsSinceWait : allPartitions)
                .stream().boxed().toList();
    }

    /// Records the result of a `WAIT` for the partitions that [#unconfirmedPartitions] returned.
    ///
    /// @param requestedReplicas the number of replicas that the client asked for
    /// @param reachedReplicas the number of replicas that have the writes in those partitions
    /// @return the number of replicas that have all writes of the connection
    public int confirm(int requestedReplicas, int reachedReplicas) {
        // If only the newer writes were checked, the older writes still limit the result.
        confirmedReplicas =
                requestedReplicas <= confirmedReplicas ? Math.min(confirmedReplicas, reachedReplicas) : reachedReplicas;
        partitionsSinceWait.clear();
        return confirmedReplicas;
    }
}
