package io.murmur.pubsub;

import io.murmur.machine.Value;
import io.murmur.resp.Reply;

/// What a client can subscribe to.
public record Topic(Kind kind, Value name) {

    /// Each kind has names of its own.
    public enum Kind {
        CHANNEL(""),
        PATTERN("p"),
        SHARD_CHANNEL("s");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        /// The form of `message`, `subscribe` or `unsubscribe` for this kind.
        public Reply word(String plain) {
            return Reply.bulk(prefix + plain);
        }
    }

    /// Estimated memory of a subscription without its name.
    private static final int WEIGHT = 250;

    /// A channel. The caller must not change `name` afterwards.
    public static Topic channel(byte[] name, boolean isSharded) {
        return new Topic(isSharded ? Kind.SHARD_CHANNEL : Kind.CHANNEL, Value.ofOwned(name));
    }

    long weight() {
        return WEIGHT + (long) name.length();
    }
}
