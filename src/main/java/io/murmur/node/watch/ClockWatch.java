package io.murmur.node.watch;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns when the time of the whole cluster is or was wrong, which comparing the nodes' clocks cannot show. There are
/// two signs: the time jumps, or stored writes lie in the future. One thread calls [#look], any thread the queries.
public final class ClockWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

    /// Smaller differences are corrections of NTP, or lie within the clock guard.
    private static final long NOTED_MILLIS_MIN = 10_000;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double MILLIS_PER_SECOND = 1_000;

    private boolean hasLooked;
    private long offsetMillis;
    private final AtomicLong jumpedMillis = new AtomicLong();
    private volatile long aheadMillis;

    /// Call it about once a second.
    ///
    /// @param nanos the monotonic time
    /// @param wallMillis the time of most clocks
    /// @param writtenMillis the greatest time of a write on this node
    public void look(long nanos, long wallMillis, long writtenMillis) {
        long offset = wallMillis - nanos / NANOS_PER_MILLI;
        long jump = hasLooked ? offset - offsetMillis : 0;
        hasLooked = true;
        offsetMillis = offset;
        if (Math.abs(jump) >= NOTED_MILLIS_MIN) {
            jumpedMillis.addAndGet(jump);
            LOG.warn(
                    "The time of the cluster has jumped {} by {}. Keys expire by it, so check the clocks of all nodes",
                    jump > 0 ? "ahead" : "back",
                    shown(Math.abs(jump)));
        }
        long ahead = writtenMillis - wallMillis;
        boolean wasAhead = aheadMillis > 0;
        aheadMillis = ahead >= (wasAhead ? 0 : NOTED_MILLIS_MIN) ? ahead : 0;
        if (aheadMillis > 0 && !wasAhead) {
            LOG.warn(
                    "This node holds writes from {} in the future: the clocks were ahead, or are behind now. Keys that"
                            + " got their expiry then live longer by as much",
                    shown(ahead));
        }
    }

    private static String shown(long millis) {
        Duration time = Duration.ofMillis(millis);
        return time.toHours() + " h " + time.toMinutesPart() + " min " + time.toSecondsPart() + " s";
    }

    /// How far the newest write lies in the future; 0 if it does not, or only a little.
    public double writtenAheadSeconds() {
        return aheadMillis / MILLIS_PER_SECOND;
    }

    /// The sum of the jumps of the cluster's time since this process started; those back count as negative.
    public double jumpedSeconds() {
        return jumpedMillis.get() / MILLIS_PER_SECOND;
    }
}
