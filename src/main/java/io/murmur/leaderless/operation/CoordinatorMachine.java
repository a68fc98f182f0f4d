package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.leaderless.conversion.Conversions;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.quorum.AckTimes;
import io.murmur.leaderless.operation.quorum.ExecutionQuorums;
import io.murmur.leaderless.operation.quorum.ForwardedOperations;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.OwnWrites;
import io.murmur.leaderless.operation.quorum.Quorum;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.StaleReplicas;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.ElementChange;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.machine.trace.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Coordinates the operations of clients on leaderless keys. `actor.coordinator.CoordinatorActor` passes the inputs
/// to this state machine and sends its outputs.
///
/// For each operation, the coordinator selects the replicas ([Targets]) and starts a [RequestMachine]. A `SET`, for
/// example, gets a [WriteMachine], or a [ForwardMachine] if this node has no usable replica of the key. The
/// coordinator then passes replies and timer ticks to that machine until the request is done. A reply finds its
/// request by the correlation id ([RequestTable]). Even the replica on this node is reached by messages.
///
/// Within a [batch][#beginBatch], the plain reads and writes of small keys share their messages instead ([Runs]).
///
/// This class is not thread-safe. A node may run several coordinators, each with its own tables of requests.
public final class CoordinatorMachine implements ClusterMachine<CoordinatorInput, Outcome> {

    /// The maximum number of [GapMachine]s in flight. Further gaps are not announced. The other replicas find them
    /// later, when they compare their partition clocks.
    private static final int GAP_NOTICES_MAX = 1024;
    /// The maximum number of keys that are read for scans at the same time.
    private static final int SCAN_READS_MAX = 1024;

    /// The maximum number of [Cleanups] in flight, and their timeout.
    private static final int CLEANUPS_MAX = 64;

    private static final long CLEANUP_MILLIS = 5_000;

    private final NamespaceSource namespaces;
    private Targets targets;
    private final ReplicationLimits limits;
    private final CoordinatorSettings settings;
    /// The operations of clients that are in flight.
    private final RequestTable requests;

    private final WaitingOperations waiting;
    private final Runs runs;
    private boolean isInBatch;
    /// The [GapMachine]s in flight. They have their own table, because each may wait a minute for a replica and must
    /// not take up the capacity that clients need.
    private final RequestTable gapNotices;
    /// The reads of single keys that scans have started. They have their own table, because a scan that was admitted
    /// must not fail when [#requests] is full.
    private final RequestTable scanReads;
    /// The reads and replications of single keys that programs have started.
    private final RequestTable programKeys;

    /// The [Cleanups] and conversion steps in flight. They have their own table, so that they do not take up the
    /// capacity that clients need.
    private final RequestTable cleanups;

    private final Conversions conversions;
    private @Nullable ExecuteMachine conversionStep;
    private final KeyRequests keyRequests;
    private final List<RequestTable> tables;
    private final ForwardedOperations forwards;
    private final StaleReplicas staleReplicas = new StaleReplicas();
    private final OwnWrites ownWrites = new OwnWrites();
    private final AckTimes ackTimes;
    /// Supplies the time in milliseconds after which a write is resent.
    private final LongSupplier resendTimeout;
    private final TracedOutputs out = new TracedOutputs();
    /// The current batch of inputs, for latency tracing. All inputs of a batch have the same time.
    private Turn turn = new Turn(0);

    /// Creates a coordinator with no requests in flight.
    ///
    /// @param cluster the initial state of the cluster. Each input comes with the current state
    /// @param bootId a random number that changes with each start of the coordinator
    public CoordinatorMachine(
            ClusterState cluster, NamespaceSource namespaces, CoordinatorSettings settings, long bootId) {
        this.namespaces = namespaces;
        this.targets = new Targets(cluster, namespaces, settings.safeguards());
        this.limits = settings.limits();
        this.settings = settings;
        this.ackTimes = new AckTimes(limits.resendMillis());
        this.resendTimeout = ackTimes::resendTimeoutMillis;
        this.requests = new RequestTable(Math.min(2 * limits.inFlightMax(), RequestTable.CAPACITY_MAX), bootId);
        this.waiting = new WaitingOperations(requests);
        this.runs = new Runs(requests, settings, new RunResults(), out);
        // Each table flips a different random bit, so that the tables have different correlation ids. The low bits
        // stay the same, because they identify the coordinator.
        this.gapNotices = new RequestTable(GAP_NOTICES_MAX, bootId ^ 1 << (DialogueTable.REQUESTER_BITS - 1));
        this.scanReads = new RequestTable(SCAN_READS_MAX, bootId ^ 1 << (DialogueTable.REQUESTER_BITS - 2));
        this.programKeys = new RequestTable(limits.inFlightMax(), bootId ^ 1 << (DialogueTable.REQUESTER_BITS - 3));
        this.cleanups = new RequestTable(CLEANUPS_MAX, bootId ^ 1 << (DialogueTable.REQUESTER_BITS - 4));
        long converter = bootId ^ 1 << (DialogueTable.REQUESTER_BITS - 5);
        this.conversions = new Conversions(settings.conversions(), namespaces, settings.safeguards(), converter);
        this.keyRequests =
                new KeyRequests(programKeys, new Cleanups(conversions), settings, () -> targets, resendTimeout);
        this.tables = List.of(requests, gapNotices, scanReads, programKeys, cleanups);
        this.forwards = new ForwardedOperations(settings.safeguards(), bootId);
    }

