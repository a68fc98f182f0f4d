package io.murmur.leaderless.purge;

import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Message;

/// The results that purging reports to its own node.
public sealed interface PurgeNotice extends Message {

    /// All replicas of a partition have purged a key.
    record Purged(int partition) implements PurgeNotice {}

    /// All replicas of a partition know that a writer creates no more events, and that the missing ones are void.
    record Retired(int partition, ActorId actor) implements PurgeNotice {}

    /// A key could not be purged. It will be tried again.
    record Deferred(int partition) implements PurgeNotice {}
}
