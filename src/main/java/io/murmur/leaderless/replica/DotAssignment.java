package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Changed;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;

/// Does the part of a write that is the same for all data types, on behalf of [CreateEventStep] and
/// [ExecuteStep]. It assigns dots (unique ids) to the new events, records the new object, and replies to the
/// coordinator.
final class DotAssignment {

    /// The number of siblings from which a key is reported to the operator.
    private static final int SIBLING_WARNING_THRESHOLD = 10;

    private final BatchDraft draft;
    private final NamespaceSource namespaces;

    DotAssignment(BatchDraft draft, NamespaceSource namespaces) {
        this.draft = draft;
        this.namespaces = namespaces;
    }

    /// Assigns the next `count` dots and one timestamp to the events of a write.
    NewEvents assign(ReplicaDraft replica, ReplicaRequest.CreateEvent request, int count, Now now) {
        List<Dot> dots = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            dots.add(replica.nextDot());
        }
        long hybridTime = HybridTime.next(replica.hybridTime(), now.ownMillis());
        replica.hybridTime(hybridTime);
        replica.markSeen(request.operation());
        return new NewEvents(dots, hybridTime);
    }

    /// Adds the changed object to the batch, and replies to the coordinator.
    void record(Loaded loaded, ReplicaRequest.CreateEvent request, Changed changed, NewEvents events, Now now) {
        RowChange row = new RowChange(request.routing().partition(), request.key(), changed.before(), changed.after());
        List<Dot> applied = recordRow(row, events, request.operation(), now);
        boolean existed = row.before().isAliveAt(now.wallMillis());
        reply(
                loaded,
                new ReplicaReply.EventCreated(
                        request.routing().correlation(),
                        row.after(),
                        applied,
                        existed,
                        changed.existingElements(),
                        row.before().context()));
    }

    /// Adds the changed object to the batch, and returns its new dots and those that they have superseded.
    List<Dot> recordRow(RowChange change, NewEvents events, OperationId operation, Now now) {
        RowChange row = change.withProvenance(Provenance.Source.WRITTEN, now);
        List<Dot> applied = new ArrayList<>(events.dots());
        applied.addAll(row.removedDots());
        Namespace namespace = namespaces.of(row.key());
        draft.recordChange(row, applied, events.hybridTime(), List.of(operation), namespace.synced());
        draft.notifyIfPurgeable(row);
        // The namespace does not push a write with W = 1, so the other replicas must be told to fetch it.
        if (!namespace.replicatesBeforeReply(1)) {
            draft.markUnpushed(row.partition());
        }
        warnIfManySiblings(row);
        return applied;
    }

    private void reply(Loaded loaded, ReplicaReply.EventCreated reply) {
        // The reply must wait until the events are durable. A causal context covers all events of a writer up to a
        // given counter. If an event were sent to other replicas and then lost here in a crash, the context of the
        // next write would cover it. The other replicas would then drop that event.
        draft.replyAfterDurable(loaded.from(), reply);
        // The second reply is this replica's own acknowledgement, which counts towards W.
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    private void warnIfManySiblings(RowChange row) {
        int siblings = countSiblings(row.after());
        if (siblings >= SIBLING_WARNING_THRESHOLD) {
            draft.publishNow(
                    new ReplicaNotice.ManySiblings(row.partition(), row.key().toString(), siblings));
        }
    }

    private static int countSiblings(StoredObject object) {
        int count = 0;
        for (Sibling sibling : object.siblings()) {
            // Elements of a collection are stored as siblings too, but they are not conflicts.
            count += sibling.isOneOfMany() ? 0 : 1;
        }
        return count;
    }
}