    @Override
    public void on(CoordinatorInput input, ClusterState cluster, Now now, Outputs<Outcome> outputs) {
        // An identity check is enough: the cluster state is replaced, never changed.
        if (cluster != targets.cluster()) {
            targets = new Targets(cluster, namespaces, settings.safeguards());
            requests.endRests();
        }
        ownWrites.observe(cluster, now);
        if (now.nanos() != turn.beganNanos()) {
            turn = new Turn(now.nanos());
        }
        out.setSink(outputs);
        switch (input) {
            case CoordinatorInput.Submitted submitted -> {
                long deadlineNanos = now.nanosAfterMillis(submitted.timeoutMillis());
                Ticket ticket = new Ticket(null, submitted.ticket(), deadlineNanos, submitted.trace());
                if (waitsForFirstCopy(submitted.operation())) {
                    ticket.setOperation(submitted.operation());
                    beginTraceStep(ticket);
                    ticket.answer(new Outcome.Failed(Failure.COPYING), out);
                } else {
                    accept(ticket, submitted.operation(), now);
                }
            }
            case CoordinatorInput.Replied replied -> replied(replied, now);
            case CoordinatorInput.PeerMessageReceived(var from, PeerMessage.Forward forward, var serviceTime) ->
                execute(from, forward, serviceTime.arrivedNanos(), now);
            case CoordinatorInput.PeerMessageReceived(var from, PeerMessage.Forwarded result, var serviceTime) ->
                onForwardedResult(from, result, serviceTime, now);
            case CoordinatorInput.VoidFound(var gap) -> announceGap(gap, now);
            case CoordinatorInput.Ticked _ -> tick(now);
            case CoordinatorInput.BatchEnded _ -> {}
        }
        continueRowSyncs(now);
        for (Ticket next = waiting.next(); next != null; next = waiting.next()) {
            if (!isInBatch || !joinsRun(next, now)) {
                submit(next, next.operation(), now);
                continueRowSyncs(now);
            }
        }
        isInBatch &= !(input instanceof CoordinatorInput.BatchEnded);
        if (!isInBatch) {
            runs.flush(turn, now);
        }
    }

    /// Starts a batch, which lasts until the input [CoordinatorInput.BatchEnded]. The operations of a batch may
    /// form runs. Call this only if all members of the cluster support runs.
    public void beginBatch() {
        isInBatch = true;
    }

    private boolean joinsRun(Ticket ticket, Now now) {
        if (!(ticket.operation() instanceof ClientOperation.OfKey operation)) {
            return false;
        }
        Element element = operation instanceof ClientOperation.Query query
                        && !ticket.isForwarded()
                        && keyRequests.rows().wasLarge(query.key())
                ? query.element()
                : null;
        boolean isPlain = switch (operation) {
            case ClientOperation.Put put -> put.tries() != AttemptCount.AGAIN && mayTakeFastRoute(put);
            case ClientOperation.Get _ -> !staleReplicas.hasStaleReplica(now);
            case ClientOperation.Query query ->
                (element == null ? mayTakeFastRoute(query) : keyRequests.rows().triesLookup(query.key()))
                        && !staleReplicas.hasStaleReplica(now);
            case ClientOperation.Execute _, ClientOperation.InSession _ -> false;
        };
        return isPlain
                && (ticket.isForwarded()
                        || ownWrites.awaitedHere(operation.key(), targets, now).isEmpty())
                && runs.add(ticket, operation, element, targets, turn, now);
    }

    private final class RunResults implements Runs.Coordinator {

        @Override
        public void onWritten(RunKey key, ReplicaReply.EventCreated event, Now now) {
            onFastWriteEnded(key.operation().key(), event.object(), key.ticket(), now);
            recordOwnWrite(key.operation().key(), event.applied().getFirst(), key.ticket(), now);
        }

        @Override
        public void onRead(RunKey key, StoredObject object, Now now) {
            staleReplicas.observeAgreement(key.plan().asked(), now);
            conversions.considerRead(key.operation().key(), object, now);
        }

        @Override
        public void onLeft(RunKey key, Now now) {
            leaveRun(key, now);
        }
    }

    /// Replaces a key of a run by the machine that it would have had without the run.
    private RequestMachine leaveRun(RunKey key, Now now) {
        Ticket ticket = key.ticket();
        Target target = key.plan().target().withCorrelation(key.correlation());
        ticket.setTarget(target);
        ticket.trace().branchFrom(key.trace(), key.correlation());
        if (key.element() != null) {
            keyRequests.rows().onLookupFailed(key.operation().key());
        }
        if (key.element() != null || key.plan().write() != null) {
            key.passToGeneralRoute();
            return key;
        }
        ReadRequest read = key.plan().read();
        RequestMachine machine = read == null
                ? newWriteMachine(
                        new Submission(target, ticket, VersionVector.EMPTY),
                        (ClientOperation.Put) key.operation(),
                        key.plan().level())
                : new ReadMachine(target, ticket, read.with(key.operation().key(), read.preferred()), settings);
        if (machine instanceof ReadMachine reader && key.operation() instanceof ClientOperation.Query query) {
            reader.serve(query);
        }
        requests.replace(key.correlation(), machine);
        if (key.local() == null && (read != null || !settings.safeguards().has(Safeguard.ADOPT_EVENT_OF_RUN))) {
            out.setTrace(ticket.trace());
            machine.begin(now, out);
        } else {
            key.replayTo(machine);
        }
        return machine;
    }

