package io.murmur.sim;

import io.murmur.capacity.Capacities;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.Rebuild;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.leaderless.eviction.VictimChecks;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.CoordinatorMachine;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.Deadline;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunReplies;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.rows.ElementLookup;
import io.murmur.leaderless.rows.PendingCollections;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.ConvertHead;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Outputs;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.sim.epochs.SimEpochs;
import io.murmur.sim.epochs.SimSteward;
import io.murmur.sim.execution.Workload;
import io.murmur.sim.trace.LatencyChecks;
import io.murmur.transport.wire.message.Relayed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One simulated process with its data directory. It is a thin replacement for the actors around the core.
final class SimNode implements SimExchange.Shell, SimSteward.Shell {

    private static final long HEARTBEAT_MILLIS = 100;
    private static final long MAINTENANCE_MILLIS = 40;
    private static final long REPLACED_MILLIS = 500;
    /// The longest time for which the kernel keeps unsynced writes in memory.
    private static final long KERNEL_MILLIS_MAX = 400;
    private static final long BATCH_NANOS_MAX = World.MILLI;
    private static final long TIDYING_NANOS = 20 * World.MILLI;

    private final SimCluster cluster;
    private final SimNetwork network;
    private final int index;
    private final SplittableRandom random;
    private final SimDisk disk = new SimDisk();
    private final SimPeers others;
    private final TreeMap<Long, Client> clients = new TreeMap<>();
    /// What the process must do when its pause ends.
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();

    private final List<SimLane> lanes = new ArrayList<>();
    private final History.Witness witness;
    private final @Nullable SimSteward steward;
    private Namespaces namespaces;
    private List<NodeId> members;
    private @Nullable LaneDecider decider;
    private Peer self;
    private @Nullable CoordinatorMachine coordinator;
    /// The coordinator while its batch is open.
    private @Nullable CoordinatorMachine batching;

    private @Nullable SimExchange exchange;
    private @Nullable Rebuild bootstrap;
    private @Nullable SimLinks links;
    private EnvelopeCheck check;
    private RowLimits rowLimits = RowLimits.above(0);
    private long conversionPauseMillis;
    private boolean alive;
    private boolean lostData;
    private boolean isOldCopy;
    private long pausedUntilNanos;
    private long lastPurgeNanos = Long.MAX_VALUE;
    private long tickets;
    private long syncDoneNanos;
    /// The time by which all submitted batches are durable, whether synced or not.
    private long allDurableNanos;

    private long clockOffsetMillis;
    private long clusterTimeOffsetMillis;
    private @Nullable Refusal currentRefusal;
    private BiConsumer<NodeId, Message> requestWatcher = (_, _) -> {};

    private record Client(Consumer<Outcome> whenDone, OperationTrace trace) {}

    SimNode(SimCluster cluster, SimNetwork network, int index) {
        this.cluster = cluster;
        this.network = network;
        this.index = index;
        this.random = cluster.world().stream();
        this.others =
                new SimPeers(cluster.world(), ClusterState.of(cluster.ids().get(index), cluster.partitionMap()));
        this.witness = new History.Witness(cluster.world(), cluster.history(), cluster.ids());
        this.self = new Peer(cluster.ids().get(index), random.nextLong(), 0);
        this.check = new EnvelopeCheck(self, cluster.safeguards());
        this.namespaces = cluster.namespaces();
        this.members = cluster.ids();
        SimEpochs epochs = cluster.epochs();
        this.steward = epochs == null ? null : epochs.add(this);
    }

