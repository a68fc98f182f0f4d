package io.murmur.load.javaclient;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.murmur.client.MurmurException;
import io.murmur.client.NotExecutedException;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Threads that increment counters of one namespace through one client, at a steady rate. They never retry.
final class Increments {

    private static final int THREADS = 16;
    private static final int READ_BATCH = 100;
    private static final int READ_TIMEOUT_MILLIS = 30_000;

    /// The longest stall for which the threads catch up on missed increments.
    private static final long BACKLOG_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final Driver driver;
    private final Namespace namespace;
    private final Supplier<String> stage;
    private final Ledger ledger = new Ledger();
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong longestNanos = new AtomicLong();
    private final Map<String, Integer> errors = new ConcurrentSkipListMap<>();
    private final Map<String, String> examples = new ConcurrentSkipListMap<>();
    private final Threads threads;
    private volatile boolean isStopped;

    /// Starts the threads.
    ///
    /// @param stage returns the name of the current fault, for the error report
    Increments(Driver driver, Namespace namespace, int perSecond, Supplier<String> stage) {
        this.driver = driver;
        this.namespace = namespace;
        this.stage = stage;
        long intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        threads = Threads.start(THREADS, _ -> run(intervalNanos));
    }

    private void run(long intervalNanos) {
        while (!isStopped) {
            long nowNanos = System.nanoTime();
            long turnNanos = dueNanos.updateAndGet(due -> Math.max(due, nowNanos - BACKLOG_NANOS_MAX) + intervalNanos);
            Pause.millis(TimeUnit.NANOSECONDS.toMillis(turnNanos - nowNanos));
            long startNanos = System.nanoTime();
            int increment = ledger.begin();
            ledger.end(increment, send(increment));
            longestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
        }
    }

    private Ledger.Outcome send(int increment) {
        try {
            driver.increment(key(Ledger.counterOf(increment)), Ledger.amountOf(increment));
            return Ledger.Outcome.ACKNOWLEDGED;
        } catch (MurmurException | RedisException failure) {
            String message = String.valueOf(failure.getMessage());
            String during = stage.get();
            errors.merge(during, 1, Integer::sum);
            examples.putIfAbsent(during, message);
            boolean isRefused = failure instanceof NotExecutedException
                    || (failure instanceof RedisCommandExecutionException
                            && new RespClient.RefusedException(message).isNotExecuted());
            return isRefused ? Ledger.Outcome.NOT_EXECUTED : Ledger.Outcome.UNKNOWN;
        }
    }

    private String key(int counter) {
        return namespace.key(driver.name() + ":" + counter);
    }

    Driver driver() {
        return driver;
    }

    Namespace namespace() {
        return namespace;
    }

    int sent() {
        return ledger.size();
    }

    double longestSeconds() {
        return longestNanos.get() / 1e9;
    }

    /// Returns one line for each stage that had errors.
    List<String> errors() {
        return errors.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue() + ", such as: " + examples.get(entry.getKey()))
                .toList();
    }

    /// Stops the threads, and waits until all calls have ended.
    void stop() {
        isStopped = true;
        threads.join();
    }

    /// Reads the counters without either library, and compares them with the ledger.
    Ledger.Verdict judge(InetSocketAddress node) throws IOException {
        long[] values = new long[ledger.counters()];
        try (RespClient client = new RespClient(node, READ_TIMEOUT_MILLIS)) {
            for (int first = 0; first < values.length; first += READ_BATCH) {
                int end = Math.min(values.length, first + READ_BATCH);
                client.sendAll(IntStream.range(first, end)
                        .mapToObj(counter -> List.of("GET", key(counter)))
                        .toList());
                for (int counter = first; counter < end; counter++) {
                    String value = client.receive();
                    values[counter] = value == null ? 0 : Long.parseLong(value);
                }
            }
        }
        return ledger.judge(values);
    }
}
