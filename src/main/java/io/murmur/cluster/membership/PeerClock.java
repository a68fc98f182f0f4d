package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.machine.Now;
import org.jspecify.annotations.Nullable;

/// What this node knows of another member's wall clock.
///
/// The *offset* is this node's monotonic time minus the member's wall time, so a jump of this node's wall clock takes
/// effect at once. A heartbeat bounds the offset from both sides, as in NTP. It was sent before it arrived, and after
/// the heartbeat that it echoes. A late heartbeat only has wider bounds, and so never looks like a wrong clock.
///
/// Heartbeats of earlier releases have no echo. For them, [ClockOffsetWindow] estimates the offset.
final class PeerClock {

    private static final long UNBOUNDED = Long.MAX_VALUE / 4;

    /// Two clocks are assumed to drift apart by at most a millisecond in this time, which is 500 parts per million.
    private static final long DRIFT_PERIOD_MILLIS = 2_000;

    /// Allows for the three times that are rounded to milliseconds.
    private static final long ROUNDING_MILLIS = 3;

    private final long windowMillis;
    private @Nullable ClockOffsetWindow window;
    private long offsetMin = -UNBOUNDED;
    private long offsetMax = UNBOUNDED;
    private long lastDriftPeriod;

    PeerClock(long windowMillis) {
        this.windowMillis = windowMillis;
    }

    /// Prepares for a new process, which may run on another machine. The bounds stay until a sample contradicts them.
    void onNewProcess() {
        if (window != null) {
            window.clear();
        }
    }

    void addSampleOfEarlierRelease(long peerWallMillis, Now now) {
        if (window == null) {
            window = new ClockOffsetWindow(windowMillis);
        }
        window.addSample(peerWallMillis, now);
    }

    /// Adds a heartbeat, which must be the newest of its process.
    ///
    /// @param echo the heartbeat's extension if it echoes this process, and otherwise null
    /// @return how much longer the heartbeat took than the fastest one
    long addSample(long peerWallMillis, @Nullable HeartbeatExtension echo, Now now) {
        window = null;
        long nowMillis = ClockOffsetWindow.monotonicMillis(now.nanos());
        long sampleMax = nowMillis - peerWallMillis;
        long sampleMin = echo == null ? -UNBOUNDED : earliestSendMillis(echo) - peerWallMillis;
        if (sampleMin > sampleMax) {
            // This node's monotonic clock stood still, as in a suspended machine.
            sampleMin = -UNBOUNDED;
        }
        long driftPeriod = Math.floorDiv(nowMillis, DRIFT_PERIOD_MILLIS);
        long driftMillis = Math.abs(driftPeriod - lastDriftPeriod);
        lastDriftPeriod = driftPeriod;
        offsetMin = Math.max(offsetMin - driftMillis, sampleMin);
        offsetMax = Math.min(offsetMax + driftMillis, sampleMax);
        if (offsetMin > offsetMax) {
            // The member's clock was set.
            offsetMin = sampleMin;
            offsetMax = sampleMax;
        }
        return sampleMax - offsetMax;
    }

    private static long earliestSendMillis(HeartbeatExtension echo) {
        long heldMillis = echo.heldMillis() - echo.heldMillis() / DRIFT_PERIOD_MILLIS;
        return ClockOffsetWindow.monotonicMillis(echo.echoedNanos()) + heldMillis - ROUNDING_MILLIS;
    }

    boolean hasEverSampled() {
        return window != null || offsetMax != UNBOUNDED;
    }

    /// Returns whether the samples are good enough to call this node's clock wrong.
    boolean isKnown(boolean isMemberHeard, Now now) {
        return window == null ? isMemberHeard && hasEverSampled() : window.isKnown(now);
    }

    /// Returns how far this node's clock is ahead at most. Requires a sample.
    long leadMillisMax(Now now) {
        return window == null ? TimeOfDay.baseMillis(now) + offsetMax : window.lastLeadMillis(now);
    }

    /// Returns the possible lead of this node's clock that is closest to 0. Requires a sample.
    long provenLeadMillis(Now now) {
        return window == null
                ? Math.clamp(0, TimeOfDay.baseMillis(now) + offsetMin, leadMillisMax(now))
                : window.lastLeadMillis(now);
    }
}
