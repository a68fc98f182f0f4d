package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowEdit;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides a [ReplicaRequest.CreateEvent], which is the fast route of a write. The replica refuses the write,
/// recognises it as a retry, sends it to the general route, or creates its events. The [Mutation] determines how these
/// events change the key.
final class CreateEventStep {

    private static final int KEPT_BYTES_MAX = 1024;

    private final BatchDraft draft;
    private final NamespaceSource namespaces;
    private final Terms.Rules rules;
    private final ClusterState cluster;
    private final ExecuteStep.Context context;
    private final DotAssignment dotAssignment;

    CreateEventStep(BatchDraft draft, ExecuteStep.Context context) {
        this.draft = draft;
        this.namespaces = context.namespaces();
        this.rules = context.rules();
        this.cluster = context.batch().cluster();
        this.context = context;
        this.dotAssignment = new DotAssignment(draft, namespaces);
    }

    void decide(ReplicaDraft replica, Loaded loaded, ReplicaRequest.CreateEvent request, Now now) {
        StoredObject current = draft.objectOf(request.key(), loaded);
        CausalPast past = request.past() == null ? localPast(current, request.mutation()) : request.past();
        if (isRetry(replica, current, request)) {
            draft.replyAfterDurable(
                    loaded.from(),
                    new ReplicaReply.Repeated(
                            request.routing().correlation(), current, current.isAliveAt(now.wallMillis())));
            return;
        }
        long correlation = request.routing().correlation();
        Namespace namespace = namespaces.of(request.key());
        Terms terms = new Terms(
                rules,
                namespace.conflict(),
                replica.self(),
                request.operation(),
                request.attempt(),
                past,
                now.wallMillis(),
                context.derivesExpiry(),
                context.expiredSpansMax());
        Mutation mutation = request.mutation();
        Refusal refusal = refusalOf(replica, request, past);
        if (refusal == null && mutation.replacesKey() && context.missesCopies(current, past)) {
            refusal = Refusal.BEHIND;
        }
        if (refusal == null
                && RowEdit.isNeeded(
                        current, mutation, past, context.headElementsFor(mutation, current), now.wallMillis())) {
            draft.replyNow(loaded.from(), new ReplicaReply.NeedsRows(correlation));
            return;
        }
        refusal = refusal == null ? mutation.refusalOf(current, terms) : refusal;
        if (refusal == null
                && !FallbackWriters.replacesAll(request)
                && replica.mayHaveHandedOff(request.key(), current, cluster)) {
            refusal = Refusal.NOT_AN_OWNER;
        }
        if (refusal != null) {
            draft.refuse(loaded, refusal);
            return;
        }
        NewEvents events = replica.nextEvents(mutation.events(), now);
        StoredObject after = mutation.applyTo(current, events, terms);
        if (mutation instanceof TypeChange change && change.needsQuorum(current, after, terms)) {
            draft.replyNow(loaded.from(), new ReplicaReply.NeedsQuorum(correlation));
            return;
        }
        if (!mutation.isRemoval() && context.isTooLargeForRepair(namespace, current, after)) {
            draft.refuse(loaded, Refusal.TOO_MANY_ELEMENTS);
            return;
        }
        replica.use(events, request.operation());
        List<Dot> applied = dotAssignment.recordRow(
                new RowChange(request.routing().partition(), request.key(), current, after),
                events,
                request.operation(),
                now);
        // The reply must wait until the events are durable. A causal context covers all events of a writer up to a
        // given counter. If an event were sent to other replicas and then lost here in a crash, the context of the
        // next write would cover it. The other replicas would then drop that event.
        draft.replyAfterDurable(
                loaded.from(),
                new ReplicaReply.EventCreated(
                        correlation,
                        after,
                        applied,
                        WriteResult.of(mutation, current, terms),
                        mutation.replacesKey() ? withoutPlainValues(current) : current,
                        now.wallMillis()));
        // The second reply is this replica's own acknowledgement, which counts towards W.
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    /// Empties the large values that a write replaces, so that a small request does not keep them in memory.
    private static StoredObject withoutPlainValues(StoredObject object) {
        return object.valueBytes() <= KEPT_BYTES_MAX
                ? object
                : object.withSiblings(object.siblings().stream()
                        .map(sibling -> sibling.isPlainValue() ? sibling.withVisibleValue(Value.EMPTY) : sibling)
                        .toList());
    }

    /// Returns why the write must be refused regardless of the key's contents, or null if there is no such reason.
    private @Nullable Refusal refusalOf(ReplicaDraft replica, ReplicaRequest.CreateEvent request, CausalPast past) {
        if (mustBeLookedUp(request)) {
            return Refusal.LOOKED_UP;
        }
        // A context cannot cover an event that this replica has not created yet. If it does, it belongs elsewhere.
        return past.context().counterOf(replica.self()) > replica.lastCounter() ? Refusal.FOREIGN_CONTEXT : null;
    }

    /// Returns the causal history of a write that came without one: all that this replica knows of the key. The
    /// totals of counters are included only for a write of the whole key, because only such a write replaces
    /// increments.
    static CausalPast localPast(StoredObject current, Mutation mutation) {
        return mutation.isOfWholeKey() ? current.past() : CausalPast.of(current.context());
    }

    private boolean isRetry(ReplicaDraft replica, StoredObject current, ReplicaRequest.CreateEvent request) {
        return replica.remembers(request.operation(), current);
    }

    private boolean mustBeLookedUp(ReplicaRequest.CreateEvent request) {
        return request.attempt() == Attempt.FORWARDED
                && draft.wasLookedUp(request.operation())
                && rules.safeguards().has(Safeguard.REFUSE_FORWARD_AFTER_LOOKUP);
    }
}
