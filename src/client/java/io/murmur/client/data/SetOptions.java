package io.murmur.client.data;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The condition and the lifetime of a write, such as `SetOptions.NONE.nx().expireAfter(lease)`. Each method returns
/// a new object. The server refuses a second condition or lifetime of another kind.
public final class SetOptions {
    /// No condition and no lifetime. The write removes the key's expiry time.
    public static final SetOptions NONE = new SetOptions(List.of());

    private final List<Object> words;

    private SetOptions(List<Object> words) {
        this.words = words;
    }

    /// Writes only if the key does not exist.
    public SetOptions nx() {
        return new SetOptions(Options.with(words, "NX"));
    }

    /// Writes only if the key exists.
    public SetOptions xx() {
        return new SetOptions(Options.with(words, "XX"));
    }

    /// Makes the key expire after the given time (`PX`).
    public SetOptions expireAfter(Duration timeToLive) {
        return new SetOptions(Options.with(words, "PX", timeToLive.toMillis()));
    }

    /// Makes the key expire at the given time (`PXAT`).
    public SetOptions expireAt(Instant time) {
        return new SetOptions(Options.with(words, "PXAT", time.toEpochMilli()));
    }

    /// Keeps the key's expiry time.
    public SetOptions keepTtl() {
        return new SetOptions(Options.with(words, "KEEPTTL"));
    }

    /// Returns the words that are added to the command.
    public List<Object> words() {
        return words;
    }
}
