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

/// Coordinates operations: creates a [RequestMachine] for each, passes replies to it, and advances its time.
///
/// Not thread-safe; a node may run several, each with its own tables. The local replica is reached by messages,
/// too.
public final class CoordinatorMachine implements ClusterMachine<CoordinatorInput, Outcome> {

    /// Maximum number of [GapMachine]s. Gaps beyond it are found later, when replicas compare their clocks.
    private static final int VOIDS_MAX = 1024;
    /// Maximum number of keys being read for scans.
    private static final int PARTS_MAX = 1024;

    private final NamespaceSource namespaces;
    private Targets targets;
    private final ReplicationLimits limits;
    private final CoordinatorSettings settings;
    private final RequestTable requests;
    /// Separate table: a [GapMachine] may wait a minute for a replica, and must not take a client's place.
    private final RequestTable voids;
    /// Separate table: the scan that needs these reads already holds a place, and must not fail because the
    /// main table is full.
    private final RequestTable parts;
    private final List<RequestTable> tables;
    private final ForwardedOperations forwards;
    private final StaleReplicas laggards = new StaleReplicas();
    private final AckTimes ackTimes;
    private final LongSupplier writePatience;
    private final TracedOutputs out = new TracedOutputs();
    private Turn turn = new Turn(0);

    /// Creates a coordinator with nothing in flight.
    ///
    /// @param cluster the initial state; each input brings the current one
    /// @param boot random per start of the coordinator
    public CoordinatorMachine(
            ClusterState cluster, NamespaceSource namespaces, CoordinatorSettings settings, long boot) {
        this.namespaces = namespaces;
        this.targets = new Targets(cluster, namespaces, settings.safeguards());
        this.limits = settings.limits();
        this.settings = settings;
        this.ackTimes = new AckTimes(limits.resendMillis());
        this.writePatience = ackTimes::patienceMillis;
        this.requests = new RequestTable(limits.inFlightMax(), boot);
        // Different random bits separate the tables' correlations. The low bits stay: they identify the coordinator.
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
        // Parts first: a scan that ends with its last part is then removed in the same tick.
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

    /// Whether an operation has to go on under another epoch than that of its request.
    private boolean isOutdated(RequestMachine request, Now now) {
        Ticket ticket = request.ticket();
        if (ticket == null || request.isDone() || !ticket.isWorthMore(now) || !request.mayGoOnAnew()) {
            return false;
        }
        return request instanceof ForwardMachine || targets.isOutdated(ticket.target());
    }

    /// Goes on under the current epoch, with a correlation of its own, so that no earlier answer counts.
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

    /// The messages of this turn were sent. Without this call, the time until the replies counts as the
    /// coordinator's work.
    public void left(long nanos) {
        turn.leave(nanos);
    }

    /// Messages sent from now on belong to this operation's trace.
    private void begin(Ticket ticket) {
        ticket.trace().step(turn);
        out.note(ticket.trace());
    }

    /// Whether any request needs ticks. Without them, a request whose replies are lost would never end.
    public boolean hasWork() {
        return requests.size() + parts.size() + voids.size() > 0;
    }

    /// Number of operations in flight, without the keys read for scans.
    public int inFlight() {
        return requests.size();
    }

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

    private record Asked(Target target, Ticket ticket, VersionVector seen) {}

    /// The events of the partition that the operation's session has seen; empty without a session.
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

    /// A page may hold keys of all namespaces, so it usually needs the greatest read quorum of any of them.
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

    /// Reads the keys about which the replicas of a page differ. Each read uses the same quorum as the page.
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

    /// A leaving replica is no quorum by itself, so it sends what others would fetch.
    private Level levelOf(ClientOperation.OfKey put, Target target) {
        Namespace namespace = namespaces.of(put.key());
        int writeQuorum = targets.writeQuorum(put, target);
        boolean pushes = namespace.pushes(writeQuorum) || target.isLeaving();
        return new Level(targets.readQuorum(put, target), writeQuorum, namespace.conflict(), pushes);
    }

    private static Failure cannotForward(Ticket ticket) {
        return !ticket.isForwarded() ? Failure.TOO_FEW_OWNERS : Failure.TRY_AGAIN;
    }

    /// Forwards an operation to another replica, unless it was itself forwarded to this node.
    ///
    /// @param otherwise the failure if it cannot be forwarded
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

    /// Forwards a write that the local replica refused for a reason specific to this node. Without enough other
    /// replicas it fails here: forwarding would turn a definite refusal into an unknown outcome.
    private void forward(WriteMachine write, Failure refused, Now now) {
        ClientOperation.OfKey put = write.operation();
        Target target = targets.of(put, requests.nextCorrelation());
        int needed = targets.writeQuorum(put, target);
        int storing = targets.reachableOthers(target).size() + (refused == Failure.CLOCK_AHEAD ? 1 : 0);
        boolean isForwarded = settings.safeguards().has(Safeguard.HAND_OVER_REFUSED);
        if (!isForwarded || storing < needed || !write.ticket().isWorthMore(now)) {
            write.ticket().fail(refused, out);
        } else {
            forward(target, write.ticket(), put, refused, now);
        }
    }

    private void carryOut(NodeId from, PeerMessage.Forward forward, long arrivedNanos, Now now) {
        if (forwards.receive(forward)) {
            OperationTrace trace = new OperationTrace(targets.cluster().self(), arrivedNanos, forward.isDetailed());
            long deadlineNanos = now.nanosAfterMillis(forward.timeoutMillis());
            Ticket ticket = new Ticket(from, forward.correlation(), deadlineNanos, trace);
            submit(ticket, forwards.operationOf(forward, targets), now);
        }
    }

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
