package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.value.MoveMark;
import io.murmur.machine.Message;
import java.util.List;

/// The messages with which nodes compare their replicas and fetch missing data.
public sealed interface SyncMessage extends Message
        permits SyncMessage.Announced,
                SyncMessage.Unpushed,
                SyncMessage.Offered,
                SyncMessage.Pulled,
                SyncMessage.PullEnded,
                SyncMessage.OfMoves,
                SyncRequest,
                SyncReply {

    /// Returns the correlation id. The sender of a request chooses it, and the reply contains the same id.
    long correlation();

    /// A digest of all the sender's data in the partitions that it shares with the receiver. There is no reply. If
    /// the receiver's own digest differs, the receiver may start an exchange.
    ///
    /// @param sum the digest of the items of [Scope.Shared]
    /// @param applied the number of dots that the sender has applied in these partitions. A node with a lower
    ///     number probably lacks events
    record Announced(long correlation, long sum, long applied) implements SyncMessage {}

    /// The sender has asynchronous writes in these partitions that the receiver should fetch.
    ///
    /// @param correlation identifies this message, so that the receiver can confirm it with [Pulled], or with
    ///     `PullEnded` if the receiver is in a linked cluster
    record Unpushed(long correlation, List<Integer> partitions) implements SyncMessage {
        public Unpushed {
            partitions = List.copyOf(partitions);
        }
    }

    /// An [Unpushed] message to a linked cluster, together with the first page that the receiver would request.
    ///
    /// @param assumed the clocks for which the sender has read the page. Some of `partitions` may have none
    record Offered(List<Integer> partitions, List<ReplicaClock> assumed, SyncReply.DeltasSent deltas)
            implements SyncMessage {
        public Offered {
            partitions = List.copyOf(partitions);
            assumed = List.copyOf(assumed);
        }

        @Override
        public long correlation() {
            return deltas.correlation();
        }
    }

    /// The messages between the gateways of one cluster that hold back the sources of moves.
    sealed interface OfMoves extends SyncMessage {}

    /// Asks the gateway of the marks' partitions how far their targets have arrived from linked clusters.
    record AskTargets(long correlation, List<MoveMark> marks) implements OfMoves {
        public AskTargets {
            marks = List.copyOf(marks);
        }
    }

    /// The reply to [AskTargets].
    ///
    /// @param states the states of the first targets, in the order of the request
    record TargetsShown(long correlation, List<TargetState> states) implements OfMoves {
        public TargetsShown {
            states = List.copyOf(states);
        }
    }

    /// The sender has fetched the writes that an [Unpushed] message announced.
    ///
    /// @param correlation the correlation id of that message
    record Pulled(long correlation) implements SyncMessage {}

    /// A node of a linked cluster has finished the pull for an [Unpushed] message.
    ///
    /// @param correlation the id of that message, or -1 to take back earlier confirmations of the partitions
    /// @param failed the partitions in which it may still lack the announced writes
    record PullEnded(long correlation, List<Integer> failed) implements SyncMessage {
        public PullEnded {
            failed = List.copyOf(failed);
        }
    }
}
