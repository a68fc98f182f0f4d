package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.leaderless.replica.message.EncodedMerge;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.Turn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The fast route for small keys. The plain reads of one batch of the coordinator form a *run*, and so do its plain
/// writes. A run has two steps, each with one message per replica and one trace.
///
/// | step | writes | reads |
/// |---|---|---|
/// | 1. the local replica | creates the events, and makes them durable | returns the objects that need no disk read |
/// | 2. the other replicas | merge the objects | compare their digests |
///
/// A key is done when a quorum has confirmed exactly the local object. That is the only case that this class decides.
/// Any other reply, and a reply that is late, makes the key *leave* its run. A [WriteMachine] or [ReadMachine] then
/// takes its place and its correlation id, and continues from the replies so far. So an event is never created twice.
///
/// A write that [must read first][CoordinatorSettings#mustReadFirst] joins a run of reads, and then a run of writes if
/// the local object includes those of a quorum. The general route would not have changed that object either.
///
/// A read of one element of a large collection works like that of a small key. If such a read leaves its run, or one
/// that precedes a write, the operation takes the general route.
///
/// Mutable, and part of one [CoordinatorMachine].
final class Runs {

    /// The maximum difference between the deadline of a key and that of the first key in its run. The deadlines
    /// must be close, because the run uses the earliest one for all keys.
    private static final long DEADLINE_SPREAD_NANOS = 50_000_000;

    /// The pending requests for one replica are sent when they reach this size, so that they fit into a frame.
    private static final int MESSAGE_BYTES_MAX = 32 << 10;

    /// What the coordinator does for the keys of runs.
    interface Coordinator {

        /// Notes that a write has succeeded, before its client learns that.
        void onWritten(RunKey key, ReplicaReply.EventCreated event, Now now);

        /// Notes that a quorum has agreed on an object.
        void onRead(RunKey key, StoredObject object, Now now);

        /// Replaces the key by a machine of its own.
        void onLeft(RunKey key, Now now);
    }

    /// The second steps that wait for the end of the batch.
    private static final class Outgoing {
        private List<EncodedMerge> merges = new ArrayList<>();
        private List<ReplicaRequest.Query> comparisons = new ArrayList<>();
        private int bytes;
        private int readMillis;
    }

    private final RequestTable requests;
    private final ReplicationLimits limits;
    private final Safeguards safeguards;
    private final Coordinator coordinator;
    private final TracedOutputs out;

    /// The latest plan of each partition, for reads at even and for writes at odd positions.
    private @Nullable RunPlan[] plans = {};

    private final List<RunKey> newReads = new ArrayList<>();
    private final List<RunKey> newWrites = new ArrayList<>();
    private final SortedMap<NodeId, Outgoing> outgoing = new TreeMap<>();

    // The last trace that was continued for the current message, and the trace that continues it.
    private @Nullable OperationTrace traceBefore;
    private @Nullable OperationTrace traceAfter;

    Runs(RequestTable requests, CoordinatorSettings settings, Coordinator coordinator, TracedOutputs out) {
        this.requests = requests;
        this.limits = settings.limits();
        this.safeguards = settings.safeguards();
        this.coordinator = coordinator;
        this.out = out;
    }

    /// Adds an operation of the fast route that needs no session and no lookup. Returns false if it cannot be in a run.
    ///
    /// @param element the element to look up, if the operation reads a large collection
    boolean add(
            Ticket ticket,
            ClientOperation.OfKey operation,
            @Nullable Element element,
            Targets targets,
            Turn turn,
            Now now) {
        boolean isLarge = operation instanceof ClientOperation.Put put
                && put.mutation().addedBytes() > RunRequest.OBJECT_BYTES_MAX;
        RunPlan plan = isLarge
                        || operation.readQuorum() + operation.writeQuorum() > 0
                        || operation.key().length() > RunRequest.OBJECT_BYTES_MAX
                ? null
                : planOf(operation, targets);
        if (plan == null || (!plan.isFirstReplica() && !ticket.isForwarded() && operation.replyDependsOnOrder())) {
            return false;
        }
        RunPlan write = plan.write();
        if (write != null
                && operation instanceof ClientOperation.Put put
                && !CoordinatorSettings.mustReadFirst(put, write.target(), write.level())) {
            plan = write;
        }
        join(new RunKey(ticket, operation, element, plan, requests.nextCorrelation(), now), turn, now);
        return true;
    }

    private void join(RunKey key, Turn turn, Now now) {
        List<RunKey> run = key.plan().read() == null ? newWrites : newReads;
        if (run.size() == RunRequest.SIZE_MAX
                || (!run.isEmpty()
                        && Math.abs(key.ticket().deadlineNanos()
                                        - run.getFirst().ticket().deadlineNanos())
                                > DEADLINE_SPREAD_NANOS)) {
            start(run, turn, now);
        }
        requests.add(key);
        run.add(key);
    }

