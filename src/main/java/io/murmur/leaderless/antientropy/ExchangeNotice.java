package io.murmur.leaderless.antientropy;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.List;

/// What exchanges report to their own node.
public sealed interface ExchangeNotice extends Message {

    NodeId peer();

    /// This node and `peer` held the same data in these partitions a moment ago.
    record Agreed(NodeId peer, List<Integer> partitions) implements ExchangeNotice {
        public Agreed {
            partitions = List.copyOf(partitions);
        }
    }

    /// This node has applied everything that `peer` had applied in these partitions a moment ago.
    record CaughtUp(NodeId peer, List<Integer> partitions) implements ExchangeNotice {
        public CaughtUp {
            partitions = List.copyOf(partitions);
        }
    }

    /// This node lost data. In these partitions it has now removed everything that `peer` and enough other nodes know
    /// to be purged.
    ///
    /// @param weeded those in which enough nodes have been asked by now
    record PurgedRemoved(NodeId peer, List<Integer> partitions, List<Integer> weeded) implements ExchangeNotice {
        public PurgedRemoved {
            partitions = List.copyOf(partitions);
            weeded = List.copyOf(weeded);
        }
    }

    /// Objects from `peer` were stored here.
    ///
    /// @param objects number of objects
    /// @param bytes their total size
    /// @param byClocks whether clocks showed that they were missing; otherwise Merkle trees did
    record Fetched(NodeId peer, int objects, long bytes, boolean byClocks) implements ExchangeNotice {}

    /// `peer` has fetched asynchronous writes from this node.
    ///
    /// @param lagNanos time since the first of them became durable here
    record Pulled(NodeId peer, long lagNanos) implements ExchangeNotice {}

    /// An exchange ended.
    ///
    /// @param differing partitions that differed when it began
    record Ended(NodeId peer, int differing) implements ExchangeNotice {}

    /// An exchange failed. The next announcement starts another one.
    record GivenUp(NodeId peer, String why) implements ExchangeNotice {}
}
