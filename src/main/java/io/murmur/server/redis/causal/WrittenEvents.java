package io.murmur.server.redis.causal;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.version.VersionVector;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// The events (leaderless writes) that were written through this server, for `WAIT`. For each partition, a version
/// vector holds the last event of each writer. Thread-safe.
///
/// All connections share one instance, so its size depends only on the number of partitions and replicas. As a
/// result, `WAIT` also waits for the writes of other connections, as it does with the replication offset of Redis.
public final class WrittenEvents {

    private final Partitions partitions;
    private final NamespaceSource namespaces;
    private final AtomicReferenceArray<VersionVector> eventsByPartition;

    public WrittenEvents(Partitions partitions, NamespaceSource namespaces) {
        this.partitions = partitions;
        this.namespaces = namespaces;
        this.eventsByPartition = new AtomicReferenceArray<>(partitions.count());
        for (int partition = 0; partition < partitions.count(); partition++) {
            eventsByPartition.set(partition, VersionVector.EMPTY);
        }
    }

    /// Records the event of a successful write, here and in the connection's own record. Ignores all other outcomes.
    public void recordWrite(ConnectionWrites connectionWrites, ClientOperation operation, Outcome outcome) {
        VersionVector events = outcome.writtenContext();
        if (events != null && operation instanceof ClientOperation.OfKey keyOperation) {
            int partition = partitions.of(keyOperation.key());
            eventsByPartition.accumulateAndGet(partition, events, VersionVector::merge);
            connectionWrites.recordWrite(
                    partition, namespaces.current().of(keyOperation.key()).synced());
        }
    }

    /// Returns the events that were written to a partition.
    public VersionVector eventsIn(int partition) {
        return eventsByPartition.get(partition);
    }
}
