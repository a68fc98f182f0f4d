package io.murmur.server.redis.causal;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.version.VersionVector;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The events that a client has seen: for each partition the last event of each actor. Belongs to one connection, and
/// is used on its event loop only.
public final class CausalSession {

    private final Partitions partitions;
    private final TreeMap<Integer, VersionVector> seen = new TreeMap<>();

    /// A session that has seen no events.
    public CausalSession(Partitions partitions) {
        this.partitions = partitions;
    }

    /// Adds the seen events to an operation before it is submitted.
    public ClientOperation bind(ClientOperation operation) {
        return operation instanceof ClientOperation.OfKey ofKey
                ? new ClientOperation.InSession(ofKey, seenOf(partitions.of(ofKey.key())))
                : operation;
    }

    /// Adds the events in an outcome.
    public void note(ClientOperation operation, Outcome outcome) {
        if (operation instanceof ClientOperation.OfKey ofKey) {
            VersionVector shown = switch (outcome) {
                case Outcome.Read(var object) -> object.context();
                case Outcome.Written written -> written.past().context();
                case Outcome.Described _, Outcome.Listed _, Outcome.Counted _, Outcome.Failed _ -> VersionVector.EMPTY;
            };
            note(partitions.of(ofKey.key()), shown);
        }
    }

    void note(int partition, VersionVector shown) {
        if (!shown.isEmpty()) {
            seen.merge(partition, shown, VersionVector::merge);
        }
    }

    private VersionVector seenOf(int partition) {
        return seen.getOrDefault(partition, VersionVector.EMPTY);
    }

    Partitions partitions() {
        return partitions;
    }

    /// The events by partition, without partitions that have none.
    SortedMap<Integer, VersionVector> seen() {
        return Collections.unmodifiableSortedMap(seen);
    }
}
