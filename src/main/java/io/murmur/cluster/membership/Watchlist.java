package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Decides which members this node watches, and so which of them get a heartbeat in each round.
///
/// | a member is watched | until |
/// |---|---|
/// | as a neighbour ([WatchOrder]) | the ring changes |
/// | after a request or a reply was sent to it | the traffic has ended |
/// | while it is suspected or unreachable | it replies |
/// | when it is *probed* | it confirms one heartbeat |
///
/// One member after another is probed, which finds broken links between idle nodes. More are probed while this node
/// has news for them ([SuspicionGossip]).
final class Watchlist {

    private static final int ROUNDS_PER_IDLE_PROBE = 4;

    /// The number of members that are asked in each round to check a suspicion, as `k` in SWIM.
    private static final int INDIRECT_CHECKS = 3;

    /// The number of members that are probed after a member's reachability has changed. If they fail too, as in a
    /// network partition, the number of probes grows by this factor with each timeout.
    private static final int PROBES_PER_CHANGE = 16;

    private final NodeId self;
    private final int neighbourCount;
    private final Function<NodeId, PeerState> peers;
    private final Set<PeerState> watched = new LinkedHashSet<>();
    private WatchOrder order;
    private Set<NodeId> neighbours = new TreeSet<>();
    private boolean watchesAll = true;
    private int changes;
    private long rounds;

    Watchlist(NodeId self, FormedCluster formed, int neighbourCount, Function<NodeId, PeerState> peers) {
        this.self = self;
        this.neighbourCount = neighbourCount;
        this.peers = peers;
        this.order = new WatchOrder(self, formed.members());
    }

    void applyEpoch(FormedCluster formed) {
        order = new WatchOrder(self, formed.members());
        watched.removeIf(peer -> formed.member(peer.node()) == null);
    }

    /// Returns the watched members. The result is a view.
    Collection<PeerState> watched() {
        return Collections.unmodifiableSet(watched);
    }

    /// Begins to watch a member, and returns whether it was not watched before.
    boolean watch(PeerState peer, Now now) {
        boolean isNew = watched.add(peer);
        if (isNew) {
            peer.reachability().beginWatch(now);
        }
        return isNew;
    }

    /// Probes a member, and returns whether it was not watched before.
    boolean probe(PeerState peer, Now now) {
        peer.beginProbe();
        return watch(peer, now);
    }

    /// Stops watching a member if no reason is left. Called when its heartbeat arrives, so that no watch ends in
    /// silence.
    void releaseIfPossible(PeerState peer, Now now) {
        if (!isRegular(peer, now) && !peer.needsWatch(now) && watched.remove(peer)) {
            peer.reachability().endWatch();
        }
    }

    /// Returns whether a member stays watched although it replies.
    boolean isRegular(PeerState peer, Now now) {
        return watchesAll
                || neighbours.contains(peer.node())
                || peer.reachability().hasTraffic(now);
    }

    void onReachabilityChanged() {
        changes++;
    }

    /// Sets whether all members must be watched.
    void setWatchesAll(boolean all, Collection<PeerState> everyPeer, Now now) {
        if (all && !watchesAll) {
            everyPeer.forEach(peer -> watch(peer, now));
        }
        watchesAll = all;
    }

    /// Adds the members whose turn has come.
    ///
    /// @param openSuspicions the number of suspicions that other members should check
    void beginRound(int openSuspicions, Now now) {
        neighbours = order.neighbours(
                neighbourCount, node -> peers.apply(node).reachability().isReachable());
        neighbours.forEach(node -> watch(peers.apply(node), now));
        int count = changes * PROBES_PER_CHANGE
                + Math.min(openSuspicions, 2) * INDIRECT_CHECKS
                + (++rounds % ROUNDS_PER_IDLE_PROBE == 0 ? 1 : 0);
        changes = 0;
        order.nextInTurn(count, node -> !watched.contains(peers.apply(node)))
                .forEach(node -> probe(peers.apply(node), now));
    }
}
