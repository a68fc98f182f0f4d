package io.murmur.load.generator;

import io.murmur.load.codec.Reply;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// The recorded results of a round: the latencies of successful operations in nanoseconds, and the numbers of failed
/// operations.
///
/// Not thread-safe. Each thread has its own instance, and the instances are added up afterwards.
public final class Tally {

    private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final int DIGITS = 3;

    private final Histogram latencies = new Histogram(LATENCY_NANOS_MAX, DIGITS);
    private long sent;
    private long refused;
    private long missing;
    private long unanswered;
    private String refusal = "";

    void record(Reply reply, long nanos) {
        switch (reply) {
            case DONE -> latencies.recordValue(Math.clamp(nanos, 0, LATENCY_NANOS_MAX));
            case MISSING -> missing++;
            case REFUSED -> refused++;
            case PENDING -> unanswered++;
        }
    }

    /// Counts a request that is sent.
    void countSent() {
        sent++;
    }

    /// Records a server's error message, unless an earlier one is recorded.
    void refusal(String message) {
        refusal = refusal.isEmpty() ? message : refusal;
    }

    /// Adds the results of another tally.
    public void add(Tally other) {
        latencies.add(other.latencies);
        sent += other.sent;
        refused += other.refused;
        missing += other.missing;
        unanswered += other.unanswered;
        refusal(other.refusal);
    }

    /// Returns the number of requests that were sent during the recorded time, whatever their result.
    public long sent() {
        return sent;
    }

    /// Returns the number of successful operations.
    public long done() {
        return latencies.getTotalCount();
    }

    public long refused() {
        return refused;
    }

    /// Returns the first error message from a server, or an empty string if there was none.
    public String refusal() {
        return refusal;
    }

    /// Returns the number of reads that found no value.
    public long missing() {
        return missing;
    }

    /// Returns the number of requests that had no reply a few seconds after the end, including those that an open
    /// loop never sent.
    public long unanswered() {
        return unanswered;
    }

    public double latencyMillis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }
}
