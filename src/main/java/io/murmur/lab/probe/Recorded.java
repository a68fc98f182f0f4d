package io.murmur.lab.probe;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A read or write as its client saw it. The times come from [System#nanoTime].
///
/// @param node the index of the node that received the command
/// @param values the value of a write, or all values that a read returned, without padding. A missing key in a read
///     of two keys is an empty string
/// @param error the error reply, or the reason why there was no reply; empty if the command was acknowledged
/// @param delays the breakdown of the latency; null unless the command was traced with `KV.DELAYS`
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

        /// The command had no effect.
        REFUSED,

        /// The command may have taken effect, or may still take effect later.
        UNKNOWN
    }

    /// The breakdown of a command's latency, as reported by the node.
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

    public double latencyMillis() {
        return (endNanos - sentNanos) / NANOS_PER_MILLI;
    }
}
