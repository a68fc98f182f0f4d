package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.machine.Now;
import org.jspecify.annotations.Nullable;

/// Times and rates the silence of one watched member.
///
/// The timeout is the silence at which phi reaches its threshold, plus this node's own delay ([LocalHealth]). It lies
/// between [MembershipLimits#unreachableMillis] and [MembershipLimits#timeoutMillisMax].
final class Silence {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final DetectorContext context;
    /// Created at its first use, because most members of a large cluster are never watched for long.
    private @Nullable AccrualDetector detector;
    private long sinceNanos;

    Silence(DetectorContext context) {
        this.context = context;
    }

    void restartAt(long nanos) {
        sinceNanos = nanos;
    }

    void discount(long nanos) {
        sinceNanos += nanos;
    }

    /// Forgets the intervals of a process that has ended.
    void forgetIntervals() {
        detector = null;
    }

    /// Learns the time between two regular heartbeats. Extra heartbeats must not make the link seem irregular.
    void addInterval(long nanos) {
        detector()
                .addInterval(Math.max(nanos / NANOS_PER_MILLI, context.limits().heartbeatMillis()));
    }

    /// Returns whether the silence is longer than a multiple of the timeout.
    boolean exceeds(double timeouts, Now now) {
        MembershipLimits limits = context.limits();
        long scaledMillis = (long) (ratedMillis(now) / timeouts);
        return now.nanos() - sinceNanos > limits.timeoutMillisMax() * NANOS_PER_MILLI
                || (scaledMillis > limits.unreachableMillis()
                        && detector().phi(scaledMillis) >= limits.detector().threshold());
    }

    int phi(Now now) {
        return (int) Math.min(Suspicion.PHI_MAX, detector().phi(Math.max(0, ratedMillis(now))));
    }

    private long ratedMillis(Now now) {
        return Math.ceilDiv(now.nanos() - sinceNanos, NANOS_PER_MILLI)
                - context.health().delayMillis(now);
    }

    private AccrualDetector detector() {
        if (detector == null) {
            detector = context.detectors().get();
        }
        return detector;
    }
}
