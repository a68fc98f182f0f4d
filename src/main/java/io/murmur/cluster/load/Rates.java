package io.murmur.cluster.load;

import io.murmur.machine.trace.Activity;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The sum of several [Tally]s. Each is divided by the length of its period first, because those differ between
/// nodes. Not thread-safe.
public final class Rates {

    private final DelayScale scale;
    private final TreeMap<Integer, Double> buckets = new TreeMap<>();
    private double perSecond;
    private double errorsPerSecond;
    /// The rate of the requests that have a latency breakdown.
    private double tracedPerSecond;
    /// The time that those requests spend in each part, per second.
    private Activity.Delay spent = Activity.Delay.ZERO;

    public Rates(DelayScale scale) {
        this.scale = scale;
    }

    /// Returns the rates of the reads and writes of an interval together.
    public static Rates of(Interval interval) {
        Rates rates = new Rates(DelayScale.COARSE);
        RequestCounts counts = interval.counts();
        rates.add(counts.reads(), interval.lengthMillis());
        rates.add(counts.writes(), interval.lengthMillis());
        return rates;
    }

    /// Adds the requests of a period of `millis`.
    public void add(Tally tally, int millis) {
        double seconds = millis / 1e3;
        for (Map.Entry<Integer, Long> bucket : tally.buckets().entrySet()) {
            buckets.merge(bucket.getKey(), bucket.getValue() / seconds, Double::sum);
            perSecond += bucket.getValue() / seconds;
        }
        errorsPerSecond += tally.errors() / seconds;
        Tally.Parts parts = tally.parts();
        tracedPerSecond += parts.requests() / seconds;
        spent = spent.plus(
                new Activity.Delay(
                        parts.networkMicros() / 1e6, parts.processingMicros() / 1e6, parts.waitingMicros() / 1e6),
                1 / seconds);
    }

    public double perSecond() {
        return perSecond;
    }

    public double errorsPerSecond() {
        return errorsPerSecond;
    }

    /// Returns the mean delay, or null if no request has a latency breakdown.
    public Activity.@Nullable Delay mean() {
        return tracedPerSecond == 0 ? null : Activity.Delay.ZERO.plus(spent, 1 / tracedPerSecond);
    }

    /// Returns the delay that a `share` of the requests did not exceed, or null if there were none. Like Prometheus's
    /// `histogram_quantile`, it assumes that delays are spread evenly within a bucket.
    ///
    /// @param share above 0 and below 1
    public @Nullable Double percentileSeconds(double share) {
        double remaining = share * perSecond;
        for (Map.Entry<Integer, Double> bucket : buckets.entrySet()) {
            if (remaining <= bucket.getValue()) {
                return scale.secondsWithin(bucket.getKey(), remaining / bucket.getValue());
            }
            remaining -= bucket.getValue();
        }
        return null;
    }
}
