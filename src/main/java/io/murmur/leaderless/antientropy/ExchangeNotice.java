package io.murmur.leaderless.antientropy;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.List;

/// The results that exchanges report to their own node.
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

    /// This node, which lost data, has compared these partitions with `peer`. It has removed all keys that `peer`
    /// and enough other nodes know to be purged.
    ///
    /// @param cleaned the partitions for which enough nodes have been asked, so that their cleanup is complete
    record PurgedRemoved(NodeId peer, List<Integer> partitions, List<Integer> cleaned) implements ExchangeNotice {
        public PurgedRemoved {
            partitions = List.copyOf(partitions);
            cleaned = List.copyOf(cleaned);
        }
    }

    /// This node's replicas of these partitions no longer deny an operation that `peer` has seen.
    ///
    /// @param lost the nodes that were known to be lost when the copy began
    record OperationsCopied(NodeId peer, List<Integer> partitions, List<NodeId> lost) implements ExchangeNotice {
        public OperationsCopied {
            lost = List.copyOf(lost);
            partitions = List.copyOf(partitions);
        }
    }

    /// Objects from `peer` were stored on this node.
    ///
    /// @param objects the number of objects
    /// @param bytes their total size
    /// @param byClocks true if clocks showed that the objects were missing, false if Merkle trees did
    record Fetched(NodeId peer, int objects, long bytes, boolean byClocks) implements ExchangeNotice {}

    /// `peer` has fetched asynchronous writes from this node.
    ///
    /// @param lagNanos the time since the first of these writes became durable on this node
    record Pulled(NodeId peer, long lagNanos) implements ExchangeNotice {}

    /// An exchange has ended normally.
    ///
    /// @param differing the number of partitions that differed when it began
    record Ended(NodeId peer, int differing) implements ExchangeNotice {}

    /// An exchange failed. The next announcement starts another one.
    record GivenUp(NodeId peer, String why) implements ExchangeNotice {}
}
