package io.murmur.server.redis.causal;

import java.util.BitSet;
import java.util.List;

/// Records, for `WAIT`, which partitions a connection has written to, and how many replicas are known to have those
/// writes. It needs two bits per partition. Used only on the connection's event loop.
public final class ConnectionWrites {

    /// All partitions that the connection has written to.
    private final BitSet all = new BitSet();
    /// The partitions that the connection has written to since the last `WAIT`.
    private final BitSet fresh = new BitSet();
    /// The number of replicas that are known to have all writes from before the last `WAIT`.
    private int confirmed = Integer.MAX_VALUE;

    private boolean areSynced = true;

    void recordWrite(int partition, boolean isSynced) {
        areSynced &= isSynced;
        all.set(partition);
        fresh.set(partition);
    }

    /// Returns whether replicas sync each of these writes to disk before they acknowledge it.
    public boolean areSynced() {
        return areSynced;
    }

    /// Returns the partitions whose writes are not known to be on at least `replicas` replicas.
    public List<Integer> unconfirmed(int replicas) {
        // If the older writes are already on enough replicas, only the newer writes need to be checked.
        return (replicas <= confirmed ? fresh : all).stream().boxed().toList();
    }

    /// Records the result of a `WAIT` for the partitions that [#unconfirmed] returned.
    ///
    /// @param wanted the number of replicas that the client asked for
    /// @param reached the number of replicas that have the writes in those partitions
    /// @return the number of replicas that have all writes of the connection
    public int confirm(int wanted, int reached) {
        // If only the newer writes were checked, the older writes still limit the result.
        confirmed = wanted <= confirmed ? Math.min(confirmed, reached) : reached;
        fresh.clear();
        return confirmed;
    }
}
