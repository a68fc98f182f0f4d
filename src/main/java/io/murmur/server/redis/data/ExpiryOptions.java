package io.murmur.server.redis.data;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ClusterView;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Parses expiry times in the notation of Redis.
///
/// @param cluster tells the time, corrected by the clocks of the other nodes
public record ExpiryOptions(ClusterView cluster) {

    private static final long MILLIS_PER_SECOND = 1_000;

    /// The options that set an expiry.
    enum Unit {
        /// Seconds from now.
        EX(MILLIS_PER_SECOND, true),
        /// Milliseconds from now.
        PX(1, true),
        /// Seconds since 1970.
        EXAT(MILLIS_PER_SECOND, false),
        /// Milliseconds since 1970.
        PXAT(1, false);

        private final long millis;
        private final boolean isFromNow;

        Unit(long millis, boolean isFromNow) {
            this.millis = millis;
            this.isFromNow = isFromNow;
        }
    }

    /// The option at `index`, or null if it is none of these.
    static @Nullable Unit unitAt(Request request, int index) {
        for (Unit unit : Unit.values()) {
            if (request.is(index, unit.name())) {
                return unit;
            }
        }
        return null;
    }

    /// The time that decides whether a value has expired, in wall milliseconds.
    public long now() {
        return cluster.wallMillis();
    }

    /// The time to which a relative expiry is added, in wall milliseconds.
    public long countedFrom() {
        return cluster.latestMillis();
    }

    /// Time until `end` in milliseconds, as `TTL` shows it; 0 if it is past.
    long millisUntil(long end) {
        return Math.max(0, end - countedFrom());
    }

    /// Whether an expiry given in `unit` is in the past.
    boolean isPast(long end, Unit unit) {
        return end <= (unit.isFromNow ? countedFrom() : now());
    }

    /// Parses an expiry. The result is in wall milliseconds, and may be in the past or negative.
    ///
    /// @throws MalformedBytes when it is not a number, or out of range
    long at(Request request, int index, Unit unit) {
        long number = request.number(index);
        long from = unit.isFromNow ? countedFrom() : 0;
        if (number > (Long.MAX_VALUE - 1 - from) / unit.millis || number < -(Long.MAX_VALUE / unit.millis)) {
            throw invalid(request);
        }
        return from + number * unit.millis;
    }

    /// Parses the expiry of a write. It must be in the future, as in Redis.
    long ofWrite(Request request, int index, Unit unit) {
        if (request.number(index) <= 0) {
            throw invalid(request);
        }
        return Math.max(Lifetime.PLAIN + 1, at(request, index, unit));
    }

    private static MalformedBytes invalid(Request request) {
        return new MalformedBytes("invalid expire time in '" + request.text(0).toLowerCase(Locale.ROOT) + "' command");
    }
}
