package io.murmur.node;

import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import io.murmur.node.watch.NodeLife;
import io.murmur.server.http.NodeView;
import java.util.concurrent.atomic.AtomicBoolean;

/// The end of a node's membership. Thread-safe.
///
/// A node that is to leave and holds nothing any more first sends its clients away, while the others still talk to it.
/// Then it takes itself out of the cluster, and its process stays without serving: one that ended would be started
/// again, and might join again.
final class Departure {

    private final NodeId self;
    private final NodeLife life;
    private final Runnable drain;
    private final Runnable beginAnew;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private volatile boolean isDrained;

    /// @param drain closes the Redis server when its commands are answered; blocks
    /// @param beginAnew restarts the node
    Departure(NodeId self, NodeLife life, Runnable drain, Runnable beginAnew) {
        this.self = self;
        this.life = life;
        this.drain = drain;
        this.beginAnew = beginAnew;
    }

    /// Whether the node serves no clients any more, or is about to stop that.
    boolean hasBegun() {
        return hasBegun.get();
    }

    /// Whether this node is leaving, and still has clients. If it has nothing left but to leave, they are sent away.
    boolean waitsForClients(FormedCluster formed) {
        if (isLeaving(formed) && !formed.partitionMap().names(self) && !hasBegun()) {
            life.retire("has handed over its data, and leaves the cluster");
            begin();
        }
        return isLeaving(formed) && !isDrained;
    }

    private boolean isLeaving(FormedCluster formed) {
        FormedCluster.Member own = formed.member(self);
        return own != null && own.state() == FormedCluster.State.LEAVING;
    }

    private void begin() {
        if (hasBegun.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                drain.run();
                isDrained = true;
            });
        }
    }

    /// An epoch in which this node is still a member. If its plan was aborted at the last moment, it serves again.
    void follow(FormedCluster formed) {
        if (hasBegun() && !isLeaving(formed)) {
            beginAnew.run();
        }
    }

    /// An epoch in which this node is no member.
    void ended(FormedCluster formed) {
        String reason = BootstrapStatus.outside(self, formed);
        if (formed.lostNodes().contains(self)) {
            life.become(NodeView.State.REFUSED, reason);
        } else {
            life.retire(reason);
        }
        begin();
    }
}
