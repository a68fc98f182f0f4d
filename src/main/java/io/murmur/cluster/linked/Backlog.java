package io.murmur.cluster.linked;

import io.murmur.cluster.ring.LinkedCluster;

/// Remembers since when a linked cluster may lack writes of this node, so that the lag survives a restart. The
/// protocols count the lag only from the moment at which they hear of a write. Mutable, owned by a [LinkView].
final class Backlog {

    /// A shorter lag is normal, and not worth a new state for the protocols.
    private static final long LAG_MILLIS_MIN = 2_000;

    /// How often an idle node stores that it has no backlog.
    private static final long IDLE_MILLIS = 60_000;

    private static final long ROUNDING_MILLIS = 1_000;

    /// The wall time before which the cluster has all writes, or [LinkedCluster#UP] if that is not known.
    private long completeUntilMillis;

    private long sinceMillis;

    Backlog(long completeUntilMillis) {
        this.completeUntilMillis = completeUntilMillis;
        this.sinceMillis = completeUntilMillis;
    }

    /// @param behindMillis the lag that the protocols know
    /// @param isWhole whether they know all of it, because they have caught up since the last start or cut
    void onLag(long behindMillis, boolean isWhole, long wallMillis) {
        long oldest = (wallMillis - behindMillis) / ROUNDING_MILLIS * ROUNDING_MILLIS;
        long known = behindMillis > LAG_MILLIS_MIN ? oldest : LinkedCluster.UP;
        sinceMillis = isWhole ? known : Math.min(sinceMillis, known);
        if (sinceMillis != LinkedCluster.UP) {
            completeUntilMillis = sinceMillis;
        } else if (behindMillis > 0 || Math.abs(wallMillis - completeUntilMillis) > IDLE_MILLIS) {
            completeUntilMillis = oldest;
        }
    }

    /// Returns the wall time of the oldest write that the cluster may lack, or [LinkedCluster#UP] without a backlog.
    long sinceMillis() {
        return sinceMillis;
    }

    /// Returns the time with which the next process starts.
    long completeUntilMillis() {
        return completeUntilMillis;
    }
}
