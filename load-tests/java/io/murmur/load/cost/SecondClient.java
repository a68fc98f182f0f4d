package io.murmur.load.cost;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/// A client that alternates between a small SET and a GET of the same key, 100 times a second.
///
/// Latency counts from the time a request was due, so a pause shows in every request that it delays.
final class SecondClient {

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// The items use other databases, so this key does not change their counts.
    private static final String DATABASE = "2";

    private static final String KEY = "second-client";

    /// The latencies and the error that the client observed.
    ///
    /// @param error the first error or wrong reply; empty if there was none
    record Seen(long requests, double p99Millis, double maxMillis, String error) {}

    private final RespClient client;
    private final boolean mayLoseKey;
    private final Histogram latencies = new Histogram(3);
    private final FutureTask<Seen> task = new FutureTask<>(this::run);
    private final long startNanos;
    private volatile long stopAfterNanos = Long.MAX_VALUE;
    private String error = "";

    /// Connects and starts sending.
    ///
    /// @param mayLoseKey whether a FLUSHALL may delete the key meanwhile
    SecondClient(InetSocketAddress address, int timeoutMillis, boolean mayLoseKey) throws IOException {
        this.mayLoseKey = mayLoseKey;
        client = new RespClient(address, timeoutMillis);
        client.expect("OK", "SELECT", DATABASE);
        startNanos = System.nanoTime();
        Thread.ofPlatform().daemon().name("second client").start(task);
    }

    /// Waits until all requests that were due by now have a reply, and disconnects.
    Seen stop() throws IOException, InterruptedException {
        stopAfterNanos = System.nanoTime() - startNanos;
        try (client) {
            return task.get();
        } catch (ExecutionException e) {
            throw new IOException("the second client failed: " + e.getCause(), e);
        }
    }

    private Seen run() throws IOException {
        for (long number = 0; number * INTERVAL_NANOS <= stopAfterNanos; number++) {
            long dueNanos = startNanos + number * INTERVAL_NANOS;
            while (System.nanoTime() < dueNanos) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
            String wrong = request(number);
            latencies.recordValue(System.nanoTime() - dueNanos);
            error = error.isEmpty() ? wrong : error;
        }
        return new Seen(
                latencies.getTotalCount(),
                latencies.getValueAtPercentile(99) / 1e6,
                latencies.getMaxValue() / 1e6,
                error);
    }

    /// Sends one request, and returns a description of a wrong reply, or an empty string if the reply is correct.
    private String request(long number) throws IOException {
        String value = Long.toString(number / 2);
        try {
            if (number % 2 == 0) {
                client.expect("OK", "SET", KEY, value);
                return "";
            }
            String found = client.call("GET", KEY);
            return value.equals(found) || (found == null && mayLoseKey)
                    ? ""
                    : "GET returned " + found + " instead of " + value;
        } catch (RespClient.RefusedException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
