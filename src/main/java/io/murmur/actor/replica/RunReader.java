package io.murmur.actor.replica;

import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Serves the reads of a run for a [ReaderActor]. Not thread-safe.
final class RunReader {

    private final ObjectLoader objects;
    private final ElementReader elements;
    private final ReplicaStatistics statistics;
    private final Predicate<ReplicaRequest.Query> mayServe;

    /// Looking for the proof that a key is absent costs a third of reading it, and is wasted if the key is on disk.
    private final Shortcut absences = new Shortcut();

    RunReader(
            ObjectLoader objects,
            ElementReader elements,
            ReplicaStatistics statistics,
            Predicate<ReplicaRequest.Query> mayServe) {
        this.objects = objects;
        this.elements = elements;
        this.statistics = statistics;
        this.mayServe = mayServe;
    }

    /// Returns the replies that travel together, which are those that need no read from disk.
    ///
    /// @param serveAlone gets each read that needs a reply of its own
    List<ReplicaReply> read(ReaderActor.Command.Run command, Now now, Consumer<ReplicaRequest.Query> serveAlone) {
        List<ReplicaReply> replies = new ArrayList<>(command.count());
        boolean isLocal = command.run() instanceof RunRequest.CachedReads;
        objects.prefetch(command.run());
        for (ReplicaRequest.Query query : command.run().queries()) {
            ReplicaReply reply = command.deadline().hasPassed(now) || !mayServe.test(query) ? null : read(query, now);
            // Check again: a new epoch may have dropped the rows while they were being read.
            if (reply != null && (isLocal || reply.isPlainAcknowledgement()) && mayServe.test(query)) {
                statistics.recordRead();
                replies.add(reply);
            } else if (isLocal && query instanceof ReplicaRequest.Read) {
                replies.add(new ReplicaReply.Postponed(query.routing().correlation()));
            } else {
                serveAlone.accept(query);
            }
        }
        return replies;
    }

    private @Nullable ReplicaReply read(ReplicaRequest.Query query, Now now) {
        Routing routing = query.routing();
        if (query instanceof ReplicaRequest.ReadElement element) {
            return elements.read(element, now);
        } else if (query instanceof ReplicaRequest.Compare(_, var key, _, var digest)) {
            return hasDigest(routing.partition(), key, digest) ? new ReplicaReply.Stored(routing.correlation()) : null;
        }
        StoredObject object = query instanceof ReplicaRequest.Read read ? load(routing.partition(), read.key()) : null;
        return object == null || object.encodedBytes() > RunRequest.OBJECT_BYTES_MAX
                ? null
                : new ReplicaReply.Held(routing.correlation(), object);
    }

    private boolean hasDigest(int partition, Key key, long digest) {
        if (digest == ObjectDigest.ABSENT.content()) {
            return isKnownAbsent(partition, key);
        }
        byte[] row = objects.cachedRow(partition, key);
        return row != null && ObjectDigest.contentOf(row) == digest;
    }

    private @Nullable StoredObject load(int partition, Key key) {
        StoredObject cached = objects.loadCached(partition, key);
        return cached == null && isKnownAbsent(partition, key) ? StoredObject.ABSENT : cached;
    }

    private boolean isKnownAbsent(int partition, Key key) {
        return absences.tryIfPromising(() -> objects.isKnownAbsent(partition, key));
    }
}
