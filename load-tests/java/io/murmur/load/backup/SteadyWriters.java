package io.murmur.load.backup;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Clients that overwrite random keys at a fixed rate, never retry, and remember what they have written.
///
/// A latency counts from the time at which the write was due, so a slow cluster does not lower the rate.
final class SteadyWriters {

    private static final int CLIENTS = 50;
    private static final int READS_AT_ONCE = 16;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final int SIGNIFICANT_DIGITS = 3;

    /// The latencies of one period.
    ///
    /// @param replyMillisMax the longest time from a request to its reply, without the wait for a free connection
    record Latencies(long writes, double p99Millis, double maxMillis, double replyMillisMax) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%d writes; ms: p99 %.1f, maximum %.1f, slowest reply %.1f",
                    writes,
                    p99Millis,
                    maxMillis,
                    replyMillisMax);
        }
    }

    private final MurmurFleet fleet;
    private final long intervalNanos;

    /// The last value of each key, or 0. A map would fill the heap, and its collections would count as latency.
    private final int[] written;

    SteadyWriters(MurmurFleet fleet, int keys, int writesPerSecond) {
        this.fleet = fleet;
        this.written = new int[keys];
        this.intervalNanos = TimeUnit.SECONDS.toNanos(CLIENTS) / writesPerSecond;
    }

    /// Writes until `isOver`. Any error ends the run.
    Latencies write(BooleanSupplier isOver) throws IOException, InterruptedException {
        Histogram nanos = new ConcurrentHistogram(SIGNIFICANT_DIGITS);
        long replyNanosMax = Collections.max(Parallel.times(CLIENTS, client -> write(client, isOver, nanos)));
        return new Latencies(
                nanos.getTotalCount(),
                nanos.getValueAtPercentile(99) / 1e6,
                nanos.getMaxValue() / 1e6,
                replyNanosMax / 1e6);
    }

    /// Returns the time of the slowest reply.
    private long write(int client, BooleanSupplier isOver, Histogram nanos) throws IOException, InterruptedException {
        long replyNanosMax = 0;
        SplittableRandom random = new SplittableRandom();
        try (RespClient connection = connect(client)) {
            long dueNanos = System.nanoTime() + intervalNanos * client / CLIENTS;
            do {
                // Each key has one writer, so its last value is known.
                int key = random.nextInt(written.length / CLIENTS) * CLIENTS + client;
                written[key] = random.nextInt(1, Integer.MAX_VALUE);
                String value = valueOf(key);
                Pause.until(dueNanos);
                long sentNanos = System.nanoTime();
                connection.expect("OK", "SET", "key" + key, value);
                replyNanosMax = Math.max(replyNanosMax, System.nanoTime() - sentNanos);
                nanos.recordValue(System.nanoTime() - dueNanos);
                dueNanos += intervalNanos;
            } while (!isOver.getAsBoolean());
        }
        return replyNanosMax;
    }

    private RespClient connect(int client) throws IOException {
        return new RespClient(fleet.address(client % fleet.size()), TIMEOUT_MILLIS);
    }

    private String valueOf(int key) {
        return String.format(Locale.ROOT, "%0100d", written[key]);
    }

    /// Throws unless each written key has its last value, and returns the number of these keys.
    long verify() throws IOException, InterruptedException {
        Parallel.times(CLIENTS, client -> {
            try (RespClient connection = connect(client)) {
                int[] keys = IntStream.iterate(client, key -> key < written.length, key -> key + CLIENTS)
                        .filter(key -> written[key] != 0)
                        .toArray();
                for (int from = 0; from < keys.length; from += READS_AT_ONCE) {
                    verify(connection, Arrays.copyOfRange(keys, from, Math.min(keys.length, from + READS_AT_ONCE)));
                }
            }
            return client;
        });
        return Arrays.stream(written).filter(value -> value != 0).count();
    }

    private void verify(RespClient connection, int[] keys) throws IOException {
        connection.sendAll(
                Arrays.stream(keys).mapToObj(key -> List.of("GET", "key" + key)).toList());
        for (int key : keys) {
            connection.expectNext(valueOf(key), "GET key" + key);
        }
    }
}
