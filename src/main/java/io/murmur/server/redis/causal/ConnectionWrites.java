package io.murmur.server.redis.causal;

import java.util.BitSet;
import java.util.List;

/// Records for `WAIT` into which partitions a connection has written, and how many replicas are known to hold these
/// writes. Needs two bits for each partition. Used on the event loop only.
public final class ConnectionWrites {

    private final BitSet all = new BitSet();
    /// Partitions written to since the last `WAIT`.
    private final BitSet fresh = new BitSet();
    /// Number of replicas that hold all other writes of this connection.
    private int confirmed = Integer.MAX_VALUE;

    private boolean areSynced = true;

    void note(int partition, boolean isSynced) {
        areSynced &= isSynced;
        all.set(partition);
        fresh.set(partition);
    }

    /// Whether replicas sync each of these writes before they confirm it.
    public boolean areSynced() {
        return areSynced;
    }

    /// The partitions whose writes are not known to be on `replicas` replicas.
    public List<Integer> unconfirmed(int replicas) {
        return (replicas <= confirmed ? fresh : all).stream().boxed().toList();
    }

    /// Records the result of a `WAIT` for the partitions of [#unconfirmed].
    ///
    /// @param wanted the requested number of replicas
    /// @param reached how many hold the writes in these partitions
    /// @return how many hold all writes of the connection
    public int confirm(int wanted, int reached) {
        confirmed = wanted <= confirmed ? Math.min(confirmed, reached) : reached;
        fresh.clear();
        return confirmed;
    }
}
