package io.murmur.engine.keyspace;

import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The four ways to say when a key expires, as options of `SET` and `GETEX` and as the commands `EXPIRE` and its like.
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

    private final long millis;
    private final boolean isFromNow;

    Expiry(long millis, boolean isFromNow) {
        this.millis = millis;
        this.isFromNow = isFromNow;
    }

    public boolean isFromNow() {
        return isFromNow;
    }

    /// The option at argument `index`; null if it is none of these.
    public static @Nullable Expiry optionAt(Request request, int index) {
        for (Expiry option : values()) {
            if (request.is(index, option.name())) {
                return option;
            }
        }
        return null;
    }

    /// The end in wall milliseconds, from the number at argument `index`. It may be past.
    public long endAt(Invocation call, int index) {
        long number = call.request().number(index);
        long from = isFromNow ? call.keys().wallMillis() : 0;
        if (number > Long.MAX_VALUE / millis
                || number < Long.MIN_VALUE / millis
                || number * millis > Long.MAX_VALUE - from) {
            throw invalid(call);
        }
        // The greatest number means that a key does not expire.
        return Math.min(from + number * millis, Item.NEVER - 1);
    }

    /// The same for a command that writes a value: a number that is not positive is an error.
    public long endOfValueAt(Invocation call, int index) {
        if (call.request().number(index) <= 0) {
            throw invalid(call);
        }
        return endAt(call, index);
    }

    /// The same for a field of a hash: a negative number is an error.
    public long endOfFieldAt(Invocation call, int index) {
        if (call.request().number(index) < 0) {
            throw new CommandError("invalid expire time, must be >= 0");
        }
        long end = endAt(call, index);
        if (end > FIELD_MILLIS_MAX) {
            throw invalid(call);
        }
        return end;
    }

    private static CommandError invalid(Invocation call) {
        String command = call.request().text(0).toLowerCase(Locale.ROOT);
        return new CommandError("invalid expire time in '" + command + "' command");
    }
}
