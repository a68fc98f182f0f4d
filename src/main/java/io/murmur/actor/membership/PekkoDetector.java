package io.murmur.actor.membership;

import io.murmur.cluster.membership.AccrualDetector;
import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.membership.MembershipLimits;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import scala.concurrent.duration.FiniteDuration;

/// Pekko's phi accrual failure detector, on a clock that only its caller advances. Not thread-safe.
///
/// Pekko does not learn an interval that has exceeded its timeout, so it would repeat a false alarm for ever. It
/// therefore gets the longest timeout as its acceptable pause, and [#phi] adds the difference to each silence.
public final class PekkoDetector implements AccrualDetector {

    /// The standard deviation with which [#deviationsAtThreshold] measures. It sets the precision.
    private static final long UNIT_MILLIS = 100;

    private static final class ManualClock extends FailureDetector.Clock {
        private long millis;

        @Override
        public Long apply() {
            return millis;
        }
    }

    private final ManualClock clock = new ManualClock();
    private final PhiAccrualFailureDetector detector;
    private final long intervalMillisMax;
    private final long addedMillis;
    private long lastHeartbeatMillis;

    /// @param intervalMillisMax the longest interval that is learned. A longer one is an outage
    private PekkoDetector(
            DetectorSettings settings,
            long intervalMillis,
            long deviationMillis,
            long pauseMillis,
            long intervalMillisMax) {
        this.intervalMillisMax = intervalMillisMax;
        this.addedMillis = intervalMillisMax - pauseMillis;
        detector = new PhiAccrualFailureDetector(
                settings.threshold(),
                settings.samples(),
                duration(deviationMillis),
                duration(intervalMillisMax),
                duration(intervalMillis),
                clock);
        detector.heartbeat();
    }

    /// Returns a source of detectors that reach their threshold after [MembershipLimits#unreachableMillis] on a steady
    /// link. Pekko's detector does so after `interval + acceptable pause + deviations * standard deviation`, so the
    /// acceptable pause follows from the other settings.
    public static Supplier<AccrualDetector> factory(MembershipLimits limits) {
        DetectorSettings settings = limits.detector();
        double deviations = deviationsAtThreshold(settings);
        long marginMillis = limits.unreachableMillis() - limits.heartbeatMillis();
        // Pekko begins with a deviation of a quarter of the interval.
        long steadyMillis = Math.max(settings.deviationMillisMin(), limits.heartbeatMillis() / 4);
        long deviationMillis = Math.clamp((long) (marginMillis / deviations), 1, steadyMillis);
        long pauseMillis = Math.max(0, (long) (marginMillis - deviations * deviationMillis));
        return () -> new PekkoDetector(
                settings, limits.heartbeatMillis(), deviationMillis, pauseMillis, limits.timeoutMillisMax());
    }

    /// Returns by how many standard deviations a heartbeat is late when phi reaches the threshold.
    private static double deviationsAtThreshold(DetectorSettings settings) {
        PekkoDetector unit = new PekkoDetector(settings, UNIT_MILLIS, UNIT_MILLIS, 0, 0);
        long lateMillis = 1;
        while (unit.phi(UNIT_MILLIS + lateMillis) < settings.threshold()) {
            lateMillis++;
        }
        return (double) lateMillis / UNIT_MILLIS;
    }

    private static FiniteDuration duration(long millis) {
        return new FiniteDuration(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void addInterval(long millis) {
        if (millis <= intervalMillisMax) {
            lastHeartbeatMillis += millis;
            clock.millis = lastHeartbeatMillis;
            detector.heartbeat();
        }
    }

    @Override
    public double phi(long silentMillis) {
        clock.millis = lastHeartbeatMillis + silentMillis + addedMillis;
        return detector.phi();
    }
}