    /// Returns whether the operation must be refused, because this region is still copying the data of a linked
    /// cluster. The region would report keys as missing that it has not copied yet. Counting keys is allowed,
    /// because the count shows the progress of the copy. So is `WAIT`, which reads no key.
    private boolean waitsForFirstCopy(ClientOperation operation) {
        return targets.cluster().linked().isCopying()
                && !(operation instanceof ClientOperation.Count || operation instanceof ClientOperation.Confirm)
                && settings.safeguards().has(Safeguard.COPY_BEFORE_SERVING);
    }

    private void accept(Ticket ticket, ClientOperation operation, Now now) {
        ticket.setOperation(operation);
        waiting.add(ticket, now);
    }

    /// Starts the [RowSync]s that are due, and continues the commands for which one has ended.
    private void continueRowSyncs(Now now) {
        RowSyncs syncs = keyRequests.rows();
        while (true) {
            out.setTrace(null);
            syncs.startDue(turn, now, out);
            RowSyncs.Completion completion = syncs.nextCompletion();
            if (completion == null) {
                return;
            }
            ExecuteMachine command = completion.command();
            if (!command.isDone()) {
                command.ticket().trace().continueIn(turn);
                out.setTrace(command.ticket().trace());
                command.onRowsSynced(completion.sync(), completion.failure(), out);
                continueParent(command, now);
            }
        }
    }

    private void tick(Now now) {
        // The requests for single keys come first. A parent that ends with one of them is then removed in the same
        // tick.
        scanReads.sweep(now, scanRead -> tick(scanRead, now));
        programKeys.sweep(now, request -> tick(request, now));
        List<RequestMachine> outdated = new ArrayList<>(0);
        List<RequestMachine> ended = new ArrayList<>(0);
        runs.flush(turn, now);
        long resendMillis = ackTimes.resendTimeoutMillis();
        requests.sweep(now, entry -> {
            RequestMachine request = entry instanceof RunKey key && !runs.tryToRest(key, targets, resendMillis, now)
                    ? leaveRun(key, now)
                    : entry;
            if (request instanceof RunKey) {
                if (request.isDone()) {
                    ended.add(request);
                }
            } else if (givesUpOwnWrite(request, now) || isOutdated(request, now)) {
                outdated.add(request);
            } else {
                tick(request, now);
                if (request.successor() != null) {
                    ended.add(request);
                }
            }
        });
        // This adds and removes requests, so it must not happen during the sweep.
        ended.forEach(request -> startSuccessor(request, now));
        outdated.forEach(request -> continueInCurrentEpoch(request, now));
        waiting.expire(now, ticket -> {
            beginTraceStep(ticket);
            ticket.fail(Failure.OVERLOADED, out);
        });
        cleanups.sweep(now, request -> tickInternal(request, now));
        startCleanups(now);
        out.setTrace(null);
        continueConversions(now);
        out.setTrace(null);
        gapNotices.sweep(now, notice -> notice.tick(now, out));
    }

    /// Starts the cleanups that are due. They take the general route, because a cleanup must first read every
    /// acknowledged renewal of the expired values.
    private void startCleanups(Now now) {
        while (!cleanups.isFull() && keyRequests.cleanups().isDue(now)) {
            Cleanups.Due due = keyRequests.cleanups().next(now);
            ClientOperation.Put put = Cleanups.putOf(due.key(), due.write());
            Target target = targets.of(put, cleanups.nextCorrelation());
            LinkedClusters linked = targets.cluster().linked();
            if (due.hasAskedLinked()
                    || !LinkedRenewals.isNeeded(linked)
                    || !settings.safeguards().has(Safeguard.CLEANUP_ASKS_LINKED)) {
                startInternal(
                        put,
                        target,
                        ExecutionQuorums.ofCleanup(put.key(), target, targets.writeLevel(put, target), targets),
                        now);
            } else if (LinkedRenewals.isPossible(linked, target.partition())) {
                out.setTrace(null);
                start(cleanups, target, new LinkedRenewals(target, due, linked, keyRequests.cleanups()), now);
            }
        }
    }

    private void continueConversions(Now now) {
        if (conversionStep != null && conversionStep.isDone()) {
            conversions.onStepEnded(conversionStep.ticket().result(), now);
            conversionStep = null;
        }
        Conversions.Step step = cleanups.isFull() ? null : conversions.tick(targets.cluster(), now, out);
        if (step != null) {
            Target target = targets.of(targets.cluster().partitionOf(step.key()), cleanups.nextCorrelation());
            var quorums = new ExecutionQuorums(new Quorum(target, step.quorum()), new Quorum(target, step.quorum()));
            conversionStep = startInternal(Cleanups.putOf(step.key(), step.write()), target, quorums, now);
            if (conversionStep == null) {
                conversions.onStepEnded(null, now);
            }
        }
    }