    void start() {
        if (hasDeparted()) {
            return;
        } else if (steward != null) {
            steward.start();
            follow(steward.formed());
        }
        alive = true;
        pausedUntilNanos = 0;
        deferred.clear();
        cluster.conditions().away(index, false, cluster.world().nanos());
        others.begin();
        self = new Peer(self.node(), self.incarnation(), random.nextLong());
        boolean clean = disk.open(self.boot());
        if (links != null) {
            links.restart();
            every(SimLinks.GREETING_MILLIS, links::poll);
        }
        check = new EnvelopeCheck(self, cluster.safeguards());
        LaneDecider decider =
                new LaneDecider(this::namespaces, cluster.options().limits(rowLimits), cluster.safeguards());
        this.decider = decider;
        var settings = new CoordinatorSettings(
                cluster.options().replicationLimits(),
                cluster.safeguards(),
                new ConversionSettings(rowLimits.headElements(), conversionPauseMillis));
        // The correlation ids of a real coordinator never look like those of a lane.
        long boot = cluster.limit() == null ? random.nextLong() : DialogueTable.requesterOf(random.nextLong(), 0);
        ActorId actor = new ActorId(self.node(), self.incarnation());
        coordinator = new CoordinatorMachine(known(), this::namespaces, settings, boot);
        exchange = (cluster.options().exchanges() || cluster.options().passive())
                        && cluster.safeguards().has(Safeguard.EXCHANGE)
                ? new SimExchange(cluster, actor, this, boot ^ 2)
                : null;
        for (int lane = 0; lane < cluster.options().lanes(); lane++) {
            lanes.add(new SimLane(lane, decider, SimLane.recovered(cluster, self, lane, decider, disk), this));
        }
        List<Integer> foreign =
                steward == null ? List.of() : known().partitionMap().partitionsWithout(self.node());
        lanes.forEach(lane -> lane.start(clean, lostData, foreign));
        every(ReplicationLimits.DEFAULT.tickMillis(), () -> step(new CoordinatorInput.Ticked()));
        bootstrap = Rebuild.of(() -> namespaces.refillQuorum(), cluster.safeguards());
        endRebuildIfDone();
        SimExchange started = exchange;
        if (started != null) {
            every(SimExchange.TICK_MILLIS, started::tick);
        }
        SimLimit limit = cluster.limit();
        if (limit != null) {
            Capacities capacities = limit.capacitiesOf(self.node());
            lanes.forEach(lane -> lane.evictWith(new SimEviction(cluster, this, lane.state(), capacities)));
            every(SimEviction.TICK_MILLIS, () -> List.copyOf(lanes).forEach(SimLane::pump));
        }
        if (usesRows()) {
            every(MAINTENANCE_MILLIS, this::maintainRows);
        }
        every(HEARTBEAT_MILLIS, this::sendHeartbeats);
        sendHeartbeats();
    }

    /// Does what `DataDirectory.finishRebuilding` does. A synced namespace has nothing left to sync.
    private void endRebuildIfDone() {
        if (lostData && isRebuilt()) {
            if (!cluster.options().synced() && cluster.safeguards().has(Safeguard.SYNC_BEFORE_REBUILD_ENDS)) {
                disk.makeDurable(disk.submitted());
            }
            lostData = false;
        }
    }

    private boolean isRebuilt() {
        return (steward == null || steward.knowsEpoch())
                && Objects.requireNonNull(bootstrap).isDone(known());
    }

    /// Returns whether this node knows that it has been removed from the cluster.
    boolean hasDeparted() {
        return steward != null && !steward.isMember();
    }

    @Override
    public void follow(FormedCluster formed) {
        namespaces = cluster.namespacesIn(formed);
        members = formed.nodes();
        others.follow(formed);
        if (links != null) {
            links.onEpoch(formed.epoch());
        }
    }

    @Override
    public void depart() {
        stop(false);
    }

    @Override
    public boolean isRunning() {
        return alive && cluster.world().nanos() >= pausedUntilNanos;
    }

    @Override
    public boolean isReachable(NodeId node) {
        return known().isReachable(node);
    }

    @Override
    public Steps.NodeProgress facts() {
        return Objects.requireNonNull(exchange).facts();
    }

    @Override
    public Namespaces namespaces() {
        return namespaces;
    }

    /// Counts durable writes and, in runs with moves, changes of the cluster. A real node always counts both.
    /// Without moves, the replicas converge in time even if cluster changes are not counted.
    @Override
    public long changes() {
        return disk.chain() + (steward == null ? 0 : others.changes());
    }

    @Override
    public boolean catchesUpAll() {
        return steward != null && Steps.mustCatchUpAll(steward.formed(), self.node());
    }

    /// Returns the cluster state that this node currently knows.
    @Override
    public ClusterState known() {
        return others.state(self, answers());
    }

    /// Makes this node a part of a region. Must be called before its start.
    void join(SimLinks regionLinks) {
        links = regionLinks;
    }

    @Override
    public @Nullable SimLinks links() {
        return links;
    }

    void setLinked(LinkedClusters linked) {
        others.setLinked(linked);
    }

