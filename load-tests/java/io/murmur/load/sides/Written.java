package io.murmur.load.sides;

/// A write to the namespace with W = 1 ([BothSides]).
///
/// @param value a value that is unique within a stage
/// @param node the node that the write was sent to
/// @param beginNanos the time before the write was sent
/// @param endNanos the time after the reply, or when the client stopped waiting
/// @param isAcknowledged false if the outcome is unknown
public record Written(String key, String value, int node, long beginNanos, long endNanos, boolean isAcknowledged) {

    /// Returns whether the write may have taken effect after `nanos`. A write without a reply may take effect at
    /// any later time.
    public boolean mayEndAfter(long nanos) {
        return !isAcknowledged || endNanos > nanos;
    }
}
