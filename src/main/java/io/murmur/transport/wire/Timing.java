package io.murmur.transport.wire;

import io.murmur.machine.Invariant;
import io.murmur.machine.Outputs;

/// The timing that travels with a message: the sender's part of the latency breakdown, and the time until the
/// request's deadline. All values are durations, so clocks need not agree.
///
/// A reply reports how long its request was queued and processed. The requester attributes the rest of the round trip
/// to the network and its own queues.
///
/// @param queueMicros how long the message, or the request that it replies to, waited at the sender in queues and for
///     the disk
/// @param serviceMicros how long the sender processed it
/// @param remainingMillis how much longer the sender waits for a reply; [#UNLIMITED] if there is no deadline
public record Timing(int queueMicros, int serviceMicros, int remainingMillis) {

    /// The remaining time of a reply, or of a message without a deadline.
    public static final int UNLIMITED = Outputs.NO_DEADLINE;

    /// The timing of a message without times and without a deadline.
    public static final Timing NONE = new Timing(0, 0, UNLIMITED);

    private static final int NANOS_PER_MICRO = 1_000;
    private static final int NANOS_PER_MILLI = 1_000_000;

    public Timing {
        Invariant.check(queueMicros >= 0 && serviceMicros >= 0, "durations are not negative");
        Invariant.check(remainingMillis >= UNLIMITED, "a remaining time is a duration or unlimited");
    }

    /// Returns the timing of a reply. The durations are clamped to the range from 0 to about 35 minutes.
    public static Timing ofReply(long queueNanos, long serviceNanos) {
        return new Timing(toClampedMicros(queueNanos), toClampedMicros(serviceNanos), UNLIMITED);
    }

    /// Returns the timing of a request.
    ///
    /// @param remainingNanos the time until the requester's deadline; a negative value counts as 0
    public static Timing ofRequest(long queueNanos, long serviceNanos, long remainingNanos) {
        int remainingMillis = Math.clamp(remainingNanos / NANOS_PER_MILLI, 0, Integer.MAX_VALUE);
        return new Timing(toClampedMicros(queueNanos), toClampedMicros(serviceNanos), remainingMillis);
    }

    /// Returns the timing of a message that is useless after `timeoutMillis`, which may be [#UNLIMITED].
    public static Timing withTimeout(int timeoutMillis) {
        return timeoutMillis == UNLIMITED ? NONE : new Timing(0, 0, timeoutMillis);
    }

    /// Returns whether the message has a deadline.
    public boolean hasDeadline() {
        return remainingMillis != UNLIMITED;
    }

    private static int toClampedMicros(long nanos) {
        return Math.clamp(nanos / NANOS_PER_MICRO, 0, Integer.MAX_VALUE);
    }
}