    /// Returns the members with their processes, which only linked clusters need to know.
    List<Greeting.Node> describeMembers() {
        ClusterState state = known();
        return members.stream()
                .map(node -> {
                    Peer peer = node.equals(id()) ? self : others.peerOf(node);
                    boolean isHeard = node.equals(id()) || state.isReachable(node);
                    return new Greeting.Node(
                            "",
                            node,
                            new ClusterState.Member(
                                    peer.incarnation(),
                                    isHeard ? peer.boot() : ClusterState.SILENT,
                                    state.isReachable(node)));
                })
                .toList();
    }

    long behindMillis(ClusterId linked) {
        return Objects.requireNonNull(exchange).behindMillis(linked);
    }

    /// Receives a message from a node of a linked cluster.
    void receive(Relayed relayed) {
        Message message = alive && links != null ? links.accept(relayed, check.accepts(relayed.target())) : null;
        if (message != null) {
            handle(relayed.sender(), message, Deadline.NEVER);
        }
    }

    Introduction introduction() {
        return SimPeers.introductionOf(self);
    }

    /// Sets the link times that this node believes to have measured.
    void setLinkTimes(LinkTimes times) {
        others.setLinkTimes(times);
    }

    /// Shows `watcher` each message that this node's coordinator sends from now on.
    void watchRequests(BiConsumer<NodeId, Message> watcher) {
        requestWatcher = watcher;
    }

    int partitionOf(Key key) {
        return cluster.partitionMap().partitions().of(key);
    }

    private void every(long millis, Runnable action) {
        Peer started = self;
        cluster.world().after(millis * World.MILLI, () -> {
            if (alive && self.equals(started)) {
                whenAwake(action);
                every(millis, action);
            }
        });
    }

    private void sendHeartbeats() {
        if (steward != null && lostData && isRebuilt()) {
            endRebuildIfDone();
            noteAbilities();
        }
        for (NodeId peer : members) {
            if (!peer.equals(self.node())) {
                network.send(
                        index,
                        cluster.indexOf(peer),
                        new Envelope(self, new Peer(peer, 0, 0), others.heartbeatTo(peer, report())),
                        Outputs.NO_DEADLINE);
            }
        }
    }

    OwnProgress report() {
        return new OwnProgress(disk.starts(), disk.chain(), answers());
    }

    /// Returns whether the node serves requests. The rule is that of
    /// [io.murmur.cluster.membership.MembershipMachine], with one exception. If only other nodes can detect that a
    /// data directory was replaced by an old copy, the node waits for them without a timeout.
    private boolean answers() {
        boolean patient =
                cluster.options().losesDataDirectory() && cluster.options().losesIdentity();
        boolean settled = others.haveAllAnswered(members.size() - 1) || (others.haveHadTime() && !patient);
        return settled && !lostData;
    }

    private void heartbeatReceived(Peer sender, SimPeers.Heartbeat heartbeat) {
        boolean checks = cluster.safeguards().has(Safeguard.STOP_ON_OLD_COPY);
        if (checks && others.isOldCopy(sender, heartbeat)) {
            return;
        }
        others.heartbeatReceived(sender, heartbeat, self);
        if (checks && heartbeat.remembers().contradicts(SimPeers.introductionOf(self), report())) {
            stopOldCopy();
        }
    }

    /// Stops a node with an old data directory. An operator then accepts the loss and starts it again.
    private void stopOldCopy() {
        if (!isOldCopy) {
            cluster.history().violate("node " + index + " stopped as put back, which it never was");
        }
        stop(false);
        forgetOwnPast();
        cluster.world().after(REPLACED_MILLIS * World.MILLI, () -> {
            if (!alive) {
                start();
            }
        });
    }

    void receive(Envelope envelope, int waitsMillis) {
        if (alive) {
            whenAwake(() -> accept(envelope, waitsMillis));
        }
    }

    /// Runs the action now, or when the paused process continues.
    private void whenAwake(Runnable action) {
        if (cluster.world().nanos() >= pausedUntilNanos) {
            action.run();
            return;
        }
        deferred.add(action);
        runDeferredAfterPause(self);
    }

    /// Runs the oldest deferred action when the pause ends. Another pause may extend it meanwhile.
    private void runDeferredAfterPause(Peer started) {
        cluster.world().after(pausedUntilNanos - cluster.world().nanos(), () -> {
            if (!alive || !self.equals(started)) {
                return;
            } else if (isRunning()) {
                deferred.remove().run();
            } else {
                runDeferredAfterPause(started);
            }
        });
    }

