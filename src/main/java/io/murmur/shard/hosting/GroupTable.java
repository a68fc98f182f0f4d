package io.murmur.shard.hosting;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Requester;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.Invariant;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The table of the shard's groups. It holds the replicas that this node hosts, and a [CalledGroup] for every group
/// of the cluster, through which this node's clients reach that group.
///
/// The table delivers messages and timer ticks to them. It also creates and drops them when the partition map
/// changes. Used only on the shard's thread.
public final class GroupTable {

    private static final int TICK_MILLIS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(GroupTable.class);

    /// The number of shard ticks per tick of the replicas. Replicas tick less often, because their timeouts are
    /// long and there may be many of them.
    private static final int REPLICA_TICKS = 4;

    /// The shortest time between two wake-ups of the idle replicas for eviction.
    private static final int WAKE_MILLIS = 100;

    /// How often the replicas are woken after the last excess. Writes to a leaderless namespace can renew the excess of
    /// a database without any batch in this shard.
    private static final int WAKES_AFTER_EXCESS = 30;

    public final Audits audits;
    public final RegularComparisons comparisons;
    public final HostedCoordinator transactions;
    public final HostedLocalReads localReads;

    private final ShardDependencies dependencies;
    private final GroupHost.Shared shared;
    private final Peers peers;
    private final Protocols protocols;
    private final Caller caller;
    private final ReplyRouter replies;
    private final ExpirySteps expirySteps;
    private final BooleanSupplier isDamaged;
    private final Map<GroupId, GroupHost> hosted = new LinkedHashMap<>();
    private final Map<GroupId, CalledGroup> called = new LinkedHashMap<>();

    /// For each moving group in which this node has caught up, the epoch in which it caught up.
    private final Map<GroupId, Long> caughtUpEpochs = new ConcurrentHashMap<>();

    /// How often `murmur recover` has discarded the replica of each group since this process started.
    private final Map<GroupId, Integer> discards = new TreeMap<>();

    /// Notifies a replica of the last recovery. It is kept so that replicas that are created later are notified too.
    private Consumer<HostedGroup> recoveryNotification = _ -> {};

    /// The callers, the audits, the local reads and the transaction coordinator, for as long as they need ticks.
    private final Set<Ticking> ticking = new LinkedHashSet<>();

    /// The replicas that have been active since their last tick.
    private final GroupSet active = new GroupSet();

    private boolean isTickDue;
    private long ticks;
    private int wakesLeft;

    /// Creates the table, with a caller for every group. [#startStoredReplicas] starts the replicas.
    ///
    /// @param start the start number of this process, see [Caller]
    /// @param isDamaged tests whether the rows are known to be corrupt
    /// @param forwarder sends the requests that the local replicas do not answer
    public GroupTable(
            ShardDependencies dependencies,
            GroupHost.Shared shared,
            Protocols protocols,
            long start,
            BooleanSupplier isDamaged,
            CommitCounts counts,
            HostedLocalReads.Forwarder forwarder) {
        this.dependencies = dependencies;
        this.shared = shared;
        this.peers = shared.peers();
        this.protocols = protocols;
        this.caller = new Caller(dependencies.self(), start);
        this.isDamaged = isDamaged;
        this.audits = new Audits(
                peers,
                shared.batch(),
                group -> protocols.of(group).kind() == GroupProtocol.RAFT,
                dependencies.context()::hasAuditScopes,
                shared.thread().nanos());
        this.comparisons = new RegularComparisons(
                peers, shared.batch(), hosted, shared.thread().nanos());
        this.localReads = new HostedLocalReads(dependencies.clients(), shared, this, forwarder, isDamaged);
        this.transactions = new HostedCoordinator(dependencies, shared, this, caller, counts);
        this.replies = new ReplyRouter(localReads, transactions);
        this.expirySteps = new ExpirySteps(shared.thread(), this::expire);
        ticking.add(transactions);
        peers.replicas().forEach(this::updateCaller);
    }

    public Map<GroupId, GroupHost> hosted() {
        return hosted;
    }

    /// Starts the replicas that were found on disk. It skips any group that was dropped while the files were being
    /// opened.
    public void startStoredReplicas() {
        SortedMap<GroupId, StoredGroup> storedGroups = shared.files().takeStoredGroups();
        storedGroups.keySet().retainAll(peers.groups());
        storedGroups.forEach(this::start);
    }

    /// Starts a new replica whose blank checkpoint is on disk.
    public void startBlank(GroupId group, StoredRows.State blankState) {
        start(group, protocols.restore(group, blankState, shared.files().settings()))
                .touch();
    }

    private GroupHost start(GroupId group, StoredGroup stored) {
        Invariant.check(!hosted.containsKey(group), "a node must have only one replica of a group");
        GroupHost host = new GroupHost(group, protocols.of(group), stored, shared);
        recoveryNotification.accept(host.group());
        hosted.put(group, host);
        return host;
    }

