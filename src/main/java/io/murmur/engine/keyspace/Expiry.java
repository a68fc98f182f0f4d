package io.murmur.engine.keyspace;

import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The four ways to specify an expiry time. They are options of `SET` and `GETEX`, and also correspond to `EXPIRE`
/// and its three variants.
public enum Expiry {
    /// Seconds from now.
    EX(1_000, true),
    /// Milliseconds from now.
    PX(1, true),
    /// Seconds since 1970.
    EXAT(1_000, false),
    /// Milliseconds since 1970.
    PXAT(1, false);

    /// The latest expiry time that Redis accepts for a field.
    private static final long FIELD_MILLIS_MAX = (1L << 46) - 1;

    private final long unitMillis;
    private final boolean isFromNow;

    Expiry(long unitMillis, boolean isFromNow) {
        this.unitMillis = unitMillis;
        this.isFromNow = isFromNow;
    }

    public long unitMillis() {
        return unitMillis;
    }

    public boolean isFromNow() {
        return isFromNow;
    }

    /// Returns the option in argument `index`, or null if the argument is not an expiry option.
    public static @Nullable Expiry parseOption(Request request, int index) {
        for (Expiry option : values()) {
            if (request.is(index, option.name())) {
                return option;
            }
        }
        return null;
    }

    /// Converts the number in argument `index` to an expiry time in wall-clock milliseconds. The result may be in
    /// the past.
    public long parseTime(Invocation call, int index) {
        long number = call.request().number(index);
        // A duration of 0 must have passed at once, also while another node's clock is ahead.
        long nowMillis = !isFromNow ? 0 : call.workspace().wallMillis();
        long baseMillis = isFromNow && number > 0 ? call.workspace().relativeBaseMillis() : nowMillis;
        // Reject a number for which the multiplication or the addition would overflow.
        if (number > Long.MAX_VALUE / unitMillis
                || number < Long.MIN_VALUE / unitMillis
                || number * unitMillis > Long.MAX_VALUE - baseMillis) {
            throw invalidTimeError(call);
        }
        // The largest number is reserved for keys that do not expire.
        return Math.min(baseMillis + number * unitMillis, Item.NEVER - 1);
    }

    /// Parses an expiry time like [#parseTime], for a command that writes a value. The number must be positive.
    public long parseValueExpiry(Invocation call, int index) {
        if (call.request().number(index) <= 0) {
            throw invalidTimeError(call);
        }
        return parseTime(call, index);
    }

    /// Parses an expiry time like [#parseTime], for a hash field. The number must not be negative.
    public long parseFieldExpiry(Invocation call, int index) {
        if (call.request().number(index) < 0) {
            throw new CommandError("invalid expire time, must be >= 0");
        }
        long expiresAt = parseTime(call, index);
        if (expiresAt > FIELD_MILLIS_MAX) {
            throw invalidTimeError(call);
        }
        return expiresAt;
    }

    private static CommandError invalidTimeError(Invocation call) {
        String command = call.request().text(0).toLowerCase(Locale.ROOT);
        return new CommandError("invalid expire time in '" + command + "' command");
    }
}
