package io.murmur.load.sides;

/// A write to the namespace with W = 1 ([BothSides]).
///
/// @param value unique within a stage
/// @param node that the write went through
/// @param beginNanos before it was sent
/// @param endNanos after the answer, or when the client gave up
/// @param isAcknowledged false if the result is unknown
public record Written(String key, String value, int node, long beginNanos, long endNanos, boolean isAcknowledged) {

    /// Whether it may have taken effect after `nanos`. Without an answer it may do so at any later time.
    public boolean mayEndAfter(long nanos) {
        return !isAcknowledged || endNanos > nanos;
    }
}
