package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import org.jspecify.annotations.Nullable;

/// Decides whether messages get through between this node and one member, in both directions.
///
/// Silence counts only while this node *watches* the member, which means that it sends it a heartbeat in each interval
/// and expects one back. A silent member is suspected after half of its timeout ([Silence]), and unreachable after all
/// of it. If the member still replies to other nodes, and no request depends on the link, the timeout doubles.
final class Reachability {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final double TIMEOUTS_UNTIL_SUSPECTED = 0.5;
    private static final int TIMEOUTS_IF_REFUTED = 2;

    /// How long a request counts as outstanding. A blocked command, such as `BLPOP`, is resent within this time.
    private static final long TRAFFIC_MILLIS = 8_000;

    private final DetectorContext context;
    private final Silence silence;
    private boolean isWatched;
    private long roundTripNanos;
    private long lastMessageNanos;
    private boolean hasMessageSinceWatchBegan;
    private long trafficUntilNanos;
    private long refutedUntilNanos;
    /// The time of the last heartbeat, or the start of the watch if that is later.
    private long heartbeatAwaitedNanos;
    /// Whether the next heartbeat ends an interval that says something about the link.
    private boolean isTimingInterval;
    /// Stays true until a message arrives, even if the timeout grows.
    private boolean hasTimedOut;
    /// Whether the member's known process seems to have ended since its last heartbeat.
    private boolean hasEnded;
    /// Whether the member's last heartbeat said that it receives this process's heartbeats.
    private boolean hearsUs;
    /// Whether the member has said so recently enough; see [#update].
    private boolean hasHeardUsLately;
    private long heardUsAtNanos;

    Reachability(DetectorContext context, Now now) {
        this.context = context;
        this.silence = new Silence(context);
        this.lastMessageNanos = now.nanos();
        this.trafficUntilNanos = now.nanos();
        this.refutedUntilNanos = now.nanos();
        this.heartbeatAwaitedNanos = now.nanos();
        silence.restartAt(now.nanos());
    }

    boolean isWatched() {
        return isWatched;
    }

    void beginWatch(Now now) {
        isWatched = true;
        hasMessageSinceWatchBegan = false;
        isTimingInterval = false;
        heardUsAtNanos = now.nanos();
        if (context.safeguards().has(Safeguard.SILENCE_NEEDS_PROBES)) {
            heartbeatAwaitedNanos = now.nanos() + roundTripNanos;
            silence.restartAt(heartbeatAwaitedNanos);
        }
    }

    void endWatch() {
        Invariant.check(isReachable(), "an unreachable member stays watched");
        isWatched = false;
    }

    void setRoundTrip(long nanos) {
        roundTripNanos = nanos;
    }

    void onTrafficSent(Now now) {
        trafficUntilNanos = now.nanosAfterMillis(TRAFFIC_MILLIS);
    }

    boolean hasTraffic(Now now) {
        return !now.hasReached(trafficUntilNanos);
    }

    void onNewProcess() {
        hasHeardUsLately = false;
        isTimingInterval = false;
        silence.forgetIntervals();
    }

    /// Records the newest heartbeat.
    ///
    /// @param confirms whether it says that the member receives this process's heartbeats
    void onHeartbeat(boolean confirms, Now now) {
        if (isWatched && isTimingInterval) {
            silence.addInterval(now.nanos() - heartbeatAwaitedNanos);
        }
        isTimingInterval = confirms;
        heartbeatAwaitedNanos = now.nanos();
        hasEnded = false;
        hearsUs = confirms;
        if (confirms) {
            hasHeardUsLately = true;
            heardUsAtNanos = now.nanos();
        }
        onMessage(now);
    }

    void onMessage(Now now) {
        lastMessageNanos = now.nanos();
        hasMessageSinceWatchBegan = true;
        silence.restartAt(now.nanos());
        hasTimedOut = false;
        if (isReachable()) {
            refutedUntilNanos = now.nanos();
        }
    }

    /// Records that the process seems to have ended. Its last frames may still arrive, so only a heartbeat proves
    /// that it is alive.
    void onProcessEnded() {
        hasEnded = true;
    }

    /// Records that another node has just had a heartbeat from the member.
    void onRefuted(Now now) {
        refutedUntilNanos =
                now.nanosAfterMillis(TIMEOUTS_IF_REFUTED * context.limits().unreachableMillis());
    }

    /// Discounts a pause of this process, during which the member only seemed to be silent.
    void discountPause(long pauseNanos) {
        silence.discount(pauseNanos);
        heardUsAtNanos += pauseNanos;
        isTimingInterval = false;
    }

    /// Applies the time that has passed. A report that the member misses this node's heartbeats is believed only after
    /// a while. After a pause of this process, the next heartbeat corrects it within a round trip.
    void update(Now now) {
        if (isWatched) {
            hasTimedOut |= silence.exceeds(isRefuted(now) && !hasTraffic(now) ? TIMEOUTS_IF_REFUTED : 1, now);
            MembershipLimits limits = context.limits();
            long extraMillis =
                    Math.min(context.health().delayMillis(now), limits.timeoutMillisMax() - limits.unreachableMillis());
            long doubtNanos = (limits.doubtMillis() + extraMillis) * NANOS_PER_MILLI + roundTripNanos;
            hasHeardUsLately &= hearsUs || now.nanos() - heardUsAtNanos <= doubtNanos;
        }
    }

    boolean isReachable() {
        return !hasEnded && !hasTimedOut && hasHeardUsLately;
    }

    /// Returns whether the member is reachable, but may soon stop being so.
    boolean isInDoubt(Now now) {
        return isReachable() && (!hearsUs || isSuspected(now));
    }

    /// Returns whether the member's messages arrive. A refutation does not delay this result, because the member may
    /// have requests that depend on it.
    boolean isHeard(Now now) {
        return !hasEnded && !hasTimedOut && !(isWatched && silence.exceeds(1, now));
    }

    /// Returns whether a silence has lasted for the shortest timeout, and began while the member was not watched.
    /// The timeout itself judges any other silence.
    boolean isSilent(Now now) {
        return !(isWatched && hasMessageSinceWatchBegan)
                && now.nanos() - lastMessageNanos > context.limits().unreachableMillis() * NANOS_PER_MILLI;
    }

    /// Returns whether the known process must be assumed to run. Only heartbeats count. Other frames are recorded
    /// without a boot number, so those of a restarted process would make its predecessor seem alive forever.
    boolean isProcessAlive(Now now) {
        return !hasEnded
                && ((!isWatched && context.safeguards().has(Safeguard.SILENCE_NEEDS_PROBES))
                        || now.nanos() - heartbeatAwaitedNanos
                                <= context.limits().unreachableMillis() * NANOS_PER_MILLI);
    }

    /// Returns this node's suspicion of the member, or null if it has none.
    ///
    /// @param wasReachable whether the member's process has ever been reachable. If not, it may just be starting
    @Nullable
    Suspicion suspicion(NodeId member, boolean wasReachable, Now now) {
        boolean hasFailed = hasEnded || hasTimedOut || (wasReachable && !hasHeardUsLately);
        return hasFailed || (isReachable() && isSuspected(now))
                ? new Suspicion(member, hasEnded ? Suspicion.PHI_MAX : silence.phi(now), hasFailed, isRefuted(now))
                : null;
    }

    private boolean isSuspected(Now now) {
        return isWatched && silence.exceeds(TIMEOUTS_UNTIL_SUSPECTED, now);
    }

    private boolean isRefuted(Now now) {
        return !now.hasReached(refutedUntilNanos);
    }
}
