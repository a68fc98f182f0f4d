package io.murmur.load.backup;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Clients that overwrite random keys at a fixed rate, never retry, and remember what they have written.
///
/// A latency counts from the time at which the write was due, so a slow cluster does not lower the rate.
final class SteadyWriters {

    private static final int CLIENTS = 50;
    private static final int TIMEOUT_MILLIS = 120_000;

    /// The latencies of one period.
    record Latencies(int writes, double p99Millis, double maxMillis) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%d writes; ms: p99 %.1f, maximum %.1f", writes, p99Millis, maxMillis);
        }
    }

    private final MurmurFleet fleet;
    private final int keys;
    private final long intervalNanos;
    private final Map<String, String> written = new ConcurrentHashMap<>();

    SteadyWriters(MurmurFleet fleet, int keys, int writesPerSecond) {
        this.fleet = fleet;
        this.keys = keys;
        this.intervalNanos = TimeUnit.SECONDS.toNanos(CLIENTS) / writesPerSecond;
    }

    /// Writes until `isOver`. Any error ends the run.
    Latencies write(BooleanSupplier isOver) throws IOException, InterruptedException {
        List<Long> nanos = Parallel.times(CLIENTS, client -> write(client, isOver)).stream()
                .flatMap(List::stream)
                .sorted()
                .toList();
        return new Latencies(nanos.size(), nanos.get(nanos.size() * 99 / 100) / 1e6, nanos.getLast() / 1e6);
    }

    private List<Long> write(int client, BooleanSupplier isOver) throws IOException, InterruptedException {
        List<Long> nanos = new ArrayList<>();
        SplittableRandom random = new SplittableRandom();
        try (RespClient connection = new RespClient(fleet.address(client % fleet.size()), TIMEOUT_MILLIS)) {
            long dueNanos = System.nanoTime() + intervalNanos * client / CLIENTS;
            do {
                // Each key has one writer, so its last value is known.
                String key = "key" + (random.nextInt(keys / CLIENTS) * CLIENTS + client);
                String value = String.format(Locale.ROOT, "%0100d", random.nextLong(Long.MAX_VALUE));
                Pause.until(dueNanos);
                connection.expect("OK", "SET", key, value);
                nanos.add(System.nanoTime() - dueNanos);
                written.put(key, value);
                dueNanos += intervalNanos;
            } while (!isOver.getAsBoolean());
        }
        return nanos;
    }

    /// Throws unless each written key has its last value, and returns the number of these keys.
    int verify() throws IOException, InterruptedException {
        List<String> names = List.copyOf(written.keySet());
        Parallel.times(CLIENTS, client -> {
            try (RespClient connection = new RespClient(fleet.address(client % fleet.size()), TIMEOUT_MILLIS)) {
                for (int i = client; i < names.size(); i += CLIENTS) {
                    connection.expect(Objects.requireNonNull(written.get(names.get(i))), "GET", names.get(i));
                }
            }
            return client;
        });
        return names.size();
    }
}
