package io.murmur.server.redis.leaderless.data;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.server.redis.cluster.ShownClusterCache;

/// Validates the read quorum (R) or write quorum (W) that a client chooses for one request on a leaderless key. A
/// quorum that would break a guarantee of the namespace requires the option `WEAK`.
record RequestQuorums(NamespaceSource namespaces, ShownClusterCache cluster) {

    /// Returns the largest possible quorum, which is the number of replicas (N).
    int replicaCount() {
        return cluster.current().snapshot().replicas().getFirst().size();
    }

    /// Validates a read quorum. A read that does not overlap with every write quorum may miss acknowledged writes.
    ///
    /// @throws CommandError if the quorums do not overlap, `readQuorum` is below that of the namespace, and
    ///     `isWeak` is false
    void checkReadQuorum(Key key, int readQuorum, boolean isWeak) {
        Namespace namespace = namespaces.of(key);
        boolean overlaps = readQuorum + namespace.writeQuorum() > replicaCount();
        if (!overlaps && readQuorum < namespace.readQuorum() && !isWeak) {
            throw new CommandError("R " + readQuorum + " with write-quorum " + namespace.writeQuorum() + " of "
                    + replicaCount() + " replicas may miss acknowledged writes; add WEAK after it to accept that");
        }
    }

    /// Validates a write quorum. If it does not overlap with every read quorum, reads may miss the write. If it does
    /// not overlap with every other write quorum, the write may fail to supersede earlier writes, and later writes
    /// may fail to supersede it.
    ///
    /// @throws CommandError if the quorums do not overlap, `writeQuorum` is below that of the namespace, and
    ///     `isWeak` is false
    void checkWriteQuorum(Key key, int writeQuorum, boolean isWeak) {
        Namespace namespace = namespaces.of(key);
        boolean overlaps = writeQuorum + Math.min(namespace.readQuorum(), namespace.writeQuorum()) > replicaCount();
        if (!overlaps && writeQuorum < namespace.writeQuorum() && !isWeak) {
            throw new CommandError("W " + writeQuorum + " with read-quorum " + namespace.readQuorum()
                    + " and write-quorum " + namespace.writeQuorum() + " of " + replicaCount()
                    + " replicas may be missed by later reads and writes; add WEAK to accept that");
        }
    }
}