    /// Starts a write that no client waits for. Returns null if its replicas are not available.
    private @Nullable ExecuteMachine startInternal(
            ClientOperation.Put put, Target target, ExecutionQuorums quorums, Now now) {
        if (!targets.mayCoordinate(target) || !target.fallbacks().isEmpty() || !quorums.areReachable(targets)) {
            return null;
        }
        var trace = new OperationTrace(target.self(), now.nanos(), false);
        var ticket = new Ticket(null, Ticket.INTERNAL, now.nanosAfterMillis(CLEANUP_MILLIS), trace);
        beginTraceStep(ticket);
        var task = new ExecuteMachine.Task(
                new LaneWork(put, null), VersionVector.EMPTY, ticket, keyRequests, settings.safeguards());
        var write = new ExecuteMachine(task, target, quorums);
        start(cleanups, target, write, now);
        return write;
    }

    /// Ends an internal write whose epoch is over, as its deadline would, because the replicas refuse its requests. It
    /// does not continue in the new epoch, since its quorums were selected for the old one.
    private void tickInternal(RequestMachine write, Now now) {
        Ticket ticket = write.ticket();
        if (ticket == null) {
            write.tick(now, out);
        } else if (!write.isDone() && write.maySwitchEpoch() && targets.isOutdated(ticket.target())) {
            beginTraceStep(ticket);
            write.end(now, out);
        } else {
            tick(write, now);
        }
    }

    private void tick(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        if (ticket != null && !request.isDone()) {
            beginTraceStep(ticket);
            request.advance(targets.cluster()::isReachable, now, out);
        } else if (request instanceof RowSync sync) {
            out.setTrace(null);
            sync.advance(targets.cluster()::isReachable, now, out);
        }
    }

    /// Returns whether the request has waited too long for an earlier write of this node, and must start again
    /// without it. A `passive` namespace must not depend on another node.
    private boolean givesUpOwnWrite(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        boolean isWaiting = request.isBeforeChanges();
        if (ticket == null
                || !(isWaiting || request instanceof ForwardMachine)
                || !ticket.isOwnWriteOverdue(targets.cluster()::isReachable, now)
                || !ticket.hasTimeLeft(now)) {
            return false;
        }
        ownWrites.giveUp(((ClientOperation.OfKey) ticket.operation()).key());
        // A forwarded operation does not start again, because the other node may still execute it. Only later
        // operations stop waiting for the write.
        return isWaiting && !request.isDone();
    }

    /// Returns whether the operation must continue in another epoch than the one in which its request started. The
    /// epoch changes when a replica of the partition moves.
    private boolean isOutdated(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        if (ticket == null
                || ticket.isInternal()
                || request.isDone()
                || !ticket.hasTimeLeft(now)
                || !request.maySwitchEpoch()) {
            return false;
        }
        return request instanceof ForwardMachine || targets.isOutdated(ticket.target());
    }

    /// Continues an operation in the current epoch. A write that has created an event resumes with that event, and
    /// any other operation starts again. The operation gets a new correlation id, so replies from the old epoch do
    /// not count.
    private void continueInCurrentEpoch(RequestMachine request, Now now) {
        Ticket ticket = Objects.requireNonNull(request.ticket());
        requests.remove(ticket.target().correlation());
        if (request instanceof EventCreator write && write.hasEvent()) {
            beginTraceStep(ticket);
            ClientOperation.OfKey put = write.operation();
            Target target = targets.of(put, requests.nextCorrelation());
            ticket.setTarget(target);
            EventCreator resumed = write.inEpoch(target, targets.writeLevel(put, target));
            requests.add(resumed);
            resumed.resume(now, out);
            removeIfDone(requests, target.correlation(), resumed);
        } else {
            request.abandon();
            submit(ticket, ticket.operation(), now);
        }
    }

    /// Records the time at which the messages of the current batch were sent. Without this call, the traces would
    /// count the wait for the replies as work of the coordinator.
    public void messagesSent(long nanos) {
        turn.markSent(nanos);
    }

    /// Starts a step in the operation's trace. The messages that are sent next are recorded in that trace.
    private void beginTraceStep(Ticket ticket) {
        ticket.trace().step(turn);
        out.setTrace(ticket.trace());
    }

    /// Returns whether any request is in flight, so that the coordinator needs timer ticks. Without ticks, a request
    /// whose replies are lost would never end.
    public boolean hasWork() {
        return requests.size() + scanReads.size() + gapNotices.size() + programKeys.size() + cleanups.size() > 0
                || !keyRequests.cleanups().isEmpty();
    }

    /// Returns the number of operations in flight. Their requests for single keys do not count.
    public int inFlight() {
        return requests.size();
    }

