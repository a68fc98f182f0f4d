package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.Set;

/// The inputs of [ExchangeMachine].
public sealed interface ExchangeInput {

    /// Another node has announced a digest of its data.
    record Announced(NodeId from, SyncMessage.Announced announcement) implements ExchangeInput {}

    /// A node, which may be this node, has replied to a request.
    record Answered(NodeId from, SyncReply reply) implements ExchangeInput {}

    /// A replica of this node has stored or refused a fetched object.
    record Stored(ReplicaReply reply) implements ExchangeInput {}

    /// A timer tick.
    ///
    /// @param sourcesNeeded the number of peers with which this node must catch up because it lost data, or 0 if it
    ///     lost none
    /// @param clients the number of client operations in flight on this node or on the peer that it fetches from,
    ///     whichever is higher
    /// @param changes a number that changes whenever this node's replicas or the set of reachable nodes change
    /// @param freeing the partitions in which this node is freeing the rows of a deleted collection
    record Ticked(int sourcesNeeded, int clients, long changes, Set<Integer> freeing) implements ExchangeInput {}
}
