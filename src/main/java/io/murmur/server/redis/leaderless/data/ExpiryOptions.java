package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ClusterView;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Parses the expiry options of Redis (`EX`, `PX`, `EXAT` and `PXAT`) for leaderless keys, and provides the current
/// time.
///
/// @param cluster provides the current time, corrected by the clocks of the other nodes
public record ExpiryOptions(ClusterView cluster) {

    private static final long MILLIS_PER_SECOND = 1_000;

    /// The options that set an expiry time.
    enum Unit {
        /// Seconds from now.
        EX(MILLIS_PER_SECOND, true),
        /// Milliseconds from now.
        PX(1, true),
        /// Seconds since 1970.
        EXAT(MILLIS_PER_SECOND, false),
        /// Milliseconds since 1970.
        PXAT(1, false);

        private final long millisPerUnit;
        private final boolean isRelative;

        Unit(long millisPerUnit, boolean isRelative) {
            this.millisPerUnit = millisPerUnit;
            this.isRelative = isRelative;
        }
    }

    /// Returns the option at argument `index`, or null if that argument is not an expiry option.
    static @Nullable Unit unitAt(Request request, int index) {
        for (Unit unit : Unit.values()) {
            if (request.is(index, unit.name())) {
                return unit;
            }
        }
        return null;
    }

    /// Returns the time that decides whether a value has expired, in milliseconds since 1970.
    public long now() {
        return cluster.wallMillis();
    }

    /// Returns the time to which a relative expiry is added, in milliseconds since 1970. It can be later than [#now]
    /// if the clocks of the nodes disagree.
    public long relativeBaseMillis() {
        return cluster.latestMillis();
    }

    /// Returns the milliseconds until `expiry`, as `PTTL` reports them, or 0 if that time has passed.
    long millisUntil(long expiry) {
        return Math.max(0, expiry - relativeBaseMillis());
    }

    /// Returns whether an expiry time is in the past.
    ///
    /// @param unit the option with which the client specified the time
    boolean isPast(long expiry, Unit unit) {
        return expiry <= (unit.isRelative ? relativeBaseMillis() : now());
    }

    /// Parses the expiry time at argument `index`, and returns it in milliseconds since 1970. The result may be in
    /// the past, or even negative.
    ///
    /// @throws CommandError if the argument is not a number or is out of range
    long parse(Request request, int index, Unit unit) {
        long number = request.number(index);
        long baseMillis = unit.isRelative ? relativeBaseMillis() : 0;
        // Rejects values for which the sum below would overflow.
        if (number > (Long.MAX_VALUE - baseMillis) / unit.millisPerUnit
                || number < Long.MIN_VALUE / unit.millisPerUnit) {
            throw invalidExpiryError(request);
        }
        // The largest number is reserved for keys that do not expire.
        return Math.min(baseMillis + number * unit.millisPerUnit, Lifetime.ENDLESS - 1);
    }

    /// Parses the expiry time of a write such as `SET`, and returns it in milliseconds since 1970. As in Redis, the
    /// argument must be positive.
    long parseForWrite(Request request, int index, Unit unit) {
        if (request.number(index) <= 0) {
            throw invalidExpiryError(request);
        }
        // The result must not be mistaken for PLAIN, which means "no expiry".
        return Math.max(Lifetime.PLAIN + 1, parse(request, index, unit));
    }

    private static CommandError invalidExpiryError(Request request) {
        return new CommandError("invalid expire time in '" + request.text(0).toLowerCase(Locale.ROOT) + "' command");
    }
}
