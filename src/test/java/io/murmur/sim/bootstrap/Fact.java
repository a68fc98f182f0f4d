package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;

/// An event of a run. Facts are listed in the order in which they happened.
sealed interface Fact {

    /// Data directory `node` no longer exists.
    record Gone(NodeId node) implements Fact {}

    /// `event` became durable in data directory `node`.
    record Kept(NodeId node, BootstrapEvent.Persistent event) implements Fact {}

    /// A process named `name` with data directory `node` began to serve.
    record Serving(String name, NodeId node, FormedCluster formed) implements Fact {}

    /// The status of a node when the run ended.
    ///
    /// @param undisturbed whether every data directory that was ever counted still exists and all nodes are
    ///     configured alike, so that the node must be a member
    record Ended(String name, BootstrapStatus status, boolean undisturbed) implements Fact {}
}