    /// Starts an operation: selects its replicas, and then executes it on this node or forwards it to another node.
    private void submit(Ticket ticket, ClientOperation operation, Now now) {
        beginTraceStep(ticket);
        ticket.setOperation(operation);
        ticket.beginAttempt(now);
        ticket.extendIfLarge(now);

        Target target = switch (operation) {
            case ClientOperation.OfKey keyOperation -> targets.of(keyOperation, requests.nextCorrelation());
            case ClientOperation.List list -> targets.of(list.partition(), requests.nextCorrelation());
            case ClientOperation.Count count ->
                targets.ofCompleteReplicas(count.partition(), requests.nextCorrelation());
            case ClientOperation.Confirm confirm ->
                targets.ofCompleteReplicas(confirm.partition(), requests.nextCorrelation());
        };
        List<NodeId> reachable = targets.inPreferenceOrder(target);
        switch (operation) {
            case ClientOperation.OfKey keyOperation
            when targets.mayCoordinate(target) -> {
                List<NodeId> preferredNodes =
                        !ticket.isForwarded() ? forwards.preferredNodes(target, keyOperation, targets) : List.of();
                if (preferredNodes.isEmpty()) {
                    execute(keyOperation, submissionOf(keyOperation, target, ticket, now), reachable, now);
                } else {
                    // If none of the preferred nodes executes the operation, this node does.
                    forward(target, ticket, new ForwardMachine.Route(preferredNodes, true), keyOperation, now);
                }
            }
            case ClientOperation.OfKey keyOperation ->
                forward(target, ticket, keyOperation, failureIfNotForwarded(ticket), now);
            case ClientOperation.List list ->
                scan(target, ticket, new ScanMachine.Parameters(operation, listQuorum(list, target), reachable), now);
            case ClientOperation.Count _ ->
                scan(target, ticket, new ScanMachine.Parameters(operation, 1, reachable), now);
            case ClientOperation.Confirm confirm ->
                start(
                        target,
                        new WaitMachine(
                                target,
                                ticket,
                                confirm,
                                limits,
                                () -> targets.cluster().linked()),
                        now);
        }
    }

    /// An operation's replicas, its ticket, and the events that its session has seen.
    private record Submission(Target target, Ticket ticket, VersionVector seen) {}

    /// Returns what this node needs to execute an operation. If the operation comes from a client of this node and
    /// has no session, it waits for this node's [OwnWrites] instead of a session's events.
    private Submission submissionOf(ClientOperation.OfKey operation, Target target, Ticket ticket, Now now) {
        if (ticket.isForwarded() || operation instanceof ClientOperation.InSession) {
            return new Submission(target, ticket, seenBySession(operation));
        }
        VersionVector awaited = ownWrites.awaitedHere(operation.key(), targets, now);
        ticket.awaitOwnWrites(awaited, now);
        return new Submission(target, ticket, awaited);
    }

    /// Returns the events of the partition that the operation's session has seen. The result is empty without a
    /// session.
    private VersionVector seenBySession(ClientOperation.OfKey operation) {
        Safeguard safeguard =
                operation.isWrite() ? Safeguard.SUPERSEDE_SESSION_READS : Safeguard.MONOTONIC_SESSION_READS;
        return operation instanceof ClientOperation.InSession(_, var seen)
                        && settings.safeguards().has(safeguard)
                ? seen
                : VersionVector.EMPTY;
    }

    private void execute(ClientOperation.OfKey operation, Submission submission, List<NodeId> preferred, Now now) {
        switch (operation) {
            case ClientOperation.Get get -> read(submission, get, preferred, now);
            case ClientOperation.Query query when mayTakeFastRoute(query) -> read(submission, query, preferred, now);
            case ClientOperation.Put put -> write(submission, put, now);
            case ClientOperation.Query _, ClientOperation.Execute _ ->
                executeInLane(submission, new LaneWork(operation, null), now);
            case ClientOperation.InSession(var inner, _) -> execute(inner, submission, preferred, now);
        }
    }

    private boolean mayTakeFastRoute(ClientOperation.Query query) {
        return query.keys().size() == 1 && !keyRequests.rows().wasLarge(query.key());
    }

    /// Returns whether a write may take the fast route. These writes need the general route:
    ///
    /// - A change of elements, if the key was recently a large collection.
    /// - The delete of a `RENAME`, if the key was recently a large collection. It must replicate the rows with the
    ///   sums that it takes.
    /// - A write that replaces the value but keeps the expiry time, if it is sent only once. The write copies that
    ///   time, so its replica must know the time first.
    ///
    /// The caller must also check [CoordinatorSettings#mustReadFirst], which depends on the write's quorum.
    private boolean mayTakeFastRoute(ClientOperation.Put put) {
        Mutation write = put.mutation();
        boolean isOnlyAttempt = put.tries() == AttemptCount.ONLY;
        boolean deletesWhatWasRead = write instanceof Mutation.Delete && put.past() != null && isOnlyAttempt;
        if (write instanceof ElementChange || deletesWhatWasRead) {
            return !keyRequests.rows().wasLarge(put.key());
        }
        return !(write.replacesKey() && write.end() == Lifetime.KEPT && isOnlyAttempt);
    }

    private void read(Submission submission, ClientOperation.OfKey get, List<NodeId> preferred, Now now) {
        Target target = submission.target();
        int readQuorum = targets.readQuorum(get, target);
        if (!targets.canReach(readQuorum, target)) {
            submission.ticket().fail(Failure.TOO_FEW_OWNERS, out);
            return;
        }
        ReadMachine read = newReadMachine(submission, get.key(), readQuorum, preferred, now);
        if (get instanceof ClientOperation.Query query) {
            read.serve(query);
        }
        start(target, read, now);
    }

