package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Proposal;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// The events that [BootstrapDecider] records.
public sealed interface BootstrapEvent extends Message {

    /// An event that changes the bootstrap record. The record must be durable before any message that depends on it
    /// is sent.
    sealed interface Persistent extends BootstrapEvent {}

    /// An event that changes only this process's knowledge of other nodes. That knowledge is lost in a restart.
    sealed interface Transient extends BootstrapEvent {}

    /// This node has proposed a cluster, because it has the lowest name and all other nodes are blank.
    record ClusterProposed(Proposal proposal, ClusterTerms terms) implements Persistent {}

    /// This data directory has cast its only vote.
    record VoteCast(Proposal proposal, ClusterTerms terms) implements Persistent {}

    /// A cluster exists in which this node's name belongs to another data directory, with the id `missing`.
    record ClusterSeen(ClusterId cluster, NodeId missing) implements Persistent {}

    /// All nodes have voted, so the cluster exists.
    record ClusterFormed(FormedCluster formed) implements Persistent {}

    /// This node has learned of a cluster that contains its data directory.
    record ClusterJoined(FormedCluster formed) implements Persistent {}

    /// A new round of requests has begun.
    record RoundBegun(long round, long endsNanos, long nextMillis) implements Transient {}

    /// The node that is configured as `name` has replied in the current round.
    record PeerHeard(String name, PeerAnswers.PeerReply heard) implements Transient {}

    /// The data directory `node` claims a name under which another data directory replies.
    record RivalHeard(String name, NodeId node) implements Transient {}

    /// The state of the [Callers] has changed.
    record CallersChanged(Callers callers) implements Transient {}
}
