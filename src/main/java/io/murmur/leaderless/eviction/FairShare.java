package io.murmur.leaderless.eviction;

import io.murmur.machine.Now;

/// Keeps a lane from evicting the shares of other nodes. Mutable, owned by one [LaneEvictor].
///
/// The deletes of other nodes arrive late, especially in a `passive` namespace. Until then this node still sees an
/// excess. If every node removed all of it, a lowered limit would empty the cache. So a lane stops when its own
/// partitions are as small as the average partition must become.
///
/// The other nodes may be unable to evict. A lane therefore goes on if it has waited for a while without receiving
/// any of their evictions. It waits again only after one has arrived.
final class FairShare {

    /// How long a lane waits for the evictions of other nodes. This is shorter than the time after which waiting
    /// writes are refused.
    private static final long WAIT_MILLIS = 750;

    private long evictionsReceived;
    private boolean isWaiting;
    private long waitEndNanos;

    /// Returns how many bytes the lane may evict.
    ///
    /// @param bytesAboveAverage by how much the lane's own partitions exceed the size that the limit leaves to
    ///     average partitions
    /// @param received the number of evictions that the lane has received from other nodes so far
    long bytesAllowed(long bytesAboveAverage, long received, Now now) {
        if (received != evictionsReceived) {
            evictionsReceived = received;
            isWaiting = false;
        }
        if (!isWaiting && bytesAboveAverage <= 0) {
            isWaiting = true;
            waitEndNanos = now.nanosAfterMillis(WAIT_MILLIS);
        }
        return isWaiting && now.hasReached(waitEndNanos) ? Long.MAX_VALUE : Math.max(0, bytesAboveAverage);
    }
}
