package io.murmur.cluster.load;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// The buckets of a histogram of delays. The last bucket has no upper bound. Messages between nodes refer to buckets
/// by number, so the bounds must not change.
public enum DelayScale {

    /// The buckets of the metrics: three for each power of ten, from 0.1 ms to 5 s.
    COARSE,

    /// The buckets of sampled commands: eight for each power of two, from 10 µs to about three minutes.
    FINE;

    /// The highest bucket number of any scale.
    static final int BUCKET_MAX = 193;

    private static final List<Long> COARSE_NANOS = IntStream.of(
                    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000)
            .mapToObj(factor -> 100_000L * factor)
            .toList();

    private static final List<Long> FINE_NANOS = IntStream.range(0, BUCKET_MAX)
            .mapToObj(bucket -> Math.round(10_000 * StrictMath.pow(2, bucket / 8.0)))
            .toList();

    /// Returns the inclusive upper bounds of the buckets, in ascending order.
    public List<Long> boundsNanos() {
        return this == COARSE ? COARSE_NANOS : FINE_NANOS;
    }

    public int bucketOf(long nanos) {
        int found = Collections.binarySearch(boundsNanos(), nanos);
        return found >= 0 ? found : -found - 1;
    }

    /// Returns the delay at a `share` of the way through a bucket. In the last bucket, this is its lower bound.
    double secondsWithin(int bucket, double share) {
        List<Long> bounds = boundsNanos();
        if (bucket >= bounds.size()) {
            return bounds.getLast() / 1e9;
        }
        long lower = bucket == 0 ? 0 : bounds.get(bucket - 1);
        return (lower + share * (bounds.get(bucket) - lower)) / 1e9;
    }
}