    private ReadMachine newReadMachine(
            Submission submission, Key key, int readQuorum, List<NodeId> preferred, Now now) {
        Namespace namespace = namespaces.of(key);
        ReadRequest request = targets.readRequest(key, readQuorum, submission.target(), preferred, submission.seen());
        // A `passive` read of one replica stays on this node, which alone may have its clients' last writes.
        boolean staysHere = readQuorum == 1 && !namespace.replicatesBeforeReply(1);
        List<NodeId> order =
                request.allReachable() && !staysHere ? staleReplicas.withStaleLast(preferred, now) : preferred;
        // Repairing a near replica is no reason to make every read wait for a far one.
        if (submission.target().distances().isFarther(order, readQuorum, preferred, readQuorum)) {
            order = preferred;
        }
        return new ReadMachine(submission.target(), submission.ticket(), request.with(key, order), settings);
    }

    /// Returns how many replicas must reply for one page of a scan. A page may contain keys of all namespaces. So
    /// unless the operation has its own read quorum, it needs the greatest read quorum of any namespace.
    private int listQuorum(ClientOperation.List list, Target target) {
        boolean usesFullQuorum = settings.safeguards().has(Safeguard.LIST_FROM_ENOUGH);
        int requestedQuorum = Math.min(list.readQuorum(), target.voters().size());
        return requestedQuorum > 0 ? requestedQuorum : usesFullQuorum ? targets.readQuorumMax(target) : 1;
    }

    private void scan(Target target, Ticket ticket, ScanMachine.Parameters scan, Now now) {
        boolean isPage = scan.operation() instanceof ClientOperation.List;
        if (isPage && !targets.canReach(scan.quorum(), target)) {
            ticket.fail(Failure.TOO_FEW_OWNERS, out);
        } else {
            start(target, new ScanMachine(target, ticket, scan, settings), now);
        }
    }

    /// Starts a read for each key on which the replicas' pages disagree. Each read uses the same quorum as the scan.
    private void readUncertainKeys(ScanMachine scanMachine, Now now) {
        for (Key key : scanMachine.takeUncertainKeys()) {
            Ticket ticket = scanMachine.ticketOf(key);
            if (scanReads.isFull()) {
                ticket.fail(Failure.OVERLOADED, out);
                return;
            }
            Target target = targets.of(targets.cluster().partitionOf(key), scanReads.nextCorrelation());
            Submission submission = new Submission(target, ticket, VersionVector.EMPTY);
            start(
                    scanReads,
                    target,
                    newReadMachine(submission, key, scanMachine.quorum(), targets.inPreferenceOrder(target), now),
                    now);
        }
    }

    /// Starts a plain write on this node, or fails it at once if fewer than W replicas are reachable.
    private void write(Submission submission, ClientOperation.Put put, Now now) {
        Target target = submission.target();
        Level level = targets.writeLevel(put, target);
        if (!mayTakeFastRoute(put) || CoordinatorSettings.mustReadFirst(put, target, level)) {
            executeInLane(submission, new LaneWork(put, null), now);
        } else if (targets.canReach(level.writeQuorum(), target)) {
            start(target, newWriteMachine(submission, put, level), now);
        } else {
            submission.ticket().fail(Failure.TOO_FEW_OWNERS, out);
        }
    }

    private WriteMachine newWriteMachine(Submission submission, ClientOperation.Put put, Level level) {
        var machine = new WriteMachine(submission.target(), submission.ticket(), put, level, settings);
        machine.configure(submission.seen(), resendTimeout);
        return machine;
    }

    /// Starts the successor of a request that has ended without an outcome. Does nothing if there is no successor.
    private void startSuccessor(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        if (ticket == null || ticket.isInternal()) {
            return;
        }
        switch (request.successor()) {
            case Successor.GeneralRoute(var work, var isLarge) -> {
                Target target = targets.of(work.operation(), requests.nextCorrelation());
                if (isLarge) {
                    keyRequests.rows().remember(work.operation().key(), true);
                }
                out.setTrace(ticket.trace());
                executeInLane(submissionOf((ClientOperation.OfKey) ticket.operation(), target, ticket, now), work, now);
            }
            case Successor.OtherReplica(var operation, var refusal) -> forwardRefused(ticket, operation, refusal, now);
            case null -> {}
        }
    }

    private void executeInLane(Submission submission, LaneWork work, Now now) {
        ClientOperation.OfKey program = work.operation();
        Target target = submission.target();
        Ticket ticket = submission.ticket();

        Level level = targets.writeLevel(program, target);
        boolean hasSession = !submission.seen().isEmpty();
        if (program instanceof ClientOperation.Put) {
            level = level.ofPlainWrite();
        }
        var quorums = program.isWrite()
                ? ExecutionQuorums.of(program.key(), target, level, hasSession, targets)
                : ExecutionQuorums.ofQuery(
                        target, level, hasSession, namespaces.of(program.key()).repair());
        if (quorums.areReachable(targets)) {
            var task = new ExecuteMachine.Task(work, submission.seen(), ticket, keyRequests, settings.safeguards());
            start(target, new ExecuteMachine(task, target, quorums), now);
        } else {
            ticket.fail(work.hasBegun() ? Failure.UNKNOWN : Failure.TOO_FEW_OWNERS, out);
        }
    }

