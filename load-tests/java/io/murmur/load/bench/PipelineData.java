package io.murmur.load.bench;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.target.Batches;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Creates and checks the counters and collections that `redis-benchmark` uses.
///
/// The strings of `redis-benchmark` have the same names as the keys of the load generator, so the generator writes
/// them.
final class PipelineData {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int KEYS_PER_READ = 1_000;

    private PipelineData() {}

    /// Creates every counter, field and member, so that the measured commands find them at their full size.
    static void fill(Target target, KeySpace space) throws IOException {
        int count = Math.toIntExact(space.keys());
        String value = "x".repeat(space.valueBytes());
        try (RespClient client = new RespClient(target.primary(), TIMEOUT_MILLIS)) {
            Batches.send(client, List.of("MSET"), count, i -> List.of(name("counter", i), "0"));
            Batches.send(client, List.of("HSET", "myhash"), count, i -> List.of(name("element", i), value));
            Batches.send(client, List.of("ZADD", "myzset"), count, i -> List.of("" + i, name("element", i)));
        }
    }

    /// Checks that the store holds what it has acknowledged. `redis-benchmark` itself only notices error replies.
    ///
    /// @throws IOException if the data is wrong
    static void check(Target target, KeySpace space, RedisBenchmark benchmark) throws IOException {
        int count = Math.toIntExact(space.keys());
        try (RespClient client = new RespClient(target.primary(), TIMEOUT_MILLIS)) {
            client.expect(count, "HLEN", "myhash");
            client.expect(count, "ZCARD", "myzset");
            client.expect(benchmark.acknowledged(Workload.LPUSH), "LLEN", "mylist");
            Batches.send(client, List.of("EXISTS"), count, i -> List.of(name("key", i)));
            long sum = sumOfCounters(client, count);
            if (sum != benchmark.acknowledged(Workload.INCR)) {
                throw new IOException(
                        "the counters add up to " + sum + ", not " + benchmark.acknowledged(Workload.INCR));
            }
        }
    }

    private static long sumOfCounters(RespClient client, int count) throws IOException {
        long sum = 0;
        for (int from = 0; from < count; from += KEYS_PER_READ) {
            Stream<String> keys =
                    IntStream.range(from, Math.min(count, from + KEYS_PER_READ)).mapToObj(i -> name("counter", i));
            String values = client.call(Stream.concat(Stream.of("MGET"), keys).toArray(String[]::new));
            sum += String.valueOf(values)
                    .lines()
                    .filter(line -> !line.equals("null"))
                    .mapToLong(Long::parseLong)
                    .sum();
        }
        return sum;
    }

    private static String name(String prefix, int number) {
        return String.format(Locale.ROOT, "%s:%012d", prefix, number);
    }
}
