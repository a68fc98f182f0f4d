package io.murmur.actor.background;

import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.leaderless.outage.OutageLog;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Records the outages between this node and other nodes in an [OutageLog]. Membership, anti-entropy and the lanes
/// report events to it, and any thread may read it.
///
/// While there is no outage, a row change costs only one check of an empty set.
public final class OutageWatch {

    private final NodeId self;
    private final OutageLog log;
    private final LongSupplier writes;
    private final LongSupplier wallMillis;
    private final Consumer<OutageHistory> persist;
    /// The peers with an outage that has not ended, or after which the replicas do not agree yet.
    private volatile Set<NodeId> apart;

    /// Tests whether a node is a member. A membership view may still list a node that has just left.
    private Predicate<NodeId> members = _ -> true;

    /// Creates the recorder when the process starts.
    ///
    /// @param writes returns the number of writes that this node has coordinated since it started
    /// @param wallMillis the wall clock
    /// @param persist stores the history whenever an outage begins, ends or is healed; must not block
    public OutageWatch(
            NodeId self, OutageLog log, LongSupplier writes, LongSupplier wallMillis, Consumer<OutageHistory> persist) {
        this.self = self;
        this.log = log;
        this.writes = writes;
        this.wallMillis = wallMillis;
        this.persist = persist;
        this.apart = log.apart();
    }

    /// Records which members are reachable in `view`.
    public synchronized void update(MembershipView view) {
        for (MemberView member : view.members()) {
            if (!member.node().equals(self) && members.test(member.node())) {
                update(member);
            }
        }
        changed();
    }

    /// Updates the members and the partitions that each of them shares with this node. See [OutageLog#follow].
    public synchronized void follow(Map<NodeId, Set<Integer>> shared, Set<NodeId> joined) {
        members = shared.keySet()::contains;
        log.follow(shared, joined, wallMillis.getAsLong());
        changed();
    }

    private void update(MemberView member) {
        if (member.reachable()) {
            log.found(member.node(), wallMillis.getAsLong(), writes.getAsLong());
        } else {
            log.lost(member.node(), wallMillis.getAsLong(), writes.getAsLong());
        }
    }

    private void changed() {
        Set<NodeId> now = log.apart();
        if (!now.equals(apart)) {
            apart = now;
            persist.accept(log.history(writes.getAsLong()));
        }
    }

    /// Records a notice from anti-entropy.
    public void note(ExchangeNotice notice) {
        if (!apart.contains(notice.peer())) {
            return;
        }
        synchronized (this) {
            switch (notice) {
                case ExchangeNotice.Agreed(var peer, var partitions) ->
                    log.agreed(peer, partitions, wallMillis.getAsLong());
                case ExchangeNotice.CaughtUp(var peer, var partitions) ->
                    log.agreed(peer, partitions, wallMillis.getAsLong());
                case ExchangeNotice.Fetched(var peer, var objects, var bytes, _) ->
                    log.fetched(peer, objects, bytes);
                case ExchangeNotice.PurgedRemoved _,
                        ExchangeNotice.Ended _,
                        ExchangeNotice.GivenUp _,
                        ExchangeNotice.Pulled _ -> {}
            }
            changed();
        }
    }

    /// Records a durable change of a row on this node.
    public void stored(RowChange row) {
        Set<NodeId> writers = apart;
        if (writers.isEmpty()) {
            return;
        }
        // Only a row with a value that one of those peers wrote is of interest.
        for (Sibling sibling : row.after().siblings()) {
            if (writers.contains(sibling.dot().actor().node())) {
                synchronized (this) {
                    log.stored(row);
                }
                return;
            }
        }
    }

    /// Returns all recorded outages.
    public synchronized OutageHistory history() {
        return log.history(writes.getAsLong());
    }
}
