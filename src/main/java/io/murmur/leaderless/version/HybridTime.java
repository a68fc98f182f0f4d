package io.murmur.leaderless.version;

/// Timestamps of a hybrid logical clock: 48 bits of wall milliseconds and 16 bits of counter, compared as one
/// number.
///
/// Source: Kulkarni et al., "Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases",
/// 2014.
public final class HybridTime {

    private static final int COUNTER_BITS = 16;

    private HybridTime() {}

    /// The smallest timestamp of `wallMillis`.
    public static long atMillis(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /// The wall milliseconds of a timestamp.
    public static long millisOf(long reading) {
        return reading >>> COUNTER_BITS;
    }

    /// The timestamp of the next event: greater than `last`, and not before the wall clock.
    public static long next(long last, long wallMillis) {
        return Math.max(last + 1, atMillis(wallMillis));
    }

    /// The new `last` after a timestamp from another node was seen. It is adopted unless it is more than
    /// `guardMillis` ahead of the wall clock. So one wrong clock cannot move those of other nodes ahead. The event
    /// itself is stored with its timestamp in any case.
    public static long observe(long last, long seen, long wallMillis, long guardMillis) {
        return millisOf(seen) - wallMillis > guardMillis ? last : Math.max(last, seen);
    }
}
