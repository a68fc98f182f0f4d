package io.murmur.lab.probe;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A read or write as its client saw it. Times are from [System#nanoTime].
///
/// @param node the index of the node that got the command
/// @param values the value of a write, or all values that a read returned. They have no padding, and a missing key
///     of a pair is an empty text
/// @param error the error reply, or why there was no reply; empty if the command was acknowledged
/// @param delays null unless the command was sent with `KV.DELAYS`
public record Recorded(
        int node,
        Item item,
        boolean isWrite,
        List<String> values,
        long sentNanos,
        long endNanos,
        Outcome outcome,
        String error,
        @Nullable Delays delays) {

    private static final double NANOS_PER_MILLI = 1e6;

    /// What the client knows about the effect of a command.
    public enum Outcome {
        ACKNOWLEDGED,

        /// It had no effect.
        REFUSED,

        /// It may have had an effect, or may still have one.
        UNKNOWN
    }

    /// Where the time before the reply went, according to the node.
    public record Delays(double networkMillis, double processingMillis, double waitingMillis) {

        public double totalMillis() {
            return networkMillis + processingMillis + waitingMillis;
        }
    }

    public Recorded {
        values = List.copyOf(values);
    }

    public boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    public double millis() {
        return (endNanos - sentNanos) / NANOS_PER_MILLI;
    }
}