    private void accept(Envelope envelope, int waitsMillis) {
        if (!members.contains(envelope.sender().node()) || (links != null && !links.admits(envelope))) {
            return;
        }
        if (envelope.message() instanceof SimPeers.Heartbeat heartbeat) {
            heartbeatReceived(envelope.sender(), heartbeat);
        } else if (check.accepts(envelope)) {
            others.heard(envelope.sender().node());
            if (!envelope.target().equals(self)) {
                cluster.history().violate("node " + index + " took in a message for " + envelope.target());
            }
            handle(envelope.sender().node(), envelope.message(), Deadline.of(waitsMillis, now()));
        }
    }

    private void handle(NodeId from, Message message, Deadline deadline) {
        switch (message) {
            case ReplicaRequest.Change change -> laneOf(change).enqueue(from, change, deadline);
            case RunRequest.Changes run -> enqueue(from, run, deadline);
            case RunRequest.Queries _ when deadline.hasPassed(now()) -> {}
            case RunRequest.Queries run -> look(from, run);
            case ReplicaRequest.Query _ when deadline.hasPassed(now()) -> {}
            case ReplicaRequest.Query look -> send(from, look(look), Outputs.NO_DEADLINE);
            case ReplicaReply reply
            when cluster.limit() != null && VictimChecks.isOwn(reply) ->
                lanes.get(VictimChecks.partitionOf(reply) % lanes.size()).onVictimChecked(from, reply);
            case ReplicaReply reply when exchange != null && exchange.isOwn(reply) -> exchange.replied(from, reply);
            case SyncMessage said when exchange != null -> exchange.handle(from, said);
            case SyncMessage _ -> {}
            case ReplicaReply reply ->
                step(new CoordinatorInput.Replied(from, reply, LatencyChecks.claimedBy(reply.correlation(), now())));
            case PeerMessage spoken ->
                step(new CoordinatorInput.PeerMessageReceived(
                        from, spoken, LatencyChecks.claimedBy(from.bits(), now())));
            default -> throw new IllegalStateException("nobody handles " + message);
        }
    }

    /// A lane that finds its data directory to be an old copy stops the node, which removes all lanes.
    private void enqueue(NodeId from, RunRequest.Changes run, Deadline deadline) {
        for (int lane = 0; lane < lanes.size(); lane++) {
            lanes.get(lane).enqueue(from, run, lanes.size(), deadline);
        }
    }

    private SimLane laneOf(ReplicaRequest request) {
        return lanes.get(request.routing().partition() % lanes.size());
    }

    /// Answers the reads of a run. Some objects are not in memory.
    private void look(NodeId from, RunRequest.Queries run) {
        RunReplies replies = new RunReplies(self.node());
        replies.expect(from, run, 0);
        for (ReplicaRequest.Query query : run.queries()) {
            ReplicaReply reply = look(query);
            if (query instanceof ReplicaRequest.Read
                    && (!(reply instanceof ReplicaReply.Held) || random.nextInt(8) == 0)) {
                reply = new ReplicaReply.Postponed(reply.correlation());
            } else if (run instanceof RunRequest.CachedReads
                    && reply instanceof ReplicaReply.Held(var correlation, var object)
                    && !object.isKnown()
                    && cluster.world().postponesMissingKeys()) {
                // The state machine that takes over gets the object at once.
                boolean _ = replies.add(from, new ReplicaReply.Postponed(correlation));
            }
            if (!replies.add(from, reply)) {
                send(from, reply, Outputs.NO_DEADLINE);
            }
        }
        replies.flush((to, all, _) -> send(to, all, Outputs.NO_DEADLINE));
    }

    private ReplicaReply look(ReplicaRequest.Query look) {
        long correlation = look.routing().correlation();
        ReplicaReply corrupt = new ReplicaReply.Refused(correlation, Refusal.ROTTEN);
        ReplicaReply objection =
                steward == null ? null : Objects.requireNonNull(decider).refusalOfRead(look, known());
        if (objection != null) {
            return objection;
        } else if (!answers() || currentRefusal == Refusal.ROTTEN) {
            return answers() ? corrupt : new ReplicaReply.Refused(correlation, Refusal.BOOTSTRAPPING);
        }
        return switch (look) {
            case ReplicaRequest.Read read -> isCorrupt(read.key()) ? corrupt : disk.read(read);
            case ReplicaRequest.Compare compare -> compare.shorten(look(compare.asRead()));
            case ReplicaRequest.ReadElement element -> lookUp(element);
            case ReplicaRequest.ReadAfter after ->
                isCorrupt(after.key()) ? corrupt : laneOf(look).readAfter(after, disk);
            case ReplicaRequest.ListRows list -> disk.rows(list, this::partitionOf);
            case ReplicaRequest.Count(var to) -> new ReplicaReply.Counted(correlation, livingKeys(to.partition()));
        };
    }

