package io.murmur.encoding.rdb;

import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// One key with its value, in the form in which backups, exports and imports transfer it.
///
/// @param key the database and the name
/// @param expiresAt the expiry time of the payload in wall-clock milliseconds, or [#NEVER]
/// @param payload the value in the format of `DUMP`
/// @param siblings the other values of a leaderless string that was written concurrently, as plain bytes, newest first
/// @param siblingExpiries the expiry time of each sibling
public record DumpedKey(Key key, long expiresAt, Value payload, List<Value> siblings, List<Long> siblingExpiries) {

    /// The expiry time of a key that does not expire.
    public static final long NEVER = Long.MAX_VALUE;

    /// The size up to which a leaderless collection is copied in one piece. Two merged objects can reach it.
    public static final int COPIED_ELEMENTS_MAX = 20_000;

    public DumpedKey {
        siblings = List.copyOf(siblings);
        siblingExpiries = List.copyOf(siblingExpiries);
        Invariant.check(siblings.size() == siblingExpiries.size(), "each sibling needs one expiry time");
    }

    /// Creates a key whose values expire together.
    public DumpedKey(Key key, long expiresAt, Value payload, List<Value> siblings) {
        this(key, expiresAt, payload, siblings, Collections.nCopies(siblings.size(), expiresAt));
    }

    public DumpedKey(Key key, long expiresAt, Value payload) {
        this(key, expiresAt, payload, List.of(), List.of());
    }

    /// Returns whether a sibling expires at another time than the payload.
    public boolean hasSeveralExpiries() {
        return !siblings.isEmpty() && siblingExpiries.stream().anyMatch(time -> time != expiresAt);
    }

    /// Returns the time at which the last value expires.
    public long lastExpiresAt() {
        return siblings.isEmpty() ? expiresAt : Math.max(expiresAt, Collections.max(siblingExpiries));
    }

    /// Returns the key as readers see it at a time. If the payload has expired, the newest live sibling takes its
    /// place. A key without any live value is returned unchanged.
    public DumpedKey withoutExpiredValues(long nowMillis) {
        if (!hasSeveralExpiries() || lastExpiresAt() <= nowMillis) {
            return this;
        }
        List<Integer> live = IntStream.range(0, siblings.size())
                .filter(i -> siblingExpiries.get(i) > nowMillis)
                .boxed()
                .toList();
        List<Value> values = live.stream().map(siblings::get).toList();
        List<Long> times = live.stream().map(siblingExpiries::get).toList();
        return expiresAt > nowMillis
                ? new DumpedKey(key, expiresAt, payload, values, times)
                : new DumpedKey(
                        key,
                        times.getFirst(),
                        Value.ofOwned(DumpWriter.write(new Content.Text(values.getFirst()))),
                        values.subList(1, values.size()),
                        times.subList(1, times.size()));
    }
}
