package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Counts of finished requests and their delays. Immutable.
///
/// @param buckets the number of requests in each bucket of a [DelayScale]; empty buckets are left out
/// @param errors how many of the requests failed
public record Tally(SortedMap<Integer, Long> buckets, long errors, Parts parts) {

    public static final Tally NONE = new Tally(new TreeMap<>(), 0, Parts.NONE);

    /// The total time that requests spent in each part of the latency breakdown.
    ///
    /// @param requests the number of requests that have a breakdown
    public record Parts(long requests, long networkMicros, long processingMicros, long waitingMicros) {

        public static final Parts NONE = new Parts(0, 0, 0, 0);

        private Parts minus(Parts earlier) {
            return new Parts(
                    requests - earlier.requests,
                    networkMicros - earlier.networkMicros,
                    processingMicros - earlier.processingMicros,
                    waitingMicros - earlier.waitingMicros);
        }
    }

    public Tally {
        TreeMap<Integer, Long> used = new TreeMap<>(buckets);
        used.values().removeIf(count -> count == 0);
        buckets = Collections.unmodifiableSortedMap(used);
    }

    public long requests() {
        return buckets.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Returns the growth since an earlier reading of the same counters.
    Tally minus(Tally earlier) {
        TreeMap<Integer, Long> growth = new TreeMap<>(buckets);
        earlier.buckets.forEach((bucket, count) -> growth.merge(bucket, -count, Long::sum));
        return new Tally(growth, errors - earlier.errors, parts.minus(earlier.parts));
    }

    void writeTo(BytesWriter out) {
        out.varint(buckets.size());
        buckets.forEach((bucket, count) -> out.varint(bucket).varint(count));
        out.varint(errors).varint(parts.requests);
        out.varint(parts.networkMicros).varint(parts.processingMicros).varint(parts.waitingMicros);
    }

    static Tally readFrom(BytesReader in) {
        TreeMap<Integer, Long> buckets = new TreeMap<>();
        for (int left = in.count(DelayScale.BUCKET_MAX + 1); left > 0; left--) {
            int bucket = in.count(DelayScale.BUCKET_MAX);
            long count = amount(in);
            if (count == 0 || (!buckets.isEmpty() && bucket <= buckets.lastKey())) {
                throw new MalformedBytes("the buckets of a histogram must ascend, and must not be empty");
            }
            buckets.put(bucket, count);
        }
        return new Tally(buckets, amount(in), new Parts(amount(in), amount(in), amount(in), amount(in)));
    }

    private static long amount(BytesReader in) {
        long amount = in.varint();
        if (amount < 0) {
            throw new MalformedBytes("a count of requests or microseconds is too large");
        }
        return amount;
    }
}
