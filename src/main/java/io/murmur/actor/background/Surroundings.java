package io.murmur.actor.background;

import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.machine.NodeId;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/// What all parts of a [BackgroundActor] use of their node.
///
/// @param cluster the current state of the cluster
/// @param isSource false while this node lacks data, and must not answer for its replicas
/// @param mayTell whether other nodes may copy data from this one
/// @param clients running client operations at a node, as far as this one knows
/// @param outbox belongs to the actor, which flushes it
public record Surroundings(
        NodeId self,
        Supplier<ClusterState> cluster,
        BooleanSupplier isSource,
        BooleanSupplier mayTell,
        ToIntFunction<NodeId> clients,
        Outbox outbox,
        NodeClock clock) {}
