package io.murmur.leaderless.antientropy.message;

import io.murmur.machine.Message;
import java.util.List;

/// Messages about what replicas hold.
public sealed interface SyncMessage extends Message
        permits SyncMessage.Announced, SyncMessage.Unpushed, SyncMessage.Pulled, SyncRequest, SyncReply {

    /// Chosen by the sender of a request, repeated in the reply.
    long correlation();

    /// A digest of everything that the sender holds in the partitions it shares with the receiver. There is no
    /// reply. If the receiver holds something else, it may start an exchange.
    ///
    /// @param sum of the items of [Scope.Shared]
    /// @param applied number of dots that the sender has applied in these partitions; a node with fewer probably
    ///     lacks some
    record Announced(long correlation, long sum, long applied) implements SyncMessage {}

    /// The sender has asynchronous writes in these partitions that the receiver should fetch.
    ///
    /// @param correlation numbers these messages for each receiver
    record Unpushed(long correlation, List<Integer> partitions) implements SyncMessage {
        public Unpushed {
            partitions = List.copyOf(partitions);
        }
    }

    /// The sender has fetched the writes that an [Unpushed] message named.
    ///
    /// @param correlation of that message
    record Pulled(long correlation) implements SyncMessage {}
}
