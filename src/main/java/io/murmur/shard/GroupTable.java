package io.murmur.shard;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Requester;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The groups of a shard: the replicas that this node hosts, and a caller for every group, through which the node's
/// clients reach it. Delivers messages and ticks to them, and follows the partition map. For the thread of the shard.
final class GroupTable {

    private static final int TICK_MILLIS = 10;

    /// Replicas get only one of this many ticks. Their timeouts are longer than that, and there may be many
    /// replicas.
    private static final int REPLICA_TICKS = 4;

    final Audits audits;
    final HostedCoordinator transactions;

    private final ShardSupplies supplies;
    private final GroupHost.Shared shared;
    private final Peers peers;
    private final Protocols protocols;
    private final Caller caller;
    private final ReplyRouter replies;
    private final BooleanSupplier isDamaged;
    private final Map<GroupId, GroupHost> hosted = new LinkedHashMap<>();
    private final Map<GroupId, CalledGroup> called = new LinkedHashMap<>();

    /// The groups in whose moves this node has caught up, each with the epoch in which it did.
    private final Map<GroupId, Long> caughtUp = new ConcurrentHashMap<>();

    /// Tells a replica of the last recovery, also one that is created later.
    private Consumer<HostedGroup> recovery = _ -> {};

    /// Callers and audits that are waiting for something.
    private final Set<Ticking> ticking = new LinkedHashSet<>();

    /// Replicas that have done something since their last tick.
    private final GroupSet active = new GroupSet();

    private boolean isTickDue;
    private long ticks;

    /// @param start the start number of this process, see [Caller]
    /// @param isDamaged whether the rows are known to be corrupt
    GroupTable(
            ShardSupplies supplies,
            GroupHost.Shared shared,
            Protocols protocols,
            long start,
            BooleanSupplier isDamaged,
            CommitCounts counts) {
        this.supplies = supplies;
        this.shared = shared;
        this.peers = shared.peers();
        this.protocols = protocols;
        this.caller = new Caller(supplies.self(), start);
        this.isDamaged = isDamaged;
        this.audits = new Audits(
                peers,
                shared.batch(),
                group -> protocols.of(group).kind() == GroupProtocol.RAFT,
                shared.thread().nanos());
        this.transactions = new HostedCoordinator(supplies, shared, this, caller, counts);
        this.replies = new ReplyRouter(supplies.clients(), transactions);
        ticking.add(transactions);
        peers.replicas().forEach(this::updateCaller);
    }

    Map<GroupId, GroupHost> hosted() {
        return hosted;
    }

    /// Starts the replicas that were found in the files. A group may have been dropped while those were opened.
    void startFound() {
        SortedMap<GroupId, StoredGroup> found = shared.files().takeFound();
        found.keySet().retainAll(peers.groups());
        found.forEach(this::start);
    }

    /// Starts a replica whose blank checkpoint is on the disk.
    void startBlank(GroupId group, StoredRows.State blank) {
        // The cache may have rows of an earlier replica.
        shared.files().cache().clear();
        start(group, protocols.restore(group, blank, shared.files().settings())).touch();
    }

    private GroupHost start(GroupId group, StoredGroup stored) {
        GroupHost host = new GroupHost(group, protocols.of(group), stored, shared);
        recovery.accept(host.group());
        hosted.put(group, host);
        return host;
    }

    /// Drops all replicas. To the other nodes this is as if the process had ended.
    void stopReplicas() {
        hosted.clear();
        active.clear();
        ticking.clear();
        ticking.addAll(called.values());
        ticking.add(audits);
        ticking.add(transactions);
        tickLater();
    }

    // The partition map.

    /// The partition map has changed.
    ///
    /// @param hasLostData see [NodeDisk]
    void follow(SortedMap<GroupId, Replicas> next, boolean hasLostData) {
        SortedMap<GroupId, Replicas> before = peers.replicas();
        peers.follow(next);
        before.keySet().stream().filter(group -> !next.containsKey(group)).forEach(this::drop);
        next.forEach((group, replicas) -> {
            if (!replicas.equals(before.get(group))) {
                updateCaller(group, replicas);
                updateReplica(group, replicas, hasLostData);
            }
        });
    }

    private void updateCaller(GroupId group, Replicas replicas) {
        CalledGroup known = called.get(group);
        if (known == null) {
            Requester fresh = protocols
                    .of(group)
                    .requester(
                            caller, replicas.voters(), shared.files().settings().caller());
            called.put(
                    group,
                    new CalledGroup(
                            group, replicas.voters(), fresh, peers, shared.batch(), replies, supplies.context()));
        } else {
            known.follow(replicas.voters());
        }
    }

