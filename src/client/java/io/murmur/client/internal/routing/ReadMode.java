package io.murmur.client.internal.routing;

/// How fresh the reply to a read of `raft` keys must be.
///
/// @param maxAgeMillis the bound of a stale read, or 0 if it has none
public record ReadMode(Kind kind, long maxAgeMillis) {

    public static final ReadMode DEFAULT = new ReadMode(Kind.DEFAULT, 0);
    public static final ReadMode LINEARIZABLE = new ReadMode(Kind.LINEARIZABLE, 0);
    public static final ReadMode LOCAL_SESSION = new ReadMode(Kind.LOCAL_SESSION, 0);

    /// The ways to read.
    public enum Kind {
        /// The namespace decides. In a session, reads are linearizable.
        DEFAULT,

        /// The read is linearizable, even in a namespace with `reads = stale`.
        LINEARIZABLE,

        /// Any replica answers the read.
        STALE,

        /// The command, which may also be a write, belongs to a local session.
        LOCAL_SESSION
    }

    public static ReadMode stale(long maxAgeMillis) {
        return new ReadMode(Kind.STALE, maxAgeMillis);
    }
}