    private ReplicaReply lookUp(ReplicaRequest.ReadElement request) {
        StoredObject head = load(request.key());
        StoredObject row = load(request.row());
        if (head == null || row == null) {
            return request.refusal();
        }
        var lookup = new ElementLookup(head);
        StoredObject found =
                lookup.isPossible(laneOf(request).appliedIn(request.routing().partition()), cluster.safeguards())
                        ? lookup.find(request.element(), row, now().wallMillis())
                        : null;
        cluster.history().judged(found == null ? "lookups.refused" : "lookups.found");
        return request.replyWith(found, head);
    }

    /// Returns this node's count of live keys, without reading its rows.
    KeyCounts livingKeys(int partition) {
        ReplicaState replica = lanes.get(partition % lanes.size()).state().replica(partition);
        return replica == null ? KeyCounts.EMPTY : replica.liveKeyCounts();
    }

    /// Keeps a batch open for a while, so that the operations of several clients meet in one run.
    private void beginBatch() {
        CoordinatorMachine running = coordinator;
        if (running != null && cluster.world().usesRuns() && !running.equals(batching)) {
            batching = running;
            running.beginBatch();
            cluster.world()
                    .after(
                            random.nextLong(BATCH_NANOS_MAX),
                            () -> whenAwake(() -> {
                                if (alive && running.equals(coordinator)) {
                                    batching = null;
                                    step(new CoordinatorInput.BatchEnded());
                                }
                            }));
        }
    }

    private void step(CoordinatorInput input) {
        if (!(input instanceof CoordinatorInput.BatchEnded)) {
            beginBatch();
        }
        RecordedOutputs<Outcome> out = new RecordedOutputs<>();
        if (coordinator != null) {
            coordinator.on(input, known(), now(), out);
            coordinator.messagesSent(now().nanos());
        }
        for (Output<Outcome> output : out.drain()) {
            switch (output) {
                case Output.Send<Outcome>(var to, var message, var waitsMillis) -> {
                    requestWatcher.accept(to, message);
                    countConversion(message);
                    if (message instanceof RunRequest run && !to.equals(self.node())) {
                        cluster.history().judged(run.size() > 1 ? "runs.ofSeveralKeys" : "runs.ofOneKey");
                    }
                    send(to, message, waitsMillis);
                }
                case Output.Answer<Outcome>(var ticket, var outcome) -> answer(ticket, outcome);
                case Output.Publish<Outcome> _ -> {}
            }
        }
    }

    @Override
    public void run(Output<ReplicaReply> output) {
        switch (output) {
            case Output.Send<ReplicaReply>(var to, var message, var waitsMillis) -> send(to, message, waitsMillis);
            case Output.Publish<ReplicaReply>(ReplicaNotice.VoidFound(var gap)) ->
                cluster.world().after(0, () -> step(new CoordinatorInput.VoidFound(gap)));
            case Output.Publish<ReplicaReply>(ReplicaNotice.RolledBack _) -> stopOldCopy();
            case Output.Publish<ReplicaReply>(ReplicaNotice notice) when exchange != null -> exchange.noticed(notice);
            case Output.Publish<ReplicaReply> _, Output.Answer<ReplicaReply> _ -> {}
        }
    }

    @Override
    public void note(Output<ReplicaReply> output) {
        witness.note(output);
    }

    @Override
    public void note(Recorded recorded) {
        if (known().isReplica(recorded.event().partition())) {
            witness.note(recorded);
        }
    }

    @Override
    public void send(NodeId to, Message message, int waitsMillis) {
        witness.sent(message);
        cluster.world()
                .trace(index + ">" + cluster.indexOf(to) + message.getClass().getSimpleName());
        if (to.equals(self.node())) {
            Peer started = self;
            cluster.world().after(1000, () -> {
                if (alive && self.equals(started)) {
                    handle(to, message, Deadline.of(waitsMillis, now()));
                }
            });
        } else if (links != null && cluster.indexOf(to) < 0) {
            links.send(to, message);
        } else {
            if (alive && !isRunning()) {
                // A paused node still takes the requests of its clients, like a process that gets little CPU time.
                cluster.conditions().heardWhileAway(index, cluster.world().nanos());
            }
            network.send(index, cluster.indexOf(to), new Envelope(self, others.peerOf(to), message), waitsMillis);
        }
    }

