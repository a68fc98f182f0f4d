package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// Decides what a replica that takes the place of another one knows about earlier operations. It must not deny an
/// operation that its predecessor has executed.
final class InheritStep {

    private final BatchDraft draft;
    private final NamespaceSource namespaces;
    private final Safeguards safeguards;
    private final LaneCommand.Handle batch;

    InheritStep(BatchDraft draft, NamespaceSource namespaces, Safeguards safeguards, LaneCommand.Handle batch) {
        this.draft = draft;
        this.namespaces = namespaces;
        this.safeguards = safeguards;
        this.batch = batch;
    }

    /// Treats the ids that another replica has seen as possibly forgotten.
    ///
    /// If the sources are too few to know every operation of a namespace, nothing can tell which ids are missing.
    /// The best estimate is then that all ids of that namespace up to the present time are.
    void inherit(Loaded loaded, ReplicaRequest.Inherit request, Now now) {
        int partition = request.routing().partition();
        long present = OperationId.firstSequenceAt(now.wallMillis() + 1);
        if (batch.features().has(Feature.OPERATION_COPIES)) {
            record(new ReplicaEvent.OperationsInherited(partition, request.bounds()));
            Namespaces current = namespaces.current();
            for (int index = 0; index < current.all().size(); index++) {
                if (!hasEnoughSources(request, current, index)) {
                    String name = current.all().get(index).name();
                    var estimate = new OperationBounds(0, List.of(OperationId.ofNamespace(name, present)));
                    record(new ReplicaEvent.OperationsInherited(partition, estimate));
                }
            }
        } else if (request.isRefill() || batch.cluster().isJoining(partition)) {
            // Older versions can read this event. It empties the window, so a replica that stays does without it.
            record(new ReplicaEvent.EventsLost(partition, present));
        }
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    private boolean hasEnoughSources(ReplicaRequest.Inherit request, Namespaces current, int namespaceIndex) {
        ClusterState cluster = batch.cluster();
        List<NodeId> replicas =
                cluster.replicasOf(request.routing().partition()).nodes();
        long intact = replicas.stream()
                .filter(node -> node.equals(cluster.self()) ? !request.isRefill() : !cluster.isLost(node))
                .count();
        return Math.min(request.sources(), intact) >= current.operationSourcesAt(namespaceIndex, replicas.size());
    }

    /// Records that this replica has copied the data of the other replicas. The ids in its window may stem from a time
    /// when it held other data, so they no longer prove that an operation has taken effect.
    void join(ReplicaDraft replica, Loaded loaded, Now now) {
        int partition = loaded.request().routing().partition();
        long forgottenUpTo =
                safeguards.has(Safeguard.COPY_OPERATIONS) ? 0 : OperationId.firstSequenceAt(now.ownMillis() + 1);
        record(
                safeguards.has(Safeguard.FORGET_BEFORE_JOINING)
                        ? new ReplicaEvent.EventsLost(partition, forgottenUpTo)
                        : new ReplicaEvent.Voted(partition));
        if (replica.state().hasHandedOff()) {
            record(new ReplicaEvent.HandoffMarked(partition, false));
        }
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    private void record(ReplicaEvent event) {
        draft.record(new Recorded(event, null, true));
    }
}
