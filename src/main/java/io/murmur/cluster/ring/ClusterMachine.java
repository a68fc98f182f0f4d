package io.murmur.cluster.ring;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// A state machine like [io.murmur.machine.Machine] that also receives the current [ClusterState] with each input.
/// Its state is lost in a restart.
///
/// @param <I> the sealed type of its inputs
/// @param <A> the sealed type of its replies
public interface ClusterMachine<I, A> {

    /// Handles one input.
    ///
    /// @param cluster the current state of the cluster, as this node knows it
    void on(I input, ClusterState cluster, Now now, Outputs<A> out);
}
