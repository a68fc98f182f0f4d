package io.murmur.server.redis.group;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.replica.message.KeyCounts;

/// The result of counting the keys in one page of a group's rows.
sealed interface CountedPage {

    /// The keys of the page.
    ///
    /// @param nextHash the hash at which the next page begins, unless `isLast` is true
    record Counted(KeyCounts keys, long nextHash, boolean isLast) implements CountedPage {}

    record Failed(Failure failure) implements CountedPage {}
}
