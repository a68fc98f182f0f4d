package io.murmur.server.redis.leaderless.data;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ClusterView;
import java.util.Locale;

/// Parses the expiry options of Redis (`EX`, `PX`, `EXAT` and `PXAT`) for leaderless keys, and provides the current
/// time.
///
/// @param cluster provides the current time, corrected by the clocks of the other nodes
public record ExpiryOptions(ClusterView cluster) {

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
    boolean isPast(long expiry, Expiry unit) {
        return expiry <= (unit.isFromNow() ? relativeBaseMillis() : now());
    }

    /// Parses the expiry time at argument `index`, and returns it in milliseconds since 1970. The result may be in
    /// the past, or even negative.
    ///
    /// @throws CommandError if the argument is not a number or is out of range
    long parse(Request request, int index, Expiry unit) {
        long number = request.number(index);
        long baseMillis = unit.isFromNow() ? relativeBaseMillis() : 0;
        // Rejects values for which the sum below would overflow.
        if (number > (Long.MAX_VALUE - baseMillis) / unit.unitMillis() || number < Long.MIN_VALUE / unit.unitMillis()) {
            throw invalidExpiryError(request);
        }
        // The largest number is reserved for keys that do not expire.
        return Math.min(baseMillis + number * unit.unitMillis(), Lifetime.ENDLESS - 1);
    }

    /// Parses the expiry time of a write such as `SET`, and returns it in milliseconds since 1970. As in Redis, the
    /// argument must be positive.
    long parseForWrite(Request request, int index, Expiry unit) {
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
