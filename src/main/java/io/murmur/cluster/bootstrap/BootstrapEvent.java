package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// The events of a bootstrap.
public sealed interface BootstrapEvent extends Message {

    /// Events that change the bootstrap record. It must be durable before any message is sent that depends on it.
    sealed interface Kept extends BootstrapEvent {}

    /// Events that change only what this process has heard. A new process starts without that knowledge.
    sealed interface Noticed extends BootstrapEvent {}

    /// All other nodes are blank, and this node has the lowest name: it proposes a cluster.
    record ClusterProposed(Proposal proposal, ClusterTerms terms) implements Kept {}

    /// This data directory has cast its only vote.
    record VoteCast(Proposal proposal, ClusterTerms terms) implements Kept {}

    /// There is a cluster in which this node's name belongs to the data directory `missing`.
    record ClusterSeen(ClusterId cluster, NodeId missing) implements Kept {}

    /// All nodes have voted, so the cluster exists now.
    record ClusterFormed(FormedCluster formed) implements Kept {}

    /// There is a cluster that contains this data directory.
    record ClusterJoined(FormedCluster formed) implements Kept {}

    /// A new round of questions has begun.
    record RoundBegun(long round, long endsNanos, long nextMillis) implements Noticed {}

    /// The node that was asked for under `name` answered in the current round.
    record PeerHeard(String name, PeerAnswers.Heard heard) implements Noticed {}

    /// A data directory claims a name for which another one answers.
    record RivalHeard(String name, NodeId node) implements Noticed {}

    /// The node has learned something about the members of other clusters that call it.
    record CallersChanged(Callers callers) implements Noticed {}
}
