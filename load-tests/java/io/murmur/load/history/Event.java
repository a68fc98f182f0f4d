package io.murmur.load.history;

/// One operation as its client saw it.
///
/// @param key the number of the key
/// @param value written or read; [#NOTHING] for a delete and for a read without a value
/// @param beginNanos before the request was sent
/// @param endNanos after the answer, or when the client gave up
/// @param node that the request was sent to
public record Event(Kind kind, int key, long value, long beginNanos, long endNanos, Outcome outcome, int node) {

    /// No value. Values written are positive.
    public static final long NOTHING = 0;

    /// A value that no client of this run has written.
    public static final long FOREIGN = -1;

    public enum Kind {
        SET,
        DELETE,
        READ
    }

    public enum Outcome {
        /// Answered OK.
        ACKNOWLEDGED,
        /// The result is unknown: it may have taken effect, or may do so later.
        UNKNOWN,
        /// It was certainly not carried out.
        REFUSED
    }

    public boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    public boolean isWrite() {
        return kind != Kind.READ;
    }
}
