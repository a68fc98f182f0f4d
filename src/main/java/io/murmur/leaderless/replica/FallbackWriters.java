package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Key;
import java.util.stream.IntStream;

/// Gives a fallback node a new writer id when it must change a key that it has handed off
/// (`src/docs/internals/replication.md`, "Sloppy quorums").
///
/// The context of an event covers all earlier events of its writer in that key. The node no longer has those, so its
/// event would supersede them unseen. The events of a new writer are concurrent with them instead.
///
/// The writer changes before the first request of a batch, so all events of a partition in one batch have the same
/// writer. If it cannot change, the steps refuse such writes ([ReplicaDraft#mayHaveHandedOff]).
final class FallbackWriters {

    /// The number of new writers that all fallback nodes of a partition share evenly. A key's context keeps each
    /// writer that has changed the key, and must stay well below [VersionVector#ACTORS_MAX].
    static final int PER_PARTITION_MAX = 256;

    private FallbackWriters() {}

    /// Changes the writer of each partition in which a request of the batch needs that.
    static void renew(BatchDraft draft, LaneCommand.Handle handle) {
        if (!handle.refusals().isEmpty() || !handle.features().has(Feature.WRITER_GENERATIONS)) {
            return;
        }
        ClusterState cluster = handle.cluster();
        for (Loaded loaded : handle.batch()) {
            int partition = loaded.request().routing().partition();
            ReplicaDraft replica = cluster.isReplica(partition) ? null : draft.replica(partition);
            if (replica != null
                    && loaded.request().routing().epoch() == cluster.epochOf(partition)
                    && needsNewWriter(replica, loaded, cluster)
                    && mayRenew(replica, cluster)) {
                draft.record(new Recorded(replica.renewWriter(), null, true));
            }
        }
    }

    private static boolean needsNewWriter(ReplicaDraft replica, Loaded loaded, ClusterState cluster) {
        if (loaded.request() instanceof ReplicaRequest.Execute program && !program.isQuery()) {
            return IntStream.range(0, loaded.objects().size())
                    .anyMatch(i -> replica.mayHaveHandedOff(
                            program.keys().get(i), loaded.objects().get(i), cluster));
        }
        Key key = loaded.request() instanceof ReplicaRequest.CreateEvent create && !replacesAll(create)
                ? create.key()
                : loaded.request() instanceof ReplicaRequest.ExecuteWrite write ? write.key() : null;
        return key != null && replica.mayHaveHandedOff(key, loaded.object(), cluster);
    }

    private static boolean mayRenew(ReplicaDraft replica, ClusterState cluster) {
        int partition = replica.state().partition();
        return cluster.mayBeFallback(partition)
                && replica.state().generation()
                        < Math.ceilDiv(
                                PER_PARTITION_MAX,
                                Math.max(1, cluster.fallbacksOf(partition).size()));
    }

    /// Returns whether the request is a plain `SET` or `DEL`, which is meant to supersede all earlier writes.
    static boolean replacesAll(ReplicaRequest.CreateEvent request) {
        return request.mutation().replacesKey() && request.past() == null;
    }
}
