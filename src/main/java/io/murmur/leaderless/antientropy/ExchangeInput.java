package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;

/// The inputs of [ExchangeMachine].
public sealed interface ExchangeInput {

    /// Another node announced a digest of what it holds.
    record Announced(NodeId from, SyncMessage.Announced announcement) implements ExchangeInput {}

    /// A node, this one included, answered a request.
    record Answered(NodeId from, SyncReply reply) implements ExchangeInput {}

    /// A replica of this node has stored or refused a fetched object.
    record Stored(ReplicaReply reply) implements ExchangeInput {}

    /// Time has passed.
    ///
    /// @param sourcesNeeded number of peers with which this node must catch up because it lost data; 0 if it lost
    ///     none
    /// @param clients running client operations at this node or at the one it fetches from, whichever are more
    /// @param changes changes whenever this node's replicas or the set of reachable nodes do
    record Ticked(int sourcesNeeded, int clients, long changes) implements ExchangeInput {}
}
