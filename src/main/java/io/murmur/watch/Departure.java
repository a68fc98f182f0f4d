package io.murmur.watch;

import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import io.murmur.server.http.NodeView;
import java.util.concurrent.atomic.AtomicBoolean;

/// Takes a node through the end of its membership. Thread-safe.
///
/// When a leaving node has handed over all its data, it first disconnects its clients, while the other nodes still
/// accept its messages. Then it removes itself from the cluster. The process keeps running without serving, because a
/// process that exited would be restarted and might join again.
///
/// A node that is declared lost stays in the same way. With self-repair it restarts instead, which sets its data aside.
public final class Departure {

    private final NodeId self;
    private final NodeLifecycle lifecycle;
    private final Runnable drain;
    private final Runnable restart;
    private final boolean rejoinsIfLost;
    private final AtomicBoolean hasStartedDrain = new AtomicBoolean();
    private volatile boolean isDrained;

    /// @param drain closes the Redis server after the commands in progress have been answered. It blocks until then.
    /// @param restart restarts the node
    /// @param rejoinsIfLost whether self-repair is on
    public Departure(NodeId self, NodeLifecycle lifecycle, Runnable drain, Runnable restart, boolean rejoinsIfLost) {
        this.rejoinsIfLost = rejoinsIfLost;
        this.self = self;
        this.lifecycle = lifecycle;
        this.drain = drain;
        this.restart = restart;
    }

    /// Returns whether the node has stopped serving clients or is about to stop.
    public boolean hasStartedDrain() {
        return hasStartedDrain.get();
    }

    /// Returns whether this node is leaving and has not yet disconnected its clients. If the node holds no more
    /// replicas, this method also starts to disconnect them.
    public boolean waitsForClients(FormedCluster formed) {
        if (isLeaving(formed) && !formed.partitionMap().involves(self) && !hasStartedDrain()) {
            lifecycle.retire("this node has handed over its data and is leaving the cluster");
            startDrain();
        }
        return isLeaving(formed) && !isDrained;
    }

    private boolean isLeaving(FormedCluster formed) {
        FormedCluster.Member ownMember = formed.member(self);
        return ownMember != null && ownMember.state() == FormedCluster.State.LEAVING;
    }

    private void startDrain() {
        if (hasStartedDrain.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                drain.run();
                isDrained = true;
            });
        }
    }

    /// Handles an epoch in which this node is still a member. If the plan to remove the node was aborted at the last
    /// moment, the node restarts in order to serve again.
    public void applyEpoch(FormedCluster formed) {
        if (hasStartedDrain() && !isLeaving(formed)) {
            restart.run();
        }
    }

    /// Handles an epoch in which this node is not a member.
    public void onMembershipEnded(FormedCluster formed) {
        String reason = BootstrapStatus.formerMemberMessage(self, formed);
        if (formed.lostNodes().contains(self) && rejoinsIfLost) {
            lifecycle.retire("this node was declared lost, and restarts without its data");
            // The restart disconnects the clients.
            hasStartedDrain.set(true);
            restart.run();
            return;
        } else if (formed.lostNodes().contains(self)) {
            lifecycle.transitionTo(NodeView.State.REFUSED, reason);
        } else {
            lifecycle.retire(reason);
        }
        startDrain();
    }
}
