package io.murmur.load.generator;

import io.murmur.load.codec.Reply;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// The recorded results: latencies in nanoseconds of successful operations, and counts of the others.
///
/// Not thread-safe: each thread has its own, and they are added up afterwards.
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

    /// Notes the error message of a server.
    void refusal(String sentence) {
        refusal = refusal.isEmpty() ? sentence : refusal;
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

    /// Requests that were sent during the recorded time, whatever their result.
    public long sent() {
        return sent;
    }

    /// Operations that succeeded.
    public long done() {
        return latencies.getTotalCount();
    }

    public long refused() {
        return refused;
    }

    /// The first error message that a server returned; empty if there was none.
    public String refusal() {
        return refusal;
    }

    /// Reads that found nothing.
    public long missing() {
        return missing;
    }

    /// Requests without an answer some seconds after the end, including those that an open loop never sent.
    public long unanswered() {
        return unanswered;
    }

    public double latencyMillis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }
}
