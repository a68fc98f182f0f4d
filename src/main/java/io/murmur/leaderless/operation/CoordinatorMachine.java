package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.quorum.AckTimes;
import io.murmur.leaderless.operation.quorum.ForwardedOperations;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.StaleReplicas;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.quorum.Targets;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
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

/// Coordinates the operations of clients on leaderless keys. `actor.coordinator.CoordinatorActor` passes the inputs
/// to this state machine and sends its outputs.
///
/// For each operation, the coordinator selects the replicas ([Targets]) and starts a [RequestMachine]. A `SET`, for
/// example, gets a [WriteMachine], or a [ForwardMachine] if this node has no usable replica of the key. The
/// coordinator then passes replies and timer ticks to that machine until the request is done. A reply finds its
/// request by the correlation id ([RequestTable]). Even the replica on this node is reached by messages.
///
/// This class is not thread-safe. A node may run several coordinators, each with its own tables of requests.
public final class CoordinatorMachine implements ClusterMachine<CoordinatorInput, Outcome> {

    /// The maximum number of [GapMachine]s in flight. Further gaps are not announced. The other replicas find them
    /// later, when they compare their partition clocks.
    private static final int VOIDS_MAX = 1024;
    /// The maximum number of keys that are read for scans at the same time.
    private static final int PARTS_MAX = 1024;

    private final NamespaceSource namespaces;
    private Targets targets;
    private final ReplicationLimits limits;
    private final CoordinatorSettings settings;
    /// The operations of clients that are in flight.
    private final RequestTable requests;
    /// The [GapMachine]s in flight. They have their own table, because each may wait a minute for a replica and must
    /// not take up the capacity that clients need.
    private final RequestTable voids;
    /// The reads of single keys that scans have started. They have their own table, because a scan that was admitted
    /// must not fail when [#requests] is full.
    private final RequestTable parts;
    private final List<RequestTable> tables;
    private final ForwardedOperations forwards;
    private final StaleReplicas laggards = new StaleReplicas();
    private final AckTimes ackTimes;
    /// Supplies the time in milliseconds after which a write is resent.
    private final LongSupplier writePatience;
    private final TracedOutputs out = new TracedOutputs();
    /// The current batch of inputs, for latency tracing. All inputs of a batch have the same time.
    private Turn turn = new Turn(0);

    /// Creates a coordinator with no requests in flight.
    ///
    /// @param cluster the initial state of the cluster. Each input comes with the current state
    /// @param boot a random number that changes with each start of the coordinator
    public CoordinatorMachine(
            ClusterState cluster, NamespaceSource namespaces, CoordinatorSettings settings, long boot) {
        this.namespaces = namespaces;
        this.targets = new Targets(cluster, namespaces, settings.safeguards());
        this.limits = settings.limits();
        this.settings = settings;
        this.ackTimes = new AckTimes(limits.resendMillis());
        this.writePatience = ackTimes::patienceMillis;
        this.requests = new RequestTable(limits.inFlightMax(), boot);
        // Each table flips a different random bit, so that the tables have different correlation ids. The low bits
        // stay the same, because they identify the coordinator.
        this.voids = new RequestTable(VOIDS_MAX, boot ^ 1 << (DialogueTable.ASKER_BITS - 1));
        this.parts = new RequestTable(PARTS_MAX, boot ^ 1 << (DialogueTable.ASKER_BITS - 2));
        this.tables = List.of(requests, voids, parts);
        this.forwards = new ForwardedOperations(settings.safeguards(), boot);
    }

