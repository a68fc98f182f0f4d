package io.murmur.cluster.ring;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// A protocol between the nodes of a cluster whose state is lost at a restart, see [io.murmur.machine.Machine].
///
/// @param <I> its inputs, sealed
/// @param <A> its answers, sealed
public interface ClusterMachine<I, A> {

    /// Handles one input.
    ///
    /// @param cluster the current state of the cluster, as this node knows it
    void on(I input, ClusterState cluster, Now now, Outputs<A> out);
}
