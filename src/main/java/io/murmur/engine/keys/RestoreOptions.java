package io.murmur.engine.keys;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;

/// The options of `RESTORE`: `[REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ frequency]`. The last two concern eviction,
/// and have no effect.
///
/// @param hasBothEvictionOptions whether both `IDLETIME` and `FREQ` were given, which Redis rejects
public record RestoreOptions(boolean replaces, boolean isAbsolute, boolean hasBothEvictionOptions) {
    private static final int FREQUENCY_MAX = 255;

    public static RestoreOptions parse(Request request) {
        boolean replaces = false;
        boolean isAbsolute = false;
        boolean hasIdleTime = false;
        boolean hasFrequency = false;
        for (int index = 4; index < request.size(); index++) {
            boolean hasNumber = index + 1 < request.size();
            if (request.is(index, "REPLACE")) {
                replaces = true;
            } else if (request.is(index, "ABSTTL")) {
                isAbsolute = true;
            } else if (hasNumber && request.is(index, "IDLETIME")) {
                requireInRange(Long.MAX_VALUE, request.number(++index), "Invalid IDLETIME value, must be >= 0");
                hasIdleTime = true;
            } else if (hasNumber && request.is(index, "FREQ")) {
                requireInRange(FREQUENCY_MAX, request.number(++index), "Invalid FREQ value, must be >= 0 and <= 255");
                hasFrequency = true;
            } else {
                throw Invocation.syntaxError();
            }
        }
        return new RestoreOptions(replaces, isAbsolute, hasIdleTime && hasFrequency);
    }

    /// Returns the expiry time of the key in wall-clock milliseconds, or `never` if the key does not expire.
    public long expiryOf(Request request, long nowMillis, long never) {
        long ttl = requireInRange(Long.MAX_VALUE / 2 - 1, request.number(2), "Invalid TTL value, must be >= 0");
        return ttl == 0 ? never : isAbsolute ? ttl : nowMillis + ttl;
    }

    private static long requireInRange(long max, long number, String errorMessage) {
        if (number < 0 || number > max) {
            throw new CommandError(errorMessage);
        }
        return number;
    }
}