    @Override
    public void on(CoordinatorInput input, ClusterState cluster, Now now, Outputs<Outcome> outputs) {
        if (cluster != targets.cluster()) {
            targets = new Targets(cluster, namespaces, settings.safeguards());
        }
        if (now.nanos() != turn.beganNanos()) {
            turn = new Turn(now.nanos());
        }
        out.to(outputs);
        switch (input) {
            case CoordinatorInput.Submitted submitted -> {
                long deadlineNanos = now.nanosAfterMillis(submitted.timeoutMillis());
                Ticket ticket = new Ticket(null, submitted.ticket(), deadlineNanos, submitted.trace());
                submit(ticket, submitted.operation(), now);
            }
            case CoordinatorInput.Replied replied -> replied(replied, now);
            case CoordinatorInput.PeerSpoke(var from, PeerMessage.Forward forward, var serviceTime) ->
                carryOut(from, forward, serviceTime.arrivedNanos(), now);
            case CoordinatorInput.PeerSpoke(var from, PeerMessage.Forwarded result, var serviceTime) ->
                forwarded(from, result, serviceTime, now);
            case CoordinatorInput.VoidFound(var gap) -> offerVoid(gap, now);
            case CoordinatorInput.Ticked _ -> tick(now);
        }
    }

    private void tick(Now now) {
        // The reads of scans come first. A scan that ends with its last read is then removed in the same tick.
        parts.sweep(part -> tick(part, now));
        List<RequestMachine> outdated = new ArrayList<>(0);
        requests.sweep(request -> {
            if (isOutdated(request, now)) {
                outdated.add(request);
            } else {
                tick(request, now);
            }
        });
        outdated.forEach(request -> goOn(request, now));
        out.note(null);
        voids.sweep(offer -> offer.tick(now, out));
    }

    private void tick(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        if (ticket != null && !request.isDone()) {
            begin(ticket);
            request.advance(targets.cluster()::isReachable, now, out);
        }
    }

    /// Returns whether the operation must continue in another epoch than the one in which its request started. The
    /// epoch changes when a replica of the partition moves.
    private boolean isOutdated(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        if (ticket == null || request.isDone() || !ticket.isWorthMore(now) || !request.mayGoOnAnew()) {
            return false;
        }
        return request instanceof ForwardMachine || targets.isOutdated(ticket.target());
    }

    /// Continues an operation in the current epoch. A write that has created an event resumes with that event, and
    /// any other operation starts again. The operation gets a new correlation id, so replies from the old epoch do
    /// not count.
    private void goOn(RequestMachine request, Now now) {
        Ticket ticket = Objects.requireNonNull(request.ticket());
        requests.remove(ticket.target().correlation());
        if (request instanceof WriteMachine write && write.hasEvent()) {
            begin(ticket);
            ClientOperation.OfKey put = write.operation();
            Target target = targets.of(put, requests.nextCorrelation());
            ticket.goesTo(target);
            requests.add(write);
            write.resume(target, levelOf(put, target), now, out);
        } else {
            request.abandon();
            submit(ticket, ticket.operation(), now);
        }
    }

    /// Records the time at which the messages of the current batch were sent. Without this call, the traces would
    /// count the wait for the replies as work of the coordinator.
    public void left(long nanos) {
        turn.leave(nanos);
    }

    /// Starts a step in the operation's trace. The messages that are sent next are recorded in that trace.
    private void begin(Ticket ticket) {
        ticket.trace().step(turn);
        out.note(ticket.trace());
    }

    /// Returns whether any request is in flight, so that the coordinator needs timer ticks. Without ticks, a request
    /// whose replies are lost would never end.
    public boolean hasWork() {
        return requests.size() + parts.size() + voids.size() > 0;
    }

    /// Returns the number of operations in flight. Reads of single keys for scans do not count.
    public int inFlight() {
        return requests.size();
    }

