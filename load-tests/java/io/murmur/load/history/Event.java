package io.murmur.load.history;

/// One operation, as its client saw it.
///
/// @param key the number of the key
/// @param value the value that was written or read; [#NOTHING] for a delete, and for a read that found no value
/// @param beginNanos the time before the request was sent
/// @param endNanos the time after the reply, or when the client stopped waiting
/// @param node the node that the request was sent to
public record Event(Kind kind, int key, long value, long beginNanos, long endNanos, Outcome outcome, int node) {

    /// Stands for no value. Written values are positive.
    public static final long NOTHING = 0;

    /// A value that no client of this run has written.
    public static final long FOREIGN = -1;

    public enum Kind {
        SET,
        DELETE,
        READ
    }

    public enum Outcome {
        /// The node replied with success.
        ACKNOWLEDGED,
        /// The outcome is unknown. The operation may have taken effect, or may do so later.
        UNKNOWN,
        /// The operation was certainly not executed.
        REFUSED
    }

    public boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    public boolean isWrite() {
        return kind != Kind.READ;
    }
}