    /// Executes a client's operation. `whenDone` receives the outcome unless the process dies first.
    void submit(ClientOperation operation, long timeoutMillis, Consumer<Outcome> whenDone) {
        long ticket = ++tickets;
        OperationTrace trace = new OperationTrace(self.node(), cluster.world().nanos(), ticket % 2 == 0);
        clients.put(ticket, new Client(whenDone, trace));
        cluster.conditions().underWay(1, cluster.world().nanos());
        step(new CoordinatorInput.Submitted(ticket, operation, timeoutMillis, trace));
    }

    private void answer(long ticket, Outcome outcome) {
        Client client = clients.remove(ticket);
        if (client != null) {
            cluster.ended(1, outcome);
            LatencyChecks.check(client.trace(), cluster.history());
            // The outcome of a lookup has no encoding.
            Outcome sent =
                    outcome instanceof Outcome.LookedUp lookedUp ? new Outcome.Read(lookedUp.element()) : outcome;
            cluster.world().result(SimWire.bytesOf(sent));
            client.whenDone().accept(outcome);
        }
    }

    /// Ends the process, either cleanly or abruptly, as in a power failure.
    void stop(boolean clean) {
        alive = false;
        cluster.conditions().away(index, true, cluster.world().nanos());
        lanes.clear();
        SimLimit limit = cluster.limit();
        if (limit != null) {
            limit.forget(self.node());
        }
        cluster.ended(clients.size(), new Outcome.Failed(Failure.UNKNOWN));
        clients.clear();
        others.begin();
        if (clean) {
            disk.stopCleanly();
        } else if (disk.crash(random)) {
            cluster.history().unsyncedWritesLost();
        }
    }

    /// Replaces the data directory by an older copy for the next start. The node detects that from its identity
    /// file.
    void loseData() {
        rollBack();
        forgetOwnPast();
    }

    void takeBackup() {
        disk.takeBackup();
        if (steward != null) {
            steward.takeBackup();
        }
    }

    /// Takes a snapshot of the whole machine, and returns the action that puts it back. The node cannot notice that.
    Runnable snapshotMachine() {
        List<Runnable> parts = List.of(
                disk.snapshot(),
                others.snapshot(),
                Objects.requireNonNull(links).snapshot());
        Peer earlier = self;
        boolean hadLostData = lostData;
        return () -> {
            parts.forEach(Runnable::run);
            self = new Peer(self.node(), earlier.incarnation(), self.boot());
            lostData = hadLostData;
        };
    }

    private void rollBack() {
        disk.rollBack();
        if (steward != null) {
            steward.loseFiles(true);
        }
    }

    private void forgetOwnPast() {
        isOldCopy = false;
        lostData = cluster.safeguards().has(Safeguard.NEW_INCARNATION_AFTER_LOSS);
        noteAbilities();
        if (lostData) {
            disk.forgetStarts();
            self = new Peer(self.node(), random.nextLong(), self.boot());
        }
    }

    /// Restarts without data, because the region was rebuilt in this epoch.
    void discardData(long rebuildEpoch, boolean countsAsLoss) {
        stop(true);
        disk.discardFor(rebuildEpoch);
        isOldCopy = false;
        lostData |= countsAsLoss;
        noteAbilities();
        if (cluster.safeguards().has(Safeguard.REBUILD_RENEWS_INCARNATION)) {
            self = new Peer(self.node(), random.nextLong(), self.boot());
        }
        start();
    }

    /// Replaces the data directory and the identity file by older copies.
    void replaceByOldCopy() {
        rollBack();
        isOldCopy = true;
        noteAbilities();
    }

    /// Returns whether this node could tell `other` that the data directory of `other` is an old copy.
    boolean remembersMoreThanTheBackupOf(SimNode other) {
        PeerProgress remembered = others.memoryOf(other.self.node());
        return remembered.incarnation() == other.self.incarnation() && remembered.synced() > other.disk.chainOfBackup();
    }

