package io.murmur.encoding.rdb;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;

/// One key as a backup, an export or an import moves it.
///
/// @param key its database and name
/// @param expiresAt wall milliseconds, or [#NEVER]
/// @param payload its value, as `DUMP` returns it
/// @param siblings the other values of a leaderless string that was written concurrently, as plain bytes
public record DumpedKey(Key key, long expiresAt, Value payload, List<Value> siblings) {

    /// The expiry time of a key that has none.
    public static final long NEVER = Long.MAX_VALUE;

    public DumpedKey {
        siblings = List.copyOf(siblings);
    }

    public DumpedKey(Key key, long expiresAt, Value payload) {
        this(key, expiresAt, payload, List.of());
    }
}
