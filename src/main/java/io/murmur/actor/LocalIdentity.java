package io.murmur.actor;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.transport.wire.FrameHeader;
import org.jspecify.annotations.Nullable;

/// The identity of this process, which is part of every frame that it sends. The cluster id is known only after the
/// cluster has formed. Thread-safe.
public final class LocalIdentity {

    private final Peer self;
    private final NodeClock clock;
    private volatile ClusterId cluster = ClusterId.NONE;
    private volatile long settingsVersion;

    public LocalIdentity(Peer self, NodeClock clock) {
        this.self = self;
        this.clock = clock;
    }

    /// Sets the cluster to which this node belongs from now on, and its epoch.
    public void setCluster(FormedCluster formed) {
        settingsVersion = formed.epoch();
        cluster = formed.cluster();
    }

    public Peer self() {
        return self;
    }

    /// Returns the id of the node's cluster, or [ClusterId#NONE] if the node has not joined one yet.
    public ClusterId cluster() {
        return cluster;
    }

    /// Returns the number of the cluster's current epoch, or 0 if the node has not joined a cluster yet.
    public long settingsVersion() {
        return settingsVersion;
    }

    /// Returns the time of the node's monotonic clock.
    long nanos() {
        return clock.nanos();
    }

    /// Returns the header for a frame that is about to be sent.
    ///
    /// @param target the receiver, or null for a heartbeat to an address whose process is not known yet
    public FrameHeader header(@Nullable Peer target) {
        return new FrameHeader(
                cluster,
                self,
                target,
                settingsVersion,
                HybridTime.atMillis(clock.now().ownMillis()));
    }
}
