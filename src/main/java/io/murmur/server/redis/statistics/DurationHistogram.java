package io.murmur.server.redis.statistics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/// A fixed-size histogram of durations. It is thread-safe, and recording a duration allocates no memory.
///
/// Each power of two is divided into 16 buckets, so a reported percentile is at most 1/16 too high.
final class DurationHistogram {

    private static final int SUB_BUCKET_BITS = 4;
    private static final int SUB_BUCKETS = 1 << SUB_BUCKET_BITS;
    /// The longest duration that is recorded accurately, about 18 minutes. Longer durations fall into the last
    /// bucket.
    private static final long NANOS_MAX = (1L << 40) - 1;

    private final AtomicLongArray buckets = new AtomicLongArray(bucketOf(NANOS_MAX) + 1);
    private final LongAdder sumNanos = new LongAdder();

    void record(long durationNanos, int count) {
        buckets.addAndGet(bucketOf(Math.clamp(durationNanos, 0, NANOS_MAX)), count);
        sumNanos.add(durationNanos * count);
    }

    /// Returns the bucket of a duration. Values below 32 have a bucket each. A larger value is shifted right until
    /// its five highest bits remain, and each step of the shift adds 16 to the bucket number.
    private static int bucketOf(long value) {
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(value) - SUB_BUCKET_BITS);
        return shift * SUB_BUCKETS + (int) (value >>> shift);
    }

    /// Returns the largest duration that falls into a bucket. This is the inverse of [#bucketOf].
    private static long upperBoundOf(int bucket) {
        int shift = Math.max(0, bucket / SUB_BUCKETS - 1);
        return ((bucket - (long) shift * SUB_BUCKETS + 1) << shift) - 1;
    }

    long count() {
        long count = 0;
        for (int bucket = 0; bucket < buckets.length(); bucket++) {
            count += buckets.get(bucket);
        }
        return count;
    }

    long totalNanos() {
        return sumNanos.sum();
    }

    /// Returns the percentile for a `fraction` between 0 and 1: the duration that this share of the recorded durations
    /// does not exceed. Returns 0 if nothing was recorded.
    long percentileNanos(double fraction) {
        long remaining = (long) Math.ceil(fraction * count());
        int bucket = 0;
        while (remaining > buckets.get(bucket)) {
            remaining -= buckets.get(bucket);
            bucket++;
        }
        return upperBoundOf(bucket);
    }
}