    /// Starts an operation: selects its replicas, and then executes it on this node or forwards it to another node.
    private void submit(Ticket ticket, ClientOperation operation, Now now) {
        begin(ticket);
        ticket.isFor(operation);
        if (requests.isFull()) {
            ticket.fail(Failure.OVERLOADED, out);
            return;
        }
        Target target = switch (operation) {
            case ClientOperation.OfKey ofKey -> targets.of(ofKey, requests.nextCorrelation());
            case ClientOperation.List list -> targets.of(list.partition(), requests.nextCorrelation());
            case ClientOperation.Count count -> targets.ofWhole(count.partition(), requests.nextCorrelation());
            case ClientOperation.Confirm confirm -> targets.ofWhole(confirm.partition(), requests.nextCorrelation());
        };
        List<NodeId> reachable = targets.inOrder(target);
        switch (operation) {
            case ClientOperation.OfKey ofKey
            when targets.isDoneHere(target) -> {
                List<NodeId> before = !ticket.isForwarded() ? forwards.before(target, ofKey, targets) : List.of();
                if (before.isEmpty()) {
                    carryOut(ofKey, new Asked(target, ticket, seenBy(ofKey)), reachable, now);
                } else {
                    forward(target, ticket, new ForwardMachine.Way(before, true), ofKey, now);
                }
            }
            case ClientOperation.OfKey ofKey -> forward(target, ticket, ofKey, cannotForward(ticket), now);
            case ClientOperation.List list ->
                look(target, ticket, new ScanMachine.Look(operation, listReplicas(list, target), reachable), now);
            case ClientOperation.Count _ -> look(target, ticket, new ScanMachine.Look(operation, 1, reachable), now);
            case ClientOperation.Confirm confirm ->
                start(target, new WaitMachine(target, ticket, confirm, limits), now);
        }
    }

    /// An operation's replicas, its ticket, and the events that its session has seen.
    private record Asked(Target target, Ticket ticket, VersionVector seen) {}

    /// Returns the events of the partition that the operation's session has seen. The result is empty without a
    /// session.
    private VersionVector seenBy(ClientOperation.OfKey operation) {
        Safeguard rule = operation.isWrite() ? Safeguard.SUPERSEDE_WHAT_WAS_SEEN : Safeguard.READ_WHAT_WAS_SEEN;
        return operation instanceof ClientOperation.InSession(_, var seen)
                        && settings.safeguards().has(rule)
                ? seen
                : VersionVector.EMPTY;
    }

    private void carryOut(ClientOperation.OfKey operation, Asked asked, List<NodeId> preferred, Now now) {
        switch (operation) {
            case ClientOperation.Get get -> read(asked, get, preferred, now);
            case ClientOperation.Put put -> write(asked, put, now);
            case ClientOperation.InSession(var inner, _) -> carryOut(inner, asked, preferred, now);
        }
    }

    private void read(Asked asked, ClientOperation.Get get, List<NodeId> preferred, Now now) {
        Target target = asked.target();
        int readQuorum = targets.readQuorum(get, target);
        if (!targets.canReach(readQuorum, target)) {
            asked.ticket().fail(Failure.TOO_FEW_OWNERS, out);
            return;
        }
        start(target, reading(asked, get.key(), readQuorum, preferred, now), now);
    }

    private ReadMachine reading(Asked asked, Key key, int readQuorum, List<NodeId> preferred, Now now) {
        Namespace namespace = namespaces.of(key);
        int writeQuorum =
                Math.min(namespace.writeQuorum(), asked.target().voters().size());
        var level = new Level(readQuorum, writeQuorum, namespace.conflict(), true);
        boolean allReachable = targets.cluster().reachableOf(preferred) == preferred.size();
        List<NodeId> order = allReachable ? laggards.last(preferred, now) : preferred;
        var request = new ReadRequest(key, level, namespace.repair(), order, allReachable, asked.seen());
        return new ReadMachine(asked.target(), asked.ticket(), request, settings);
    }

    /// Returns how many replicas must reply for one page of a scan. A page may contain keys of all namespaces. So
    /// unless the operation has its own read quorum, it needs the greatest read quorum of any namespace.
    private int listReplicas(ClientOperation.List list, Target target) {
        boolean asksEnough = settings.safeguards().has(Safeguard.LIST_FROM_ENOUGH);
        int wanted = Math.min(list.readQuorum(), target.voters().size());
        return wanted > 0 ? wanted : asksEnough ? targets.readQuorumMax(target) : 1;
    }

    private void look(Target target, Ticket ticket, ScanMachine.Look look, Now now) {
        boolean isPage = look.operation() instanceof ClientOperation.List;
        if (isPage && !targets.canReach(look.needed(), target)) {
            ticket.fail(Failure.TOO_FEW_OWNERS, out);
        } else {
            start(target, new ScanMachine(target, ticket, look, settings), now);
        }
    }

