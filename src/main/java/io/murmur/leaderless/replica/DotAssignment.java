package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;

/// Records the events that this replica has created, on behalf of [CreateEventStep] and [ExecuteStep].
final class DotAssignment {

    /// The number of siblings from which a key is reported to the operator.
    private static final int SIBLING_WARNING_THRESHOLD = 10;

    private final BatchDraft draft;
    private final NamespaceSource namespaces;

    DotAssignment(BatchDraft draft, NamespaceSource namespaces) {
        this.draft = draft;
        this.namespaces = namespaces;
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