    void pauseFor(long nanos) {
        pausedUntilNanos = Math.max(pausedUntilNanos, cluster.world().nanos() + nanos);
        cluster.conditions().away(index, true, cluster.world().nanos());
        cluster.world().after(nanos, () -> {
            boolean runs = alive && cluster.world().nanos() >= pausedUntilNanos;
            cluster.conditions().away(index, !runs, cluster.world().nanos());
        });
    }

    /// Makes the node refuse requests for a while, because its disk is full, its clock is ahead, or its rows are
    /// unreadable.
    void refuseFor(int why, long nanos) {
        currentRefusal =
                List.of(Refusal.DISK_FULL, Refusal.CLOCK_AHEAD, Refusal.ROTTEN).get(why);
        noteAbilities();
        cluster.world().after(nanos, () -> {
            currentRefusal = null;
            noteAbilities();
        });
    }

    private void noteAbilities() {
        Refusal corruptRow = disk.corrupt().isEmpty() ? currentRefusal : Refusal.ROTTEN;
        Refusal why = lostData || isOldCopy ? Refusal.BOOTSTRAPPING : corruptRow;
        cluster.conditions().closed(index, why, cluster.world().nanos());
    }

    /// Sets the node's own clock. The node also takes it for the cluster's time, as if most clocks were that wrong.
    /// But an estimate of operation ids is only valid if the cluster's time is not behind the clients' clocks.
    void setClock(long offsetMillis) {
        clockOffsetMillis = offsetMillis;
        clusterTimeOffsetMillis = cluster.mayEstimateOperations() ? Math.max(0, offsetMillis) : offsetMillis;
    }

    void maybeSnapshot() {
        for (int lane = 0; alive && lane < lanes.size(); lane++) {
            if (lanes.get(lane).isIdle()) {
                snapshot(lane);
            }
        }
    }

    /// Takes a snapshot of a lane. As with Pekko's retention, each step waits until the previous step is durable,
    /// and power may fail between steps.
    private void snapshot(int lane) {
        disk.submitSnapshot(lane, lanes.get(lane).state().toBytes());
        afterTidying(() -> {
            disk.submitDeletingEvents(lane);
            afterTidying(() -> {
                disk.submitDeletingSnapshots(lane);
                afterTidying(() -> {});
            });
        });
    }

    private void afterTidying(Runnable then) {
        sync(TIDYING_NANOS, then);
    }

    /// Syncs the batch that was just submitted. The single committer begins a sync when the previous one has ended.
    /// A sync does not wait for the kernel: it writes the earlier unsynced batches itself.
    private void sync(long durationNanos, Runnable then) {
        syncDoneNanos = Math.max(cluster.world().nanos(), syncDoneNanos) + durationNanos;
        durableAt(syncDoneNanos, then);
    }

    /// Lets the kernel write the unsynced batch that was just submitted, but not before the earlier batches.
    private void flushLazily(long delayNanos) {
        durableAt(Math.max(cluster.world().nanos() + delayNanos, allDurableNanos), () -> {});
    }

    /// Makes all batches that were submitted so far durable by the time `nanos`, unless the process ends before.
    private void durableAt(long nanos, Runnable then) {
        Peer started = self;
        long batches = disk.submitted();
        allDurableNanos = nanos;
        cluster.world().after(nanos - cluster.world().nanos(), () -> {
            if (alive && self.equals(started)) {
                disk.makeDurable(batches);
                then.run();
            }
        });
    }

    @Override
    public void persist(int lane, List<Recorded> batch, Runnable onDisk, Runnable then) {
        disk.submit(lane, batch, onDisk);
        Peer started = self;
        boolean waits = SimDisk.needsSync(batch);
        if (waits) {
            long syncNanos = 100_000 + random.nextLong(cluster.options().syncMillisMax() * World.MILLI);
            sync(syncNanos, () -> {
                noteAbilities();
                then.run();
            });
        } else {
            flushLazily(random.nextLong(KERNEL_MILLIS_MAX * World.MILLI));
            onDisk.run();
            cluster.world().after(1000, () -> {
                if (alive && self.equals(started)) {
                    then.run();
                }
            });
        }
    }

    @Override
    public @Nullable StoredObject load(Key key) {
        return currentRefusal == Refusal.ROTTEN || isCorrupt(key) ? null : disk.object(key);
    }

    @Override
    public Loaded.@Nullable Damage remainsOf(ReplicaRequest.VoidVote vote) {
        return disk.remainsOf(vote, this::partitionOf);
    }