    private static Failure failureIfNotForwarded(Ticket ticket) {
        return !ticket.isForwarded() ? Failure.TOO_FEW_OWNERS : Failure.TRY_AGAIN;
    }

    /// Forwards an operation to another replica. Fails the operation instead if it was already forwarded once, or if
    /// no other replica is reachable.
    ///
    /// @param fallbackFailure the failure to report if the operation cannot be forwarded
    private void forward(
            Target target, Ticket ticket, ClientOperation.OfKey operation, Failure fallbackFailure, Now now) {
        List<NodeId> otherReplicas = targets.forwardingOrder(operation, target);
        if (ticket.isForwarded() || otherReplicas.isEmpty()) {
            ticket.fail(fallbackFailure, out);
        } else {
            forward(target, ticket, new ForwardMachine.Route(otherReplicas, false), operation, now);
        }
    }

    private void forward(
            Target target, Ticket ticket, ForwardMachine.Route route, ClientOperation.OfKey operation, Now now) {
        ClientOperation bound = ownWrites.bind(operation, route.replicas().getFirst(), targets, now);
        if (bound instanceof ClientOperation.InSession(_, var events)
                && !(operation instanceof ClientOperation.InSession)) {
            ticket.awaitOwnWrites(events, now);
        }
        var message =
                forwards.newMessage(target.correlation(), bound, ticket.trace().isDetailed());
        start(
                target,
                new ForwardMachine(
                        route, ticket, message, node -> targets.cluster().processIdOf(node)),
                now);
    }

    /// Forwards a write that the local replica refused for a reason specific to this node, such as a full disk. If
    /// too few other replicas are reachable, the write fails here. Forwarding it would turn "not executed" into
    /// "outcome unknown".
    private void forwardRefused(Ticket ticket, ClientOperation.OfKey put, Failure refusal, Now now) {
        Target target = targets.of(put, requests.nextCorrelation());
        int writeQuorum = put.isWrite() ? targets.writeQuorum(put, target) : 1;
        // A replica with a wrong clock cannot create events, but it can store the events of other nodes.
        int availableReplicas = targets.reachableOthers(target).size() + (refusal == Failure.CLOCK_AHEAD ? 1 : 0);
        boolean mayForward = settings.safeguards().has(Safeguard.FORWARD_REFUSED_WRITE);
        if (!mayForward || availableReplicas < writeQuorum || !ticket.hasTimeLeft(now)) {
            ticket.fail(refusal, out);
        } else {
            forward(target, ticket, put, refusal, now);
        }
    }

    /// Executes an operation that another node has forwarded, unless the message is a duplicate.
    private void execute(NodeId from, PeerMessage.Forward forward, long arrivedNanos, Now now) {
        if (forwards.receive(forward)) {
            OperationTrace trace = new OperationTrace(targets.cluster().self(), arrivedNanos, forward.isDetailed());
            long deadlineNanos = now.nanosAfterMillis(forward.timeoutMillis());
            Ticket ticket = new Ticket(from, forward.correlation(), deadlineNanos, trace);
            accept(ticket, forwards.operationOf(forward, targets), now);
        }
    }

    /// Handles the result of an operation that this node forwarded. If the other nodes have not executed the
    /// operation, this node may do so.
    private void onForwardedResult(NodeId from, PeerMessage.Forwarded result, ServiceTime serviceTime, Now now) {
        if (requests.find(result.correlation()) instanceof ForwardMachine machine) {
            OperationTrace trace = machine.ticket().trace();
            trace.step(turn, from, result.correlation(), serviceTime, result.path());
            out.setTrace(trace);
            machine.onResult(
                    from, result.outcome(), targets.isMoving(machine.ticket().target()), now, out);
            removeIfDone(requests, result.correlation(), machine);
            // A client that loses `SET NX` has learnt of the winner's write, and expects to find the key next.
            VersionVector written = result.outcome() instanceof Outcome.Executed executed
                    ? executed.context()
                    : result.outcome().writtenContext();
            if (written != null && machine.operation() instanceof ClientOperation.OfKey write) {
                ownWrites.recordForwarded(
                        write.key(),
                        from,
                        written,
                        targets,
                        now,
                        machine.ticket().deadlineNanos());
            }
            // If the epoch has changed, this node may no longer be a replica, so select the replicas again.
            if (machine.shouldExecuteLocally()
                    && targets.isOutdated(machine.ticket().target())) {
                submit(machine.ticket(), machine.ticket().operation(), now);
            } else if (machine.shouldExecuteLocally()
                    && machine.ticket().operation() instanceof ClientOperation.OfKey operation) {
                Target target = targets.of(operation, requests.nextCorrelation());
                Submission submission = submissionOf(operation, target, machine.ticket(), now);
                execute(operation, submission, targets.inPreferenceOrder(target), now);
            }
        }
    }

    private void announceGap(ReplicaEvent.GapVoided gap, Now now) {
        out.setTrace(null);
        if (!gapNotices.isFull()) {
            Target target = targets.ofCompleteReplicas(gap.partition(), gapNotices.nextCorrelation());
            var notice =
                    new GapMachine(target, gap, limits, () -> targets.cluster().isReachable(target.self()));
            start(gapNotices, target, notice, now);
        }
    }

