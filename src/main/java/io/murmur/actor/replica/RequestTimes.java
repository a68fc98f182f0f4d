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
    private long[] arrivalNanos = new long[64];
    private int count;
    private int searchStart;
    private long beganNanos;
    private long batchWaitNanos;

    /// Starts a new batch.
    void begin(long nanos) {
        count = 0;
        searchStart = 0;
        beganNanos = nanos;
        batchWaitNanos = 0;
    }

    void add(NodeId from, long correlation, long arrivedNanos) {
        if (count == arrivalNanos.length) {
            senders = Arrays.copyOf(senders, 2 * count);
            correlations = Arrays.copyOf(correlations, 2 * count);
            arrivalNanos = Arrays.copyOf(arrivalNanos, 2 * count);
        }
        senders[count] = from;
        correlations[count] = correlation;
        arrivalNanos[count] = arrivedNanos;
        count++;
    }

    /// Adds time that the whole batch has waited.
    void addBatchWait(long nanos) {
        batchWaitNanos += Math.max(0, nanos);
    }

    /// Returns the timing of a request, or null if the request is not in the batch.
    Outbox.@Nullable RequestTiming find(NodeId from, long correlation) {
        for (int i = 0; i < count; i++) {
            // Wrap around at the end of the batch.
            int index = searchStart + i < count ? searchStart + i : searchStart + i - count;
            if (correlations[index] == correlation && from.equals(senders[index])) {
                searchStart = index + 1;
                return timingOf(arrivalNanos[index]);
            }
        }
        return null;
    }

    Outbox.RequestTiming timingOf(long arrivedNanos) {
        return new Outbox.RequestTiming(arrivedNanos, Math.max(0, beganNanos - arrivedNanos) + batchWaitNanos);
    }
}
