package io.murmur.encoding.rdb;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;

/// One key with its value, in the form in which backups, exports and imports transfer it.
///
/// @param key the database and the name
/// @param expiresAt the expiry time in wall-clock milliseconds, or [#NEVER]
/// @param payload the value in the format of `DUMP`
/// @param siblings the other values of a leaderless string that was written concurrently, as plain bytes
public record DumpedKey(Key key, long expiresAt, Value payload, List<Value> siblings) {

    /// The expiry time of a key that does not expire.
    public static final long NEVER = Long.MAX_VALUE;

    /// The size up to which a leaderless collection is copied in one piece. Two merged objects can reach it.
    public static final int COPIED_ELEMENTS_MAX = 20_000;

    public DumpedKey {
        siblings = List.copyOf(siblings);
    }

    public DumpedKey(Key key, long expiresAt, Value payload) {
        this(key, expiresAt, payload, List.of());
    }
}
