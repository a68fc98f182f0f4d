package io.murmur.actor.background;

import io.murmur.cluster.membership.MemberStage;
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
    private final LongSupplier writeCount;
    private final LongSupplier wallMillis;
    private final Consumer<OutageHistory> persist;
    /// The peers with an outage that has not ended, or after which the replicas do not agree yet.
    private volatile Set<NodeId> unhealedPeers;

    private Set<NodeId> unreachablePeers;

    /// Tests whether a node is a member. A membership view may still list a node that has just left.
    private Predicate<NodeId> isMember = _ -> true;

    /// Creates the recorder when the process starts.
    ///
    /// @param writeCount returns the number of writes that this node has coordinated since it started
    /// @param wallMillis the wall clock
    /// @param persist stores the history whenever an outage begins, ends or is healed; must not block
    public OutageWatch(
            NodeId self,
            OutageLog log,
            LongSupplier writeCount,
            LongSupplier wallMillis,
            Consumer<OutageHistory> persist) {
        this.self = self;
        this.log = log;
        this.writeCount = writeCount;
        this.wallMillis = wallMillis;
        this.persist = persist;
        this.unhealedPeers = log.unhealedPeers();
        this.unreachablePeers = log.unreachablePeers();
    }

    /// Records which members are reachable in `view`.
    public synchronized void update(MembershipView view) {
        for (MemberView member : view.members()) {
            if (!member.node().equals(self) && isMember.test(member.node())) {
                update(member);
            }
        }
        persistIfChanged();
    }

    /// Updates the members and the partitions that each of them shares with this node. See [OutageLog#updateMembers].
    public synchronized void updateMembers(Map<NodeId, Set<Integer>> shared, Set<NodeId> joined) {
        isMember = shared.keySet()::contains;
        log.updateMembers(shared, joined, wallMillis.getAsLong());
        persistIfChanged();
    }

    private void update(MemberView member) {
        if (member.reachable()) {
            log.recordReachable(member.node(), wallMillis.getAsLong(), writeCount.getAsLong());
        } else if (member.stage() == MemberStage.LEAVING) {
            log.recordPlannedStop(member.node(), wallMillis.getAsLong(), writeCount.getAsLong());
        } else {
            log.recordUnreachable(member.node(), wallMillis.getAsLong(), writeCount.getAsLong());
        }
    }

    private void persistIfChanged() {
        Set<NodeId> current = log.unhealedPeers();
        Set<NodeId> unreachable = log.unreachablePeers();
        if (!current.equals(unhealedPeers) || !unreachable.equals(unreachablePeers)) {
            unhealedPeers = current;
            unreachablePeers = unreachable;
            persist.accept(log.history(writeCount.getAsLong()));
        }
    }

    /// Records a notice from anti-entropy.
    public void onNotice(ExchangeNotice notice) {
        if (!unhealedPeers.contains(notice.peer())) {
            return;
        }
        synchronized (this) {
            switch (notice) {
                case ExchangeNotice.Agreed(var peer, var partitions) ->
                    log.recordAgreement(peer, partitions, wallMillis.getAsLong());
                case ExchangeNotice.CaughtUp(var peer, var partitions) ->
                    log.recordAgreement(peer, partitions, wallMillis.getAsLong());
                case ExchangeNotice.Fetched(var peer, var objects, var bytes, _) ->
                    log.recordFetched(peer, objects, bytes);
                case ExchangeNotice.PurgedRemoved _,
                        ExchangeNotice.Ended _,
                        ExchangeNotice.GivenUp _,
                        ExchangeNotice.OperationsCopied _,
                        ExchangeNotice.Pulled _ -> {}
            }
            persistIfChanged();
        }
    }

    /// Records a durable change of a row on this node.
    public void onRowStored(RowChange row) {
        Set<NodeId> writers = unhealedPeers;
        if (writers.isEmpty()) {
            return;
        }
        // Only a row with a value that one of those peers wrote is of interest.
        for (Sibling sibling : row.after().siblings()) {
            if (writers.contains(sibling.dot().actor().node())) {
                synchronized (this) {
                    log.checkForConflicts(row);
                }
                return;
            }
        }
    }

    /// Returns all recorded outages.
    public synchronized OutageHistory history() {
        return log.history(writeCount.getAsLong());
    }
}
