package io.murmur.leaderless.antientropy.link;

import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Set;

/// The inputs of [LinkMachine].
public sealed interface LinkInput {

    /// Writes of this cluster have become durable on this node.
    record Changed(List<Integer> partitions) implements LinkInput {
        public Changed {
            partitions = List.copyOf(partitions);
        }
    }

    /// A node of a linked cluster has writes for this one.
    record Notified(NodeId from, SyncMessage.Unpushed unpushed) implements LinkInput {}

    /// A node of a linked cluster has writes for this one, and has sent their first page.
    ///
    /// @param page that page, with its deltas expanded
    record Offered(NodeId from, SyncMessage.Offered offered, SyncReply.MissingSent page) implements LinkInput {}

    /// This node has replied to a request of any node, which may be this node.
    record Served(NodeId to, SyncRequest request, SyncReply reply) implements LinkInput {}

    /// A node of a linked cluster has finished a pull from this one.
    record Confirmed(NodeId from, SyncMessage.PullEnded ended) implements LinkInput {}

    /// A node, which may be this node, has replied to a request. Deltas have been expanded.
    record Answered(NodeId from, SyncReply reply) implements LinkInput {}

    /// A gateway of this cluster, which may be this node, asks or replies about the targets of moves.
    record AboutMoves(NodeId from, SyncMessage.OfMoves message) implements LinkInput {}

    /// A replica of this node has stored or refused a fetched object.
    record Stored(ReplicaReply reply) implements LinkInput {}

    /// Time has passed.
    ///
    /// @param freeing the partitions in which this node frees the rows of a deleted collection. Their keys are not
    ///     compared
    record Ticked(Set<Integer> freeing) implements LinkInput {}
}
