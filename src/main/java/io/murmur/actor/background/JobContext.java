package io.murmur.actor.background;

import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.machine.NodeId;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/// The parts of the node that all jobs of the [BackgroundActor] use.
///
/// @param cluster returns the current state of the cluster
/// @param hasCompleteData returns false while this node lacks data, and therefore must not reply on behalf of its
///     replicas
/// @param mayServeCopies returns whether other nodes may copy data from this node
/// @param operationsInFlight returns the number of client operations in flight on a node, as far as this node knows
/// @param outbox the actor's outbox, which the actor flushes
public record JobContext(
        NodeId self,
        Supplier<ClusterState> cluster,
        BooleanSupplier hasCompleteData,
        BooleanSupplier mayServeCopies,
        ToIntFunction<NodeId> operationsInFlight,
        Outbox outbox,
        NodeClock clock) {}
