package io.murmur.leaderless.version;

/// Functions for the timestamps of a hybrid logical clock. A timestamp is a long with 48 bits of wall-clock
/// milliseconds and a 16-bit counter, so timestamps compare as plain numbers.
///
/// Source: Kulkarni et al., "Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases",
/// 2014.
public final class HybridTime {

    private static final int COUNTER_BITS = 16;

    private HybridTime() {}

    /// Returns the smallest timestamp within the millisecond `wallMillis`.
    public static long atMillis(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /// Returns the wall-clock milliseconds of a timestamp.
    public static long millisOf(long timestamp) {
        return timestamp >>> COUNTER_BITS;
    }

    /// Returns the timestamp for the next event. It is greater than `lastTimestamp`, and not earlier than the wall
    /// clock.
    public static long next(long lastTimestamp, long wallMillis) {
        return Math.max(lastTimestamp + 1, atMillis(wallMillis));
    }

    /// Returns the clock's new value after a timestamp from another node has arrived.
    ///
    /// The clock adopts the timestamp unless it is more than `guardMillis` ahead of the wall clock. So one wrong
    /// clock cannot move the clocks of other nodes ahead. The event itself keeps its timestamp in either case.
    public static long observe(long lastTimestamp, long receivedTimestamp, long wallMillis, long guardMillis) {
        return millisOf(receivedTimestamp) - wallMillis > guardMillis
                ? lastTimestamp
                : Math.max(lastTimestamp, receivedTimestamp);
    }
}
