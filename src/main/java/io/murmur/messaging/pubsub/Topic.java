package io.murmur.messaging.pubsub;

import io.murmur.machine.Value;
import io.murmur.resp.Reply;

/// A channel, a pattern or a shard channel, to which a client can subscribe.
public record Topic(Kind kind, Value name) {

    /// The kind of a topic. Topics of different kinds are distinct even if their names are equal.
    public enum Kind {
        CHANNEL(""),
        PATTERN("p"),
        SHARD_CHANNEL("s");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        /// Returns this kind's variant of `message`, `subscribe` or `unsubscribe`, such as `pmessage`.
        public Reply messageType(String baseName) {
            return Reply.bulk(prefix + baseName);
        }
    }

    /// The estimated memory of a subscription, without its name.
    private static final int OVERHEAD_BYTES = 250;

    /// Returns the topic of a channel. The caller must not change `name` afterwards.
    public static Topic channel(byte[] name, boolean isSharded) {
        return new Topic(isSharded ? Kind.SHARD_CHANNEL : Kind.CHANNEL, Value.ofOwned(name));
    }

    long weight() {
        return OVERHEAD_BYTES + (long) name.length();
    }
}
