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

/// Records the outages between this node and others. Informed by membership, exchanges and lanes; read by any thread.
///
/// Without an outage, a change of a row costs no more than a look at an empty set.
public final class OutageWatch {

    private final NodeId self;
    private final OutageLog log;
    private final LongSupplier writes;
    private final LongSupplier wallMillis;
    private final Consumer<OutageHistory> keep;
    private volatile Set<NodeId> apart;

    /// A view may still show a node that has just left.
    private Predicate<NodeId> members = _ -> true;

    /// A record from the start of a process.
    ///
    /// @param writes number of writes that this node has coordinated since it started
    /// @param wallMillis the wall clock
    /// @param keep stores the record whenever an outage begins, ends or is healed; must return at once
    public OutageWatch(
            NodeId self, OutageLog log, LongSupplier writes, LongSupplier wallMillis, Consumer<OutageHistory> keep) {
        this.self = self;
        this.log = log;
        this.writes = writes;
        this.wallMillis = wallMillis;
        this.keep = keep;
        this.apart = log.apart();
    }

    /// The set of reachable nodes may have changed.
    public synchronized void update(MembershipView view) {
        for (MemberView member : view.members()) {
            if (!member.node().equals(self) && members.test(member.node())) {
                update(member);
            }
        }
        changed();
    }

    /// See [OutageLog#follow].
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
            keep.accept(log.cuts(writes.getAsLong()));
        }
    }

    /// A notice of an exchange.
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

    /// A row of this node was changed, durably.
    public void stored(RowChange row) {
        Set<NodeId> writers = apart;
        if (writers.isEmpty()) {
            return;
        }
        for (Sibling sibling : row.after().siblings()) {
            if (writers.contains(sibling.dot().actor().node())) {
                synchronized (this) {
                    log.stored(row);
                }
                return;
            }
        }
    }

    /// All recorded outages.
    public synchronized OutageHistory cuts() {
        return log.cuts(writes.getAsLong());
    }
}
