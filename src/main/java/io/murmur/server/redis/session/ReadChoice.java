package io.murmur.server.redis.session;

/// The kind of reads that a connection has chosen with `KV.READS`.
///
/// @param maxAgeMillis the bound of stale reads, or 0 if there is none
public record ReadChoice(Kind kind, long maxAgeMillis) {
    public static final ReadChoice DEFAULT = new ReadChoice(Kind.DEFAULT, 0);

    public enum Kind {
        /// The connection's session decides, or else the namespace.
        DEFAULT,
        LINEARIZABLE,
        STALE
    }
}