    /// Drops all replicas from memory. For the other nodes, the effect is the same as if this process had exited.
    public void stopReplicas() {
        hosted.values().forEach(host -> host.group().withdrawSizes());
        hosted.clear();
        active.drain();
        ticking.clear();
        ticking.addAll(called.values());
        ticking.add(audits);
        ticking.add(localReads);
        ticking.add(transactions);
        tickLater();
    }

    // The partition map.

    /// Applies a new partition map.
    ///
    /// @param hasLostData whether this node may have lost replicas with an earlier disk. New replicas
    ///     then start as learners
    public void updatePartitionMap(SortedMap<GroupId, Replicas> replicasByGroup, boolean hasLostData) {
        SortedMap<GroupId, Replicas> previous = peers.replicas();
        peers.updatePartitionMap(replicasByGroup);
        previous.keySet().stream()
                .filter(group -> !replicasByGroup.containsKey(group))
                .forEach(this::drop);
        replicasByGroup.forEach((group, replicas) -> {
            if (!replicas.equals(previous.get(group))) {
                updateCaller(group, replicas);
                updateReplica(group, replicas, hasLostData);
            }
        });
    }

    private void updateCaller(GroupId group, Replicas replicas) {
        CalledGroup existing = called.get(group);
        if (existing == null) {
            Requester requester = protocols
                    .of(group)
                    .createRequester(
                            caller, replicas.voters(), shared.files().settings().caller());
            called.put(
                    group,
                    new CalledGroup(
                            group,
                            replicas.voters(),
                            requester,
                            peers,
                            shared.batch(),
                            replies,
                            dependencies.context(),
                            () -> activeReplica(group),
                            isDamaged));
        } else {
            existing.updateVoters(replicas.voters());
        }
    }

    private @Nullable HostedGroup activeReplica(GroupId group) {
        GroupHost host = hosted.get(group);
        return host != null && peers.takesPart() ? host.group() : null;
    }

    /// Creates, updates or drops this node's replica of a group, as `replicas` requires.
    public void updateReplica(GroupId group, Replicas replicas, boolean hasLostData) {
        GroupHost host = hosted.get(group);
        if (!replicas.includes(dependencies.self())) {
            dropReplica(group);
        } else if (host == null) {
            shared.files().hosting().add(group, protocols.blank(group, dependencies.self(), replicas, !hasLostData));
        } else {
            host.touch().updateReplicas(replicas);
        }
    }

    /// Drops a group whose namespace has changed its protocol. Its pending requests end when they time out.
    private void drop(GroupId group) {
        dropReplica(group);
        Objects.requireNonNull(called.remove(group)).drop();
        caughtUpEpochs.remove(group);
    }

    private void dropReplica(GroupId group) {
        GroupHost host = hosted.remove(group);
        shared.files().hosting().drop(group, host != null);
        if (host != null) {
            host.group().leave();
            host.group().withdrawSizes();
            host.recentRows().drop();
        }
    }

    /// Checks whether this node's replica of a moving group is ready for the next stage of the move. [#hasCaughtUp]
    /// returns the result.
    public void catchUp(GroupId group) {
        GroupHost host = hosted.get(group);
        if (host != null && peers.takesPart() && host.touch().hasCaughtUp()) {
            caughtUpEpochs.put(group, peers.replicasOf(group).epoch());
        }
    }

    /// Returns whether [#catchUp] has found the replica ready in the given epoch. May be called from any thread.
    public boolean hasCaughtUp(GroupId group, long epoch) {
        return Long.valueOf(epoch).equals(caughtUpEpochs.get(group));
    }

    /// Notifies all replicas of a recovery, including replicas that are created later.
    public void notifyRecovery(Consumer<HostedGroup> notification) {
        recoveryNotification = notification;
        hosted.values().forEach(host -> notification.accept(host.touch()));
    }

    // Messages and time.

    /// Returns the sending side of a group on this node, or null if the group no longer exists.
    public @Nullable CalledGroup called(GroupId group) {
        return called.get(group);
    }

    /// Sends a request to one group. The request fails as not executed if the group does not exist any more.
    public void call(GroupId group, GroupRequest request, int timeoutMillis) {
        CalledGroup target = called.get(group);
        if (target == null) {
            replies.onNoReply(request.id(), false);
        } else {
            target.call(request, timeoutMillis);
            keepTicking(target);
        }
    }

    /// Delivers a message to the caller, the audits, the transaction coordinator or the replica that it is meant for.
    public void deliver(Arrivals.AddressedMessage item) {
        switch (item.message()) {
            case GroupMessage.ToCaller reply -> {
                CalledGroup calledGroup = called.get(item.group());
                if (calledGroup != null) {
                    calledGroup.receive(item.from(), reply);
                }
            }
            case GroupMessage.ToAuditor reply -> {
                audits.receive(item.group(), item.from(), reply);
                comparisons.receive(item.group(), item.from(), reply);
            }
            case GroupMessage.AskLogEnd request -> showOrDiscardLog(item.group(), item.from(), request);
            case GroupMessage.InDoubt doubt -> transactions.touch().receive(doubt);
            case Message other -> {
                GroupHost host = hosted.get(item.group());
                if (host != null) {
                    deliver(host, item.from(), other);
                } else if (other instanceof GroupMessage.Submit submit) {
                    shared.batch().send(item.group(), item.from(), GroupReplica.declineAsNonReplica(submit));
                }
            }
        }
    }

