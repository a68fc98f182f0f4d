package io.murmur.server.redis.causal;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.shard.SessionIndexes;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// The events (leaderless writes) that a client has seen. For each partition, a version vector holds the last event
/// of each writer. A session belongs to one connection, and is used only on that connection's event loop.
public final class CausalSession {

    private final Partitions partitions;
    private final Safeguards safeguards;
    private final TreeMap<Integer, VersionVector> seenEvents = new TreeMap<>();

    /// What a local session has seen of the Raft groups. Null in any other session.
    private @Nullable SessionIndexes localIndexes;

    /// Creates a session that has seen no events.
    public CausalSession(Partitions partitions) {
        this(partitions, Safeguards.ALL);
    }

    public CausalSession(Partitions partitions, Safeguards safeguards) {
        this.partitions = partitions;
        this.safeguards = safeguards;
    }

    public @Nullable SessionIndexes localIndexes() {
        return localIndexes;
    }

    /// Makes this a local session, or an ordinary one if `indexes` is null.
    public void setLocalIndexes(@Nullable SessionIndexes indexes) {
        localIndexes = indexes;
    }

    /// Attaches the events seen in the key's partition to an operation, before the operation is submitted.
    public ClientOperation bind(ClientOperation operation) {
        return operation instanceof ClientOperation.OfKey keyOperation
                ? new ClientOperation.InSession(keyOperation, seenEventsIn(partitions.of(keyOperation.key())))
                : operation;
    }

    /// Records the events that the client sees in the outcome of an operation.
    public void observe(ClientOperation operation, Outcome outcome) {
        if (operation instanceof ClientOperation.OfKey keyOperation) {
            // A context is the version vector of a key: the writes of it that the outcome reflects.
            VersionVector observed = switch (outcome) {
                case Outcome.Read(var object) -> object.context();
                case Outcome.LookedUp(_, var context) -> context;
                case Outcome.Written written -> written.past().context();
                case Outcome.Executed executed -> executed.context();
                case Outcome.Described _, Outcome.Listed _, Outcome.Counted _, Outcome.Failed _ -> VersionVector.EMPTY;
            };
            observe(partitions.of(keyOperation.key()), observed);
        }
    }

    /// Records the reply to a command that lists or counts keys. The leaders have answered it, and it names no log
    /// indexes. After an error the client has seen nothing, so it can keep reading on a node that is cut off.
    public void observeListing(Reply reply) {
        if (localIndexes != null
                && !(reply instanceof Reply.Failure)
                && safeguards.has(Safeguard.LOCAL_READ_FOLLOWS_LISTING)) {
            localIndexes.requireLeaders();
        }
    }

    void observe(int partition, VersionVector observed) {
        if (!observed.isEmpty()) {
            seenEvents.merge(partition, observed, VersionVector::merge);
        }
    }

    private VersionVector seenEventsIn(int partition) {
        return seenEvents.getOrDefault(partition, VersionVector.EMPTY);
    }

    /// Returns the operations that must each count a majority before this session can continue in another
    /// region than the one that has issued its token. A read could otherwise conclude that the missing events are
    /// lost.
    public List<ClientOperation.Confirm> arrivals(IntUnaryOperator majorityOf, int waitMillis) {
        return seenEvents.entrySet().stream()
                .filter(_ -> safeguards.has(Safeguard.SESSION_WAITS_FOR_LINK))
                .map(seen -> new ClientOperation.Confirm(
                        seen.getKey(), seen.getValue(), majorityOf.applyAsInt(seen.getKey()), waitMillis))
                .toList();
    }

    Partitions partitions() {
        return partitions;
    }

    /// Returns the seen events by partition. Partitions without events are left out.
    SortedMap<Integer, VersionVector> seenEvents() {
        return Collections.unmodifiableSortedMap(seenEvents);
    }
}
