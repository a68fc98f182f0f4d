package io.murmur.server.redis.causal;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.version.VersionVector;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// The events written through this server: for each partition the last event of each actor. `WAIT` needs them.
/// Thread-safe.
///
/// All connections share one instance, so its size is limited by the number of partitions and replicas. It also
/// contains the writes of other connections, like the replication offset of Redis.
public final class WrittenEvents {

    private final Partitions partitions;
    private final NamespaceSource namespaces;
    private final AtomicReferenceArray<VersionVector> written;

    /// Without any events.
    public WrittenEvents(Partitions partitions, NamespaceSource namespaces) {
        this.partitions = partitions;
        this.namespaces = namespaces;
        this.written = new AtomicReferenceArray<>(partitions.count());
        for (int partition = 0; partition < partitions.count(); partition++) {
            written.set(partition, VersionVector.EMPTY);
        }
    }

    /// Adds the event of a successful write.
    public void note(ConnectionWrites connection, ClientOperation operation, Outcome outcome) {
        if (outcome instanceof Outcome.Written done && operation instanceof ClientOperation.OfKey ofKey) {
            int partition = partitions.of(ofKey.key());
            written.accumulateAndGet(partition, done.past().context(), VersionVector::merge);
            connection.note(partition, namespaces.current().of(ofKey.key()).synced());
        }
    }

    /// The events written into a partition.
    public VersionVector of(int partition) {
        return written.get(partition);
    }
}
