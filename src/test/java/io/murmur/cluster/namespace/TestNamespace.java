package io.murmur.cluster.namespace;

/// Creates namespaces for tests. They show all siblings, sync writes to disk, repair before a read replies, and use a
/// strict quorum unless `sloppy` is set.
public final class TestNamespace {

    private TestNamespace() {}

    /// Returns a namespace whose writes are sent to all replicas.
    public static Namespace active(String name, int writeQuorum, int readQuorum) {
        return active(name, writeQuorum, readQuorum, false);
    }

    /// Returns a namespace whose writes are sent to all replicas.
    ///
    /// @param sloppy whether other nodes may accept writes for unreachable replicas
    public static Namespace active(String name, int writeQuorum, int readQuorum, boolean sloppy) {
        return of(name, writeQuorum, readQuorum, ReplicationProtocol.ACTIVE, sloppy);
    }

    /// Returns a namespace whose writes are fetched by the other replicas.
    public static Namespace passive(String name, int readQuorum) {
        return of(name, 1, readQuorum, ReplicationProtocol.PASSIVE, false);
    }

    private static Namespace of(
            String name, int writeQuorum, int readQuorum, ReplicationProtocol protocol, boolean sloppy) {
        return new Namespace(
                name, writeQuorum, readQuorum, ConflictRule.SIBLINGS, true, protocol, ReadRepair.BLOCKING, sloppy);
    }
}