    /// Returns whether the key's row is corrupt. The reader that finds a corrupt row reports it.
    private boolean isCorrupt(Key key) {
        boolean isCorrupt = disk.corrupt().contains(key);
        if (isCorrupt) {
            run(new Output.Publish<>(new ReplicaNotice.RowDamaged(partitionOf(key), key)));
        }
        return isCorrupt;
    }

    /// Makes the row of the key unreadable on its disk.
    void corruptRow(Key key) {
        disk.corruptRow(key);
        noteAbilities();
    }

    void stopPurgesAt(long nanos) {
        lastPurgeNanos = nanos;
    }

    @Override
    public boolean mayPurge() {
        return now().nanos() < lastPurgeNanos;
    }

    @Override
    public void noticed(ExchangeNotice notice) {
        if (bootstrap != null && lostData) {
            bootstrap.recordProgress(notice);
            endRebuildIfDone();
            noteAbilities();
        }
    }

    @Override
    public @Nullable CommandRunner runner() {
        Workload workload = cluster.workload();
        return workload == null ? null : workload.runner();
    }

    @Override
    public boolean reads() {
        return currentRefusal != Refusal.ROTTEN;
    }

    @Override
    public boolean isSource() {
        return answers();
    }

    @Override
    public int sourcesNeeded() {
        return bootstrap != null && lostData ? bootstrap.sourcesNeeded(known()) : 0;
    }

    @Override
    public boolean copiesOperations() {
        return cluster.world().copiesOperations();
    }

    @Override
    public boolean surveysWait() {
        return cluster.safeguards().has(Safeguard.SURVEY_BETWEEN_BATCHES);
    }

    @Override
    public Set<Refusal> closed() {
        Set<Refusal> closed = EnumSet.noneOf(Refusal.class);
        if (currentRefusal == Refusal.DISK_FULL || currentRefusal == Refusal.CLOCK_AHEAD) {
            closed.add(currentRefusal);
        }
        if (!answers()) {
            closed.add(Refusal.BOOTSTRAPPING);
        }
        return closed;
    }

    @Override
    public Now now() {
        long millis = cluster.world().wallMillis();
        return new Now(cluster.world().nanos(), millis + clusterTimeOffsetMillis, millis + clockOffsetMillis);
    }

    NodeId id() {
        return self.node();
    }

    boolean isAlive() {
        return alive;
    }

    boolean hasLostData() {
        return lostData;
    }

    /// Returns whether the data directory is an old copy and no other node has reported that to this node yet.
    boolean isOldCopy() {
        return isOldCopy;
    }

    @Override
    public SimDisk disk() {
        return disk;
    }

    @Override
    public List<SimLane> lanes() {
        return lanes;
    }

    /// Sets the limits for the next start. Conversions pause so briefly that their steps overlap with commands.
    void useRows(RowLimits limits) {
        rowLimits = limits;
        conversionPauseMillis = limits.stepRows() < 10 ? 20 : 150;
    }

    /// Restarts a running node with other limits.
    void restartWithRows(RowLimits limits) {
        useRows(limits);
        if (alive) {
            stop(true);
            start();
        }
    }

    /// Counts the steps of conversions that follow the sealing of a page.
    private void countConversion(Message request) {
        if (request instanceof ReplicaRequest.ExecuteWrite write
                && write.mutation() instanceof ConvertHead step
                && ConversionMark.allIn(disk.object(write.key())).stream()
                        .anyMatch(mark -> mark.dot().counter() == step.confirmed()
                                && ConversionMark.of(mark).isSealedBy(mark.dot().actor()))) {
            cluster.history().judged("rows.conversions");
        }
    }

    boolean usesRows() {
        return rowLimits.headElements() > 0;
    }

    @Override
    public RowLimits rowLimits() {
        return rowLimits;
    }

    private void maintainRows() {
        var pending = new PendingCollections();
        pending.load(new SimRowStore(disk, this::load), 0);
        pending.wakeWaiting();
        for (Key key : pending.next(Integer.MAX_VALUE)) {
            var step = new ReplicaRequest.MaintainRows(
                    new Routing(Routing.NO_REPLY, partitionOf(key), known().epochOf(partitionOf(key))), key);
            if (alive && load(key) != null) {
                laneOf(step).enqueue(self.node(), step, Deadline.NEVER);
            }
        }
    }
}