    /// Replies with the end of a replica's log, unless a request has said to discard the replica. Once a copy of
    /// its rows is kept, a blank learner takes its place, as after the loss of its files. That learner replies when
    /// the request is resent.
    private void showOrDiscardLog(GroupId group, NodeId from, GroupMessage.AskLogEnd request) {
        GroupHost host = hosted.get(group);
        if (host == null || host.isDiscarded()) {
            return;
        }
        // A generation is never 0, and differs from those of earlier processes.
        long generation = (caller.start() << Integer.SIZE) + 1 + discards.getOrDefault(group, 0);
        GroupMessage.LogEnd end = host.group().logEnd(request.requestId(), generation);
        if (end != null && request.discard() == generation) {
            LOG.warn(
                    "murmur recover has chosen the rows of other nodes for Raft group {}: this node discards its"
                            + " replica",
                    group);
            host.discardAfterCopy(() -> replaceWithBlank(host));
            shared.thread().runLater(shared.files()::checkpoint);
        } else if (end != null) {
            shared.batch().send(group, from, end);
        }
    }

    private void replaceWithBlank(GroupHost host) {
        GroupId group = host.id();
        if (host.equals(hosted.get(group))) {
            discards.merge(group, 1, Integer::sum);
            dropReplica(group);
            updateReplica(group, peers.replicasOf(group), true);
        }
    }

    private void deliver(GroupHost host, NodeId from, Message message) {
        HostedGroup replica = host.touch();
        switch (message) {
            case GroupMessage.AskDigests request ->
                new AuditedReplica(shared.files(), host, isDamaged).serve(from, request);
            case GroupMessage.AskHeld request ->
                new AuditedReplica(shared.files(), host, isDamaged).serve(from, request);
            case Message other -> replica.receive(from, other);
        }
    }

    public void endBatch(GroupHost host) {
        // Local reads go first, because the end of the batch releases the rows that were loaded for them.
        localReads.resume(host.id());
        host.group().endBatch();
        active.add(host);
        if (host.group().continuesExpiry() && shared.files().mayWrite()) {
            expirySteps.add(host);
        }
        if (wakesLeft < WAKES_AFTER_EXCESS && host.group().isEvicting()) {
            boolean isWaking = wakesLeft > 0;
            wakesLeft = WAKES_AFTER_EXCESS;
            if (!isWaking) {
                wake();
            }
        }
    }

    /// Lets the groups that get no writes evict their share too.
    private void wake() {
        hosted.values().forEach(active::add);
        tickLater();
        if (--wakesLeft > 0) {
            shared.thread().runAfter(WAKE_MILLIS, this::wake);
        }
    }

    /// Makes the replicas delete their expired keys.
    ///
    /// If a leader has no expired keys now but a key expires before the next call, this method schedules that
    /// deletion for the exact time. In all other cases a replica waits for the next call, so that a steady stream
    /// of expiring keys is deleted in few log entries.
    ///
    /// @param periodMillis the time until the next call
    public void expire(int periodMillis) {
        long nowMillis = shared.thread().now().wallMillis();
        for (GroupHost host : hosted.values()) {
            long nextMillis = host.recentRows().nextExpiryMillis();
            expirySteps.add(host);
            if (nextMillis > nowMillis
                    && nextMillis - nowMillis < periodMillis
                    && host.group().isLeader()) {
                shared.thread().runAfter(nextMillis - nowMillis + 1, () -> expirySteps.add(host));
            }
        }
    }

    private void expire(GroupHost host) {
        if (shared.files().mayWrite() && host.equals(hosted.get(host.id()))) {
            host.touch().expire();
        }
    }

    /// Sends ticks to `waiting` for as long as it needs them.
    public void keepTicking(Ticking waiting) {
        ticking.add(waiting);
    }

    /// Schedules the next tick if anything needs one. An idle shard gets no ticks.
    public void tickLater() {
        if (!(ticking.isEmpty() && active.isEmpty()) && !isTickDue) {
            isTickDue = true;
            shared.thread().runAfter(TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        isTickDue = false;
        if (++ticks % REPLICA_TICKS == 0 && peers.takesPart()) {
            for (GroupHost host : active.drain()) {
                if (host.group().needsTicks()) {
                    // `touch` leads to `endBatch`, which marks the replica as active again.
                    host.touch().tick();
                }
            }
        }
        List<Ticking> dueForTick = List.copyOf(ticking);
        ticking.clear();
        for (Ticking item : dueForTick) {
            item.tick();
            if (item.needsTicks()) {
                ticking.add(item);
            }
        }
    }
}