    /// Starts a read for each key on which the replicas' pages disagree. Each read uses the same quorum as the scan.
    private void readDoubted(ScanMachine page, Now now) {
        for (Key key : page.takeDoubted()) {
            Ticket ticket = page.ticketOf(key);
            if (parts.isFull()) {
                ticket.fail(Failure.OVERLOADED, out);
                return;
            }
            Target target = targets.of(targets.cluster().partitionOf(key), parts.nextCorrelation());
            Asked asked = new Asked(target, ticket, VersionVector.EMPTY);
            start(parts, target, reading(asked, key, page.needed(), targets.inOrder(target), now), now);
        }
    }

    /// Starts a write on this node, or fails it at once if fewer than W replicas are reachable.
    private void write(Asked asked, ClientOperation.Put put, Now now) {
        Target target = asked.target();
        Level level = levelOf(put, target);
        if (!targets.canReach(level.writeQuorum(), target)) {
            asked.ticket().fail(Failure.TOO_FEW_OWNERS, out);
            return;
        }

        var machine = new WriteMachine(target, asked.ticket(), put, level, settings);
        machine.follow(asked.seen(), writePatience);
        start(target, machine, now);
    }

    /// Returns the consistency level of a write. A replica that is leaving the partition is not a quorum by itself.
    /// So it sends the write to the other replicas even in a namespace in which they normally fetch writes.
    private Level levelOf(ClientOperation.OfKey put, Target target) {
        Namespace namespace = namespaces.of(put.key());
        int writeQuorum = targets.writeQuorum(put, target);
        boolean pushes = namespace.pushes(writeQuorum) || target.isLeaving();
        return new Level(targets.readQuorum(put, target), writeQuorum, namespace.conflict(), pushes);
    }

    private static Failure cannotForward(Ticket ticket) {
        return !ticket.isForwarded() ? Failure.TOO_FEW_OWNERS : Failure.TRY_AGAIN;
    }

    /// Forwards an operation to another replica. Fails the operation instead if it was already forwarded once, or if
    /// no other replica is reachable.
    ///
    /// @param otherwise the failure to report if the operation cannot be forwarded
    private void forward(Target target, Ticket ticket, ClientOperation.OfKey operation, Failure otherwise, Now now) {
        List<NodeId> others = targets.reachableOthers(target);
        if (ticket.isForwarded() || others.isEmpty()) {
            ticket.fail(otherwise, out);
        } else {
            forward(target, ticket, new ForwardMachine.Way(others, false), operation, now);
        }
    }

    private void forward(
            Target target, Ticket ticket, ForwardMachine.Way way, ClientOperation.OfKey operation, Now now) {
        var message =
                forwards.next(target.correlation(), operation, ticket.trace().isDetailed());
        start(
                target,
                new ForwardMachine(
                        way, ticket, message, node -> targets.cluster().startOf(node)),
                now);
    }

    /// Forwards a write that the local replica refused for a reason specific to this node, such as a full disk. If
    /// too few other replicas are reachable, the write fails here. Forwarding it would turn "not executed" into
    /// "outcome unknown".
    private void forward(WriteMachine write, Failure refused, Now now) {
        ClientOperation.OfKey put = write.operation();
        Target target = targets.of(put, requests.nextCorrelation());
        int needed = targets.writeQuorum(put, target);
        // A replica with a wrong clock cannot create events, but it can store the events of other nodes.
        int storing = targets.reachableOthers(target).size() + (refused == Failure.CLOCK_AHEAD ? 1 : 0);
        boolean isForwarded = settings.safeguards().has(Safeguard.HAND_OVER_REFUSED);
        if (!isForwarded || storing < needed || !write.ticket().isWorthMore(now)) {
            write.ticket().fail(refused, out);
        } else {
            forward(target, write.ticket(), put, refused, now);
        }
    }

