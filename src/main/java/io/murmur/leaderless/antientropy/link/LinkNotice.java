package io.murmur.leaderless.antientropy.link;

import io.murmur.machine.Message;
import java.util.List;

/// The results that the pulls between clusters report to their own node.
public sealed interface LinkNotice extends Message {

    /// This node has fetched from a linked cluster. The other local replicas of these partitions should fetch from it.
    record Arrived(List<Integer> partitions) implements LinkNotice {
        public Arrived {
            partitions = List.copyOf(partitions);
        }
    }

    /// This cluster holds its first copy of all partitions. The notice is repeated until an epoch records that.
    record Copied() implements LinkNotice {}
}