    @SuppressWarnings("ReferenceEquality") // Both are replaced, never changed.
    private @Nullable RunPlan planOf(ClientOperation.OfKey operation, Targets targets) {
        int position = 2 * targets.cluster().partitionOf(operation.key()) + (operation.isWrite() ? 1 : 0);
        if (position >= plans.length) {
            plans = Arrays.copyOf(plans, 2 * position + 1);
        }
        RunPlan plan = plans[position];
        if (plan == null
                || plan.targets() != targets
                || plan.namespace() != targets.namespaces().of(operation.key())) {
            plan = RunPlan.of(operation, targets);
            plans[position] = plan;
        }
        return plan;
    }

    /// Starts the new runs, and sends the second steps that are due.
    void flush(Turn turn, Now now) {
        start(newReads, turn, now);
        start(newWrites, turn, now);
        out.setTrace(null);
        for (Map.Entry<NodeId, Outgoing> replica : outgoing.entrySet()) {
            send(replica.getKey(), replica.getValue());
        }
    }

    private void start(List<RunKey> run, Turn turn, Now now) {
        if (run.isEmpty()) {
            return;
        }
        NodeId self = run.getFirst().plan().target().self();
        long lastArrival = run.getFirst().ticket().trace().arrivedNanos();
        int timeoutMillis = Integer.MAX_VALUE;
        List<ReplicaRequest.CreateEvent> writes = new ArrayList<>();
        List<ReplicaRequest.Query> reads = new ArrayList<>();
        for (RunKey key : run) {
            lastArrival += Math.max(0, key.ticket().trace().arrivedNanos() - lastArrival);
            timeoutMillis = Math.min(timeoutMillis, key.ticket().remainingMillis(now));
            Routing routing = key.plan().routing(key.correlation());
            Element element = key.element();
            if (key.plan().read() == null && key.operation() instanceof ClientOperation.Put put) {
                writes.add(WriteMachine.createRequest(routing, put, WriteMachine.firstAttemptOf(put, key.ticket())));
            } else if (element != null) {
                reads.add(
                        new ReplicaRequest.ReadElement(routing, key.operation().key(), element, 0));
            } else {
                reads.add(new ReplicaRequest.Read(routing, key.operation().key(), Integer.MAX_VALUE));
            }
        }
        OperationTrace trace = new OperationTrace(self, lastArrival, false);
        trace.step(turn);
        trace.recordRequest(self, OperationTrace.RUN, false);
        run.forEach(key -> key.setTrace(key.hasStarted() ? key.trace() : trace));
        run.clear();
        out.setTrace(null);
        out.send(
                self,
                reads.isEmpty() ? new RunRequest.CreateEvents(writes) : new RunRequest.CachedReads(reads),
                timeoutMillis);
    }

    private void send(NodeId replica, Outgoing due) {
        due.bytes = 0;
        if (!due.merges.isEmpty()) {
            out.send(replica, new RunRequest.Merges(due.merges));
            due.merges = new ArrayList<>();
        }
        if (!due.comparisons.isEmpty()) {
            out.send(replica, new RunRequest.Comparisons(due.comparisons), due.readMillis);
            due.comparisons = new ArrayList<>();
            due.readMillis = 0;
        }
    }

    /// Must be called before the replies of each message.
    void beginMessage() {
        traceBefore = null;
    }

    /// Handles a reply for a key. If the result is false, the key has left its run, and its machine needs the reply.
    boolean onReply(RunKey key, ReplicaReply reply, CoordinatorInput.Replied message, Turn turn, Now now) {
        if (!key.hasStarted() || reply.correlation() != key.correlation()) {
            return true;
        }
        NodeId from = message.from();
        boolean isLocal = from.equals(key.plan().target().self());
        ReplicaReply local = key.local();
        // The local replica acknowledges an event in the same step in which it reports it.
        if (!isLocal || local == null) {
            key.setTrace(traceAfter(key.trace(), message, turn));
        }
        out.setTrace(null);
        if (local == null && isLocal && isSmallResult(key, reply)) {
            key.setLocal(reply, now);
            askOthers(key, reply, now);
            if (reply instanceof ReplicaReply.OfRead) {
                confirm(key, from, turn, now);
            }
        } else if (local != null && (isConfirmation(reply) || addsNothingBeforeWrite(key, reply))) {
            confirm(key, from, turn, now);
        } else {
            coordinator.onLeft(key, now);
            return false;
        }
        return true;
    }

    private boolean isConfirmation(ReplicaReply reply) {
        return reply.isPlainAcknowledgement()
                || (!safeguards.has(Safeguard.LEAVE_RUN_ON_DIFFERENCE)
                        && (reply instanceof ReplicaReply.Stored || reply instanceof ReplicaReply.Held));
    }

    /// Returns whether a replica only lacks some of the local events, as is common for a key that is written often. A
    /// replica without the key may have purged it.
    private boolean addsNothingBeforeWrite(RunKey key, ReplicaReply reply) {
        return key.plan().write() != null
                && key.local() instanceof ReplicaReply.Held(_, var local)
                && reply instanceof ReplicaReply.Held(_, var other)
                && other.isKnown()
                && new ObjectMerge(safeguards).merge(local, other).equals(local);
    }

