package io.murmur.actor.replica;

import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.capacity.Capacities;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.version.ActorId;
import io.murmur.storage.DataDirectory;
import io.murmur.transport.wire.FrameLimits;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The dependencies that all lanes and readers of a node share.
///
/// @param runners creates the runner of a lane
/// @param features tells which kinds of events all members can read
/// @param cluster returns the current state of the cluster
/// @param gate decides which requests the replicas may serve at the moment
/// @param capacities receives the sizes of the replicas, and says when keys must be evicted
/// @param stored called on a lane's thread for each durable change of a row; must neither block nor throw
/// @param stops the callbacks that stop the node immediately
public record ReplicaDependencies(
        ActorId self,
        DataDirectory dataDirectory,
        LaneDecider decider,
        Supplier<CommandRunner> runners,
        CommonFeatures features,
        Supplier<ClusterState> cluster,
        ReplicaLimits limits,
        ReplicaGate gate,
        ReplicaStatistics statistics,
        Capacities capacities,
        Consumer<RowChange> stored,
        NodeClock clock,
        Outbox.Routes routes,
        FrameLimits frames,
        Stops stops) {

    /// Callbacks that stop the node because it is unsafe to continue. Both take a message that gives the reason.
    ///
    /// @param fatal stops a node that may be started again
    /// @param oldCopy stops a node whose data directory is an old copy and must not be used again
    public record Stops(Consumer<String> fatal, Consumer<String> oldCopy) {}

    public Outbox newOutbox() {
        return new Outbox(routes, frames);
    }
}
