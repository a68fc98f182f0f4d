package io.murmur.actor.replica;

import io.murmur.actor.Outbox;
import io.murmur.machine.NodeId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The arrival times of the requests in a batch. Each reply uses them to report how long its request spent on this
/// node. Each lane has its own instance.
///
/// Replies are sent in roughly the order of their requests, so each search starts after the previous match.
final class RequestTimes {

    private @Nullable NodeId[] senders = new @Nullable NodeId[64];
    private long[] correlations = new long[64];
    private long[] arrivals = new long[64];
    private int count;
    private int next;
    private long beganNanos;
    private long waitedMoreNanos;

    /// Starts a new batch.
    void begin(long nanos) {
        count = 0;
        next = 0;
        beganNanos = nanos;
        waitedMoreNanos = 0;
    }

    void add(NodeId from, long correlation, long arrivedNanos) {
        if (count == arrivals.length) {
            senders = Arrays.copyOf(senders, 2 * count);
            correlations = Arrays.copyOf(correlations, 2 * count);
            arrivals = Arrays.copyOf(arrivals, 2 * count);
        }
        senders[count] = from;
        correlations[count] = correlation;
        arrivals[count] = arrivedNanos;
        count++;
    }

    /// Adds time that the whole batch has waited.
    void waitMore(long nanos) {
        waitedMoreNanos += Math.max(0, nanos);
    }

    /// Returns the timing of a request, or null if the request is not in the batch.
    Outbox.@Nullable RequestTiming find(NodeId from, long correlation) {
        for (int i = 0; i < count; i++) {
            // Wrap around at the end of the batch.
            int index = next + i < count ? next + i : next + i - count;
            if (correlations[index] == correlation && from.equals(senders[index])) {
                next = index + 1;
                return new Outbox.RequestTiming(
                        arrivals[index], Math.max(0, beganNanos - arrivals[index]) + waitedMoreNanos);
            }
        }
        return null;
    }
}
