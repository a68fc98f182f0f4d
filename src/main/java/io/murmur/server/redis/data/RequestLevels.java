package io.murmur.server.redis.data;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Key;
import io.murmur.server.redis.cluster.ShownClusterCache;

/// Checks the consistency level that a request asks for. A level that would break a guarantee of the namespace needs
/// the option `WEAK`.
record RequestLevels(NamespaceSource namespaces, ShownClusterCache cluster) {

    /// The number of replicas N, the highest level.
    int max() {
        return cluster.current().snapshot().replicas().getFirst().size();
    }

    /// Checks a read quorum. A read that does not overlap with every write quorum may miss acknowledged writes.
    ///
    /// @throws MalformedBytes unless the quorums overlap, the level is that of the namespace, or `isWeak`
    void requireMeeting(Key key, int readQuorum, boolean isWeak) {
        Namespace namespace = namespaces.of(key);
        boolean meets = readQuorum + namespace.writeQuorum() > max();
        if (!meets && readQuorum < namespace.readQuorum() && !isWeak) {
            throw new MalformedBytes("R " + readQuorum + " with write-quorum " + namespace.writeQuorum() + " of "
                    + max() + " may miss writes that were acknowledged before; say WEAK behind it to accept that");
        }
    }

    /// Checks a write quorum. A write that does not overlap with every read quorum may be missed by reads; one that
    /// does not overlap with every other write quorum may not supersede them or be superseded.
    ///
    /// @throws MalformedBytes unless the quorums overlap, the level is that of the namespace, or `isWeak`
    void requireSuperseding(Key key, int writeQuorum, boolean isWeak) {
        Namespace namespace = namespaces.of(key);
        boolean meets = writeQuorum + Math.min(namespace.readQuorum(), namespace.writeQuorum()) > max();
        if (!meets && writeQuorum < namespace.writeQuorum() && !isWeak) {
            throw new MalformedBytes("W " + writeQuorum + " with read-quorum " + namespace.readQuorum()
                    + " and write-quorum " + namespace.writeQuorum() + " of " + max()
                    + " may be missed by later reads and writes; say WEAK to accept that");
        }
    }
}
