package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.List;

/// The inputs of [PurgeMachine].
public sealed interface PurgeInput {

    /// A key contains only deletes at a replica of this node.
    record Died(ReplicaNotice.KeyDeleted key) implements PurgeInput {}

    /// A key at a replica of this node will expire.
    record Ends(ReplicaNotice.KeyWillExpire key) implements PurgeInput {}

    /// A deleted key cannot be purged yet, because a replica of this node lacks events of one of the key's writers.
    record Missed(ReplicaNotice.EventsMissed events) implements PurgeInput {}

    /// A replica on any node has replied.
    record Replied(NodeId from, ReplicaReply reply) implements PurgeInput {}

    /// This node and `peer` held the same data in these partitions a moment ago.
    record Agreed(NodeId peer, List<Integer> partitions) implements PurgeInput {
        public Agreed {
            partitions = List.copyOf(partitions);
        }
    }

    /// This node has replied with a list of keys that have no visible value, or with its clocks.
    record Listed(SyncReply reply) implements PurgeInput {}

    /// This node was overloaded, and may have dropped notices of deleted or expiring keys.
    record NoticesLost() implements PurgeInput {}

    /// Time has passed.
    ///
    /// @param mayAct false while this node lacks data
    record Ticked(boolean mayAct) implements PurgeInput {}
}