    /// Executes an operation that another node has forwarded, unless the message is a duplicate.
    private void carryOut(NodeId from, PeerMessage.Forward forward, long arrivedNanos, Now now) {
        if (forwards.receive(forward)) {
            OperationTrace trace = new OperationTrace(targets.cluster().self(), arrivedNanos, forward.isDetailed());
            long deadlineNanos = now.nanosAfterMillis(forward.timeoutMillis());
            Ticket ticket = new Ticket(from, forward.correlation(), deadlineNanos, trace);
            submit(ticket, forwards.operationOf(forward, targets), now);
        }
    }

    /// Handles the result of an operation that this node forwarded. If the other nodes have not executed the
    /// operation, this node may do so.
    private void forwarded(NodeId from, PeerMessage.Forwarded result, ServiceTime serviceTime, Now now) {
        if (requests.find(result.correlation()) instanceof ForwardMachine machine) {
            OperationTrace trace = machine.ticket().trace();
            trace.step(turn, from, result.correlation(), serviceTime, result.path());
            out.note(trace);
            machine.forwarded(
                    from, result.outcome(), targets.isMoving(machine.ticket().target()), now, out);
            removeIfDone(requests, result.correlation(), machine);
            if (machine.isLeftToUs() && targets.isOutdated(machine.ticket().target())) {
                submit(machine.ticket(), machine.operation(), now);
            } else if (machine.isLeftToUs() && machine.operation() instanceof ClientOperation.OfKey operation) {
                Target target = targets.of(operation, requests.nextCorrelation());
                Asked asked = new Asked(target, machine.ticket(), seenBy(operation));
                carryOut(operation, asked, targets.inOrder(target), now);
            }
        }
    }

    private void offerVoid(ReplicaEvent.GapVoided gap, Now now) {
        out.note(null);
        if (!voids.isFull()) {
            Target target = targets.ofWhole(gap.partition(), voids.nextCorrelation());
            var offer =
                    new GapMachine(target, gap, limits, () -> targets.cluster().isReachable(target.self()));
            start(voids, target, offer, now);
        }
    }

    private void start(Target target, RequestMachine machine, Now now) {
        start(requests, target, machine, now);
    }

    private void start(RequestTable table, Target target, RequestMachine machine, Now now) {
        Ticket ticket = machine.ticket();
        if (ticket != null) {
            ticket.goesTo(target);
        }
        table.add(machine);
        machine.begin(now, out);
        removeIfDone(table, target.correlation(), machine);
    }

    private void replied(CoordinatorInput.Replied replied, Now now) {
        for (RequestTable table : tables) {
            RequestMachine machine = table.find(replied.reply().correlation());
            if (machine != null && !machine.isDone()) {
                hear(table, machine, replied, now);
                return;
            }
        }
    }

    /// Passes a reply to its request, and then starts any follow-up work: reads for a scan, forwarding a refused
    /// write, or continuing in a new epoch.
    private void hear(RequestTable table, RequestMachine machine, CoordinatorInput.Replied replied, Now now) {
        Ticket ticket = machine.ticket();
        long correlation = replied.reply().correlation();
        if (ticket != null) {
            ticket.trace().step(turn, replied.from(), correlation, replied.serviceTime());
        }
        out.note(ticket == null ? null : ticket.trace());
        table.hear(machine, replied, limits, now, out);
        if (machine instanceof ScanMachine page) {
            readDoubted(page, now);
        } else if (machine instanceof ReadMachine read && read.isDone()) {
            laggards.note(read.answers(), now);
        } else if (machine instanceof WriteMachine && ticket != null && machine.isDone()) {
            ackTimes.note(now.nanos() - ticket.trace().arrivedNanos());
        }
        removeIfDone(table, correlation, machine);
        if (machine instanceof WriteMachine write && write.refusedHere() != null) {
            forward(write, write.refusedHere(), now);
        } else if (ticket != null && ticket.part() != null) {
            ScanMachine page = ticket.part().page();
            removeIfDone(requests, page.correlation(), page);
        } else if (replied.reply() instanceof ReplicaReply.StaleEpoch && isOutdated(machine, now)) {
            goOn(machine, now);
        }
    }

    private static void removeIfDone(RequestTable table, long correlation, RequestMachine machine) {
        if (machine.isDone()) {
            table.remove(correlation);
        }
    }
}