    private void start(Target target, RequestMachine machine, Now now) {
        start(requests, target, machine, now);
    }

    private void start(RequestTable table, Target target, RequestMachine machine, Now now) {
        Ticket ticket = machine.ticket();
        if (ticket != null) {
            ticket.setTarget(target);
        }
        table.add(machine);
        machine.begin(now, out);
        removeIfDone(table, target.correlation(), machine);
    }

    private void replied(CoordinatorInput.Replied message, Now now) {
        runs.beginMessage();
        if (message.reply() instanceof ReplicaReply.OfRun(var replies)) {
            for (int i = 0; i < replies.size(); i++) {
                ReplicaReply reply = replies.get(i);
                if (requests.find(reply.correlation()) != null) {
                    replied(reply, message, now);
                }
            }
        } else {
            replied(message.reply(), message, now);
        }
    }

    private void replied(ReplicaReply reply, CoordinatorInput.Replied message, Now now) {
        boolean hasLeftRun = false;
        if (requests.find(reply.correlation()) instanceof RunKey key) {
            if (runs.onReply(key, reply, message, turn, now)) {
                return;
            } else if (key.isDone()) {
                requests.remove(key.correlation());
                startSuccessor(key, now);
                return;
            }
            hasLeftRun = true;
        }
        for (RequestTable table : tables) {
            RequestMachine machine = table.find(reply.correlation());
            if (machine != null && !machine.isDone()) {
                // The trace of a run already has its reply.
                if (!hasLeftRun) {
                    traceReply(machine, reply.correlation(), message);
                }
                dispatchReply(
                        table,
                        machine,
                        new CoordinatorInput.Replied(message.from(), reply, message.serviceTime()),
                        now);
                return;
            }
        }
        conversions.onReply(message.from(), reply);
    }

    private void traceReply(RequestMachine machine, long correlation, CoordinatorInput.Replied message) {
        Ticket ticket = machine.ticket();
        if (ticket != null && !(machine instanceof ForwardMachine)) {
            ticket.trace().step(turn, message.from(), correlation, message.serviceTime());
        } else if (machine instanceof RowSync sync) {
            sync.waiting().removeIf(ExecuteMachine::isDone);
            sync.waiting()
                    .forEach(command ->
                            command.ticket().trace().step(turn, message.from(), correlation, message.serviceTime()));
        }
    }

    /// Passes a reply to its request, and then starts any follow-up work: reads for a scan, forwarding a refused
    /// write, or continuing in a new epoch.
    private void dispatchReply(RequestTable table, RequestMachine machine, CoordinatorInput.Replied replied, Now now) {
        Ticket ticket = machine.ticket();
        long correlation = replied.reply().correlation();
        out.setTrace(ticket == null ? null : ticket.trace());
        table.deliverReply(machine, replied, limits, now, out);
        if (machine instanceof ScanMachine scanMachine) {
            readUncertainKeys(scanMachine, now);
        } else if (machine instanceof ReadMachine read && read.isDone()) {
            staleReplicas.observe(read.replies(), now);
            conversions.considerRead(read.key(), read.replies().merged(), now);
        } else if (machine instanceof WriteMachine write && ticket != null && machine.isDone()) {
            onFastWriteEnded(write.operation().key(), write.object(), ticket, now);
            recordOwnWrite(write.operation().key(), write.storedEvent(), ticket, now);
        } else if (machine instanceof ExecuteMachine program) {
            recordOwnWrite(program.operation().key(), program.storedEvent(), program.ticket(), now);
        }
        removeIfDone(table, correlation, machine);
        if (machine.successor() != null) {
            startSuccessor(machine, now);
        } else if (ticket != null && ticket.parent() != null) {
            continueParent(ticket.parent().request(), now);
        } else if (replied.reply() instanceof ReplicaReply.StaleEpoch && isOutdated(machine, now)) {
            continueInCurrentEpoch(machine, now);
        }
    }

    private void onFastWriteEnded(Key key, StoredObject object, Ticket ticket, Now now) {
        ackTimes.addSample(now.nanos() - ticket.trace().arrivedNanos());
        keyRequests.cleanups().consider(key, object, ticket, now);
    }

    private void recordOwnWrite(Key key, @Nullable Dot event, Ticket ticket, Now now) {
        if (event != null && !ticket.isForwarded() && !ticket.isInternal()) {
            ownWrites.recordLocal(key, event, targets, now, ticket.deadlineNanos());
        }
    }

    /// Continues a request after a reply for one of its keys, which may have been the last one that it was waiting for.
    private void continueParent(ParentRequest parent, Now now) {
        if (parent instanceof ExecuteMachine program) {
            program.proceed(now, out);
        }
        removeIfDone(
                Objects.requireNonNull(parent.ticket()).isInternal() ? cleanups : requests,
                parent.correlation(),
                parent);
        startSuccessor(parent, now);
    }

    private static void removeIfDone(RequestTable table, long correlation, RequestMachine machine) {
        if (machine.isDone()) {
            table.remove(correlation);
        }
    }
}