    /// Returns the trace that continues `trace` after a reply. Keys that have shared a trace, and get their replies
    /// in one message, share the new trace too.
    private OperationTrace traceAfter(OperationTrace trace, CoordinatorInput.Replied message, Turn turn) {
        if (!trace.equals(traceBefore)) {
            traceBefore = trace;
            traceAfter = trace.branch();
            traceAfter.step(turn, message.from(), OperationTrace.RUN, message.serviceTime());
        }
        return Objects.requireNonNull(traceAfter);
    }

    /// Returns whether the local result is small enough for the key to stay in its run. A larger object may be
    /// cheaper to send as a delta or a digest, and a query on a large collection needs the element rows.
    private boolean isSmallResult(RunKey key, ReplicaReply reply) {
        if (reply instanceof ReplicaReply.EventCreated event && key.operation() instanceof ClientOperation.Put put) {
            long bytesMax = put.mutation().replacesKey()
                    ? RunRequest.OBJECT_BYTES_MAX
                    : Math.min(RunRequest.OBJECT_BYTES_MAX, limits.deltaSavingBytesMin());
            return key.plan().asked().size() == 1
                    || (event.object().encodedBytesMin() <= bytesMax
                            && event.object().encodedBytes() <= bytesMax);
        }
        StoredObject object = objectOf(reply);
        return object != null
                && (object.isKnown() || key.element() == null)
                && !object.hasRows()
                && object.encodedBytes() <= RunRequest.OBJECT_BYTES_MAX;
    }

    private static @Nullable StoredObject objectOf(ReplicaReply reply) {
        return reply instanceof ReplicaReply.Held held
                ? held.object()
                : reply instanceof ReplicaReply.ElementHeld held ? held.element() : null;
    }

    private void askOthers(RunKey key, ReplicaReply result, Now now) {
        List<NodeId> asked = key.plan().asked();
        Routing routing = key.plan().routing(key.correlation());
        EncodedMerge merge = asked.size() > 1 && result instanceof ReplicaReply.EventCreated event
                ? EncodedMerge.of(routing, key.operation().key(), event.object(), event.applied())
                : null;
        for (int index = 1; index < asked.size(); index++) {
            NodeId replica = asked.get(index);
            Outgoing due = outgoing.computeIfAbsent(replica, _ -> new Outgoing());
            key.trace().recordRequestOnce(replica, OperationTrace.RUN);
            if (merge != null) {
                due.merges.add(merge);
                due.bytes += merge.body().length();
            } else {
                long digest = ObjectDigest.contentOf(Objects.requireNonNull(objectOf(result)));
                Element element = key.element();
                due.comparisons.add(
                        element == null
                                ? new ReplicaRequest.Compare(
                                        routing, key.operation().key(), limits.inlineObjectBytesMax(), digest)
                                : new ReplicaRequest.ReadElement(
                                        routing, key.operation().key(), element, digest));
                due.bytes += key.operation().key().length() + (element == null ? 0 : element.length());
                due.readMillis = Math.max(due.readMillis, key.ticket().remainingMillis(now));
            }
            if (due.bytes >= MESSAGE_BYTES_MAX || due.merges.size() + due.comparisons.size() == RunRequest.SIZE_MAX) {
                send(replica, due);
            }
        }
    }

    private void confirm(RunKey key, NodeId replica, Turn turn, Now now) {
        if (!key.confirm(replica)) {
            return;
        }
        requests.remove(key.correlation());
        RunPlan write = key.plan().write();
        if (write != null) {
            var next = new RunKey(key.ticket(), key.operation(), null, write, requests.nextCorrelation(), now);
            key.trace().recordRequestOnce(write.target().self(), OperationTrace.RUN);
            next.setTrace(key.trace());
            join(next, turn, now);
            return;
        }
        key.ticket().trace().continueFrom(key.trace());
        if (key.local() instanceof ReplicaReply.EventCreated event
                && key.operation() instanceof ClientOperation.Put put) {
            coordinator.onWritten(key, event, now);
            key.ticket().answer(WriteMachine.outcomeOf(put, event), out);
        } else if (key.local() instanceof ReplicaReply.Held(_, var object)) {
            coordinator.onRead(key, object, now);
            key.ticket().answer(new Outcome.Read(object), out);
        } else if (key.local() instanceof ReplicaReply.ElementHeld(_, var element, var context)) {
            key.ticket().answer(new Outcome.LookedUp(element, context), out);
        }
    }

    /// Lets a key [rest][RequestTable#rest] until it could be late. Returns false if it must leave its run instead,
    /// because it has waited too long or its replicas have changed.
    ///
    /// @param resendMillis how long a write waits for a replica
    boolean tryToRest(RunKey key, Targets targets, long resendMillis, Now now) {
        RunPlan plan = key.plan();
        long millis = plan.read() == null
                ? Math.max(resendMillis, limits.resendMillis() + plan.allowanceMillis())
                : limits.hedgeMillis() + plan.allowanceMillis();
        long lateNanos = key.lateNanos(millis);
        if (now.hasReached(lateNanos) || !plan.holdsIn(targets)) {
            return false;
        }
        requests.rest(key.correlation(), lateNanos);
        return true;
    }
}