    /// Creates, informs or drops the replica of a group on this node.
    void updateReplica(GroupId group, Replicas replicas, boolean hasLostData) {
        GroupHost host = hosted.get(group);
        if (!replicas.has(supplies.self())) {
            dropReplica(group);
        } else if (host == null) {
            shared.files().hosting().add(group, protocols.blank(group, supplies.self(), replicas, !hasLostData));
        } else {
            host.touch().follow(replicas);
        }
    }

    /// Forgets a group whose namespace has changed its protocol. Open requests end with their timeout.
    private void drop(GroupId group) {
        dropReplica(group);
        Objects.requireNonNull(called.remove(group)).drop();
        caughtUp.remove(group);
    }

    private void dropReplica(GroupId group) {
        GroupHost host = hosted.remove(group);
        shared.files().hosting().drop(group, host != null);
        if (host != null) {
            host.group().leave();
        }
    }

    /// Asks whether the move of a group may go to its next stage.
    void catchUp(GroupId group) {
        GroupHost host = hosted.get(group);
        if (host != null && peers.takesPart() && host.touch().hasCaughtUp()) {
            caughtUp.put(group, peers.replicasOf(group).epoch());
        }
    }

    /// On any thread.
    boolean hasCaughtUp(GroupId group, long epoch) {
        return Long.valueOf(epoch).equals(caughtUp.get(group));
    }

    /// Tells all replicas of a recovery, now and when they are created.
    void followRecovery(Consumer<HostedGroup> telling) {
        recovery = telling;
        hosted.values().forEach(host -> telling.accept(host.touch()));
    }

    // Messages and time.

    /// Null if the group does not exist any more.
    @Nullable
    CalledGroup called(GroupId group) {
        return called.get(group);
    }

    /// Sends a request to one group. The request fails as not executed if the group does not exist any more.
    void call(GroupId group, GroupRequest request, int timeoutMillis) {
        CalledGroup target = called.get(group);
        if (target == null) {
            replies.gaveUp(request.id(), false);
        } else {
            target.call(request, timeoutMillis);
            keepTicking(target);
        }
    }

    void deliver(Arrivals.Addressed one) {
        switch (one.message()) {
            case GroupMessage.ToCaller reply -> {
                CalledGroup asked = called.get(one.group());
                if (asked != null) {
                    asked.receive(one.from(), reply);
                }
            }
            case GroupMessage.ToAuditor reply -> audits.receive(one.group(), one.from(), reply);
            case GroupMessage.InDoubt doubt -> transactions.touch().receive(doubt);
            case Message other -> {
                GroupHost host = hosted.get(one.group());
                if (host != null) {
                    deliver(host, one.from(), other);
                } else if (other instanceof GroupMessage.Submit submit) {
                    shared.batch().send(one.group(), one.from(), GroupReplica.notHere(submit));
                }
            }
        }
    }

    private void deliver(GroupHost host, NodeId from, Message message) {
        HostedGroup replica = host.touch();
        switch (message) {
            case GroupMessage.AskDigests ask -> new AuditedReplica(shared.files(), host, isDamaged).answer(from, ask);
            case GroupMessage.AskHeld ask -> new AuditedReplica(shared.files(), host, isDamaged).answer(from, ask);
            case Message other -> replica.receive(from, other);
        }
    }

    void endBatch(GroupHost host) {
        host.group().endBatch();
        active.add(host);
    }

    /// Has expired keys deleted. A leader that has none now, but will have some before the next call, deletes those
    /// on time. Others wait for that call, so that keys which expire all the time share their log entries.
    ///
    /// @param periodMillis until the next call
    void expire(int periodMillis) {
        long nowMillis = shared.thread().now().wallMillis();
        for (GroupHost host : hosted.values()) {
            long nextMillis = host.recentRows().nextExpiryMillis();
            expire(host);
            if (nextMillis > nowMillis
                    && nextMillis - nowMillis < periodMillis
                    && host.group().isLeader()) {
                shared.thread().runAfter(nextMillis - nowMillis + 1, () -> expire(host));
            }
        }
    }

    private void expire(GroupHost host) {
        if (shared.files().mayWrite() && host.equals(hosted.get(host.id()))) {
            host.touch().expire();
        }
    }

    /// Gives ticks to a caller or to the audits for as long as they need them.
    void keepTicking(Ticking waiting) {
        ticking.add(waiting);
    }

    /// Schedules a tick if anything is waiting. An idle shard has none.
    void tickLater() {
        if (!(ticking.isEmpty() && active.isEmpty()) && !isTickDue) {
            isTickDue = true;
            shared.thread().runAfter(TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        isTickDue = false;
        if (++ticks % REPLICA_TICKS == 0 && peers.takesPart()) {
            for (GroupHost host : active.clear()) {
                if (host.group().needsTicks()) {
                    host.touch().tick();
                }
            }
        }
        List<Ticking> some = List.copyOf(ticking);
        ticking.clear();
        for (Ticking one : some) {
            one.tick();
            if (one.needsTicks()) {
                ticking.add(one);
            }
        }
    }
}
