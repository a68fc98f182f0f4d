package io.murmur.leaderless.antientropy.pull;

import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.List;

/// The inputs of [PullMachine].
public sealed interface PullInput {

    /// Asynchronous writes in these partitions are durable on this node.
    record Written(List<Integer> partitions) implements PullInput {
        public Written {
            partitions = List.copyOf(partitions);
        }
    }

    /// Another replica has asynchronous writes for this node.
    record Notified(NodeId from, SyncMessage.Unpushed unpushed) implements PullInput {}

    /// Another replica has fetched this node's writes.
    record Confirmed(NodeId from, SyncMessage.Pulled pulled) implements PullInput {}

    /// A node, which may be this node, has replied to a request.
    record Answered(NodeId from, SyncReply reply) implements PullInput {}

    /// A replica of this node has stored or refused a fetched object.
    record Stored(ReplicaReply reply) implements PullInput {}

    /// Time has passed.
    record Ticked() implements PullInput {}
}
