package io.murmur.watch;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns if the time of the whole cluster is or was wrong. Comparing the clocks of the nodes cannot detect this.
/// There are two symptoms: the time jumps, or stored writes have timestamps in the future.
///
/// Only one thread may call [#check]. The other methods may be called from any thread.
public final class ClockWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

    /// The smallest difference that is reported. Smaller differences are NTP corrections or lie within the clock
    /// guard.
    private static final long REPORTED_MILLIS_MIN = 10_000;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double MILLIS_PER_SECOND = 1_000;

    private boolean hasChecked;
    private long offsetMillis;
    private final AtomicLong jumpedMillis = new AtomicLong();
    private volatile long aheadMillis;

    /// Checks for both symptoms. Should be called about once a second.
    ///
    /// @param nanos the monotonic time
    /// @param wallMillis the cluster's time, on which most clocks agree
    /// @param writtenMillis the latest timestamp of a write on this node
    public void check(long nanos, long wallMillis, long writtenMillis) {
        // The offset between wall time and monotonic time is constant unless the wall time jumps.
        long newOffsetMillis = wallMillis - nanos / NANOS_PER_MILLI;
        long jumpMillis = hasChecked ? newOffsetMillis - offsetMillis : 0;
        hasChecked = true;
        offsetMillis = newOffsetMillis;
        if (Math.abs(jumpMillis) >= REPORTED_MILLIS_MIN) {
            jumpedMillis.addAndGet(jumpMillis);
            LOG.warn(
                    "The time of the cluster has jumped {} by {}. Key expiry depends on this time, so check the"
                            + " clocks of all nodes",
                    jumpMillis > 0 ? "ahead" : "back",
                    formatDuration(Math.abs(jumpMillis)));
        }
        long leadMillis = writtenMillis - wallMillis;
        boolean wasAhead = aheadMillis > 0;
        // Hysteresis: the lead is first reported at the threshold, and then until it has fallen to 0.
        aheadMillis = leadMillis >= (wasAhead ? 0 : REPORTED_MILLIS_MIN) ? leadMillis : 0;
        if (aheadMillis > 0 && !wasAhead) {
            LOG.warn(
                    "This node holds writes from {} in the future: the clocks were ahead, or are behind now. Keys whose"
                            + " expiry was set at that time live longer by the same amount",
                    formatDuration(leadMillis));
        }
    }

    private static String formatDuration(long millis) {
        Duration duration = Duration.ofMillis(millis);
        return duration.toHours() + " h " + duration.toMinutesPart() + " min " + duration.toSecondsPart() + " s";
    }

    /// Returns how far the newest write lies in the future. Returns 0 if it is not in the future, or only slightly.
    public double writtenAheadSeconds() {
        return aheadMillis / MILLIS_PER_SECOND;
    }

    /// Returns the sum of the jumps of the cluster's time since this process started. Backward jumps count as
    /// negative.
    public double jumpedSeconds() {
        return jumpedMillis.get() / MILLIS_PER_SECOND;
    }
}
