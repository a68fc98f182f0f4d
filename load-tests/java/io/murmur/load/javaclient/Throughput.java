package io.murmur.load.javaclient;

import io.murmur.load.drill.Findings;
import io.murmur.load.large.Zipf;
import io.murmur.load.target.Pause;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures the rates of both clients on the same keys. They take turns, in reverse order in every other round.
final class Throughput {

    private static final int THREADS = 32;
    private static final int IN_FLIGHT = 256;
    private static final int WRITERS = 4;
    private static final int WRITES_PER_SECOND = 200;
    private static final int SKEWED_DRAWS = 1 << 20;
    private static final long CACHE_BYTES = 64 << 20;
    private static final double CACHED_RATIO_MIN = 20;
    private static final String VALUE = "v".repeat(100);

    /// The approximate size of one key with its value, as the near cache counts it.
    private static final long ENTRY_BYTES = 600;

    /// The size of a run.
    ///
    /// @param warmUps the number of rounds before the measured ones
    record Plan(int keys, int warmUps, int rounds, long turnMillis) {
        Plan {
            if (keys < 10 || rounds < 1 || turnMillis < 1) {
                throw new IllegalArgumentException("--keys must be at least 10, and --rounds and --seconds positive");
            }
        }
    }

    private final Plan plan;
    private final List<InetSocketAddress> seeds;
    private final Driver murmur;
    private final Driver lettuce;
    private final Namespace namespace;
    private final Findings findings;
    private final String[] keys;

    /// Writes all keys.
    Throughput(
            Plan plan,
            List<InetSocketAddress> seeds,
            Driver murmur,
            Driver lettuce,
            Namespace namespace,
            Findings findings) {
        this.plan = plan;
        this.seeds = seeds;
        this.murmur = murmur;
        this.lettuce = lettuce;
        this.namespace = namespace;
        this.findings = findings;
        keys = IntStream.range(0, plan.keys())
                .mapToObj(key -> namespace.key("key:" + key))
                .toArray(String[]::new);
        forAllKeys(key -> murmur.setAsync(key, VALUE));
    }

    private void forAllKeys(Function<String, CompletionStage<?>> command) {
        for (int first = 0; first < keys.length; first += IN_FLIGHT) {
            Stream.of(keys)
                    .skip(first)
                    .limit(IN_FLIGHT)
                    .map(key -> command.apply(key).toCompletableFuture())
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    void withoutCache() {
        compare(
                "GET, " + THREADS + " threads",
                murmur,
                1,
                driver -> blocking(keys, key -> Objects.requireNonNull(driver.get(key))));
        compare("GET, " + IN_FLIGHT + " in flight", murmur, 1, driver -> asynchronous(driver::getAsync));
        compare("SET, " + THREADS + " threads", murmur, 1, driver -> blocking(keys, key -> driver.set(key, VALUE)));
        compare(
                "SET, " + IN_FLIGHT + " in flight",
                murmur,
                1,
                driver -> asynchronous(key -> driver.setAsync(key, VALUE)));
    }

    void withCache() {
        Zipf zipf = new Zipf(keys.length);
        String[] skewed = Stream.generate(() -> keys[(int) zipf.nextKey()])
                .limit(SKEWED_DRAWS)
                .toArray(String[]::new);
        ToDoubleFunction<Driver> reads = driver -> blocking(skewed, key -> Objects.requireNonNull(driver.get(key)));
        try (Driver caching = new Driver.Murmur(seeds, CACHE_BYTES)) {
            forAllKeys(caching::getAsync);
            compare("skewed GET, cache", caching, CACHED_RATIO_MIN, reads);
            AtomicBoolean isOver = new AtomicBoolean();
            Threads writers = Threads.start(WRITERS, _ -> write(skewed, isOver));
            try {
                compare("skewed GET, cache, " + WRITES_PER_SECOND + " SET/s", caching, CACHED_RATIO_MIN, reads);
            } finally {
                isOver.set(true);
                writers.join();
            }
        }
        if (namespace == Namespace.RAFT) {
            try (Driver caching = new Driver.Murmur(seeds, ENTRY_BYTES * keys.length / 10)) {
                compare("skewed GET, cache for a tenth", caching, 0, reads);
            }
        }
    }

    /// Writes at a fixed rate. The keys that are read most are also written most.
    private void write(String[] skewed, AtomicBoolean isOver) {
        long dueNanos = System.nanoTime();
        while (!isOver.get()) {
            murmur.set(anyOf(skewed), VALUE);
            dueNanos += TimeUnit.SECONDS.toNanos(WRITERS) / WRITES_PER_SECOND;
            Pause.millis(TimeUnit.NANOSECONDS.toMillis(dueNanos - System.nanoTime()));
        }
    }

    private static String anyOf(String[] choice) {
        return choice[ThreadLocalRandom.current().nextInt(choice.length)];
    }

    private void compare(String load, Driver own, double ratioMin, ToDoubleFunction<Driver> turn) {
        List<Driver> drivers = List.of(own, lettuce);
        for (int place = 0; place < 2 * plan.warmUps(); place++) {
            var _ = turn.applyAsDouble(drivers.get(place % 2));
        }
        double[][] rates = new double[2][plan.rounds()];
        for (int round = 0; round < plan.rounds(); round++) {
            for (int place = 0; place < 2; place++) {
                int driver = (round + place) % 2;
                rates[driver][round] = turn.applyAsDouble(drivers.get(driver));
            }
        }
        double[] ratios = IntStream.range(0, plan.rounds())
                .mapToDouble(round -> rates[0][round] / rates[1][round])
                .sorted()
                .toArray();
        double ratio = median(rates[0]) / median(rates[1]);
        String line = String.format(
                Locale.ROOT,
                "%-7s %-30s Murmur %,10.0f/s  Lettuce %,8.0f/s  ratio %6.2f (rounds: %.2f to %.2f)",
                namespace,
                load,
                median(rates[0]),
                median(rates[1]),
                ratio,
                ratios[0],
                ratios[ratios.length - 1]);
        System.err.println(line);
        findings.say(line);
        if (ratio < ratioMin) {
            findings.fault(namespace + ", " + load + ": the ratio is below " + ratioMin);
        }
    }

    static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /// Returns the calls per second of threads that each wait for their reply.
    private double blocking(String[] choice, Consumer<String> command) {
        LongAdder calls = new LongAdder();
        long startNanos = System.nanoTime();
        long endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(plan.turnMillis());
        Threads.start(THREADS, _ -> {
                    while (System.nanoTime() < endNanos) {
                        command.accept(anyOf(choice));
                        calls.increment();
                    }
                })
                .join();
        return calls.sum() * 1e9 / (System.nanoTime() - startNanos);
    }

    /// Returns the calls per second of one thread that keeps many in flight.
    private double asynchronous(Function<String, CompletionStage<?>> command) {
        Semaphore permits = new Semaphore(IN_FLIGHT);
        AtomicInteger answered = new AtomicInteger();
        int calls = 0;
        long startNanos = System.nanoTime();
        long endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(plan.turnMillis());
        for (; System.nanoTime() < endNanos; calls++) {
            permits.acquireUninterruptibly();
            var _ = command.apply(anyOf(keys)).whenComplete((_, failure) -> {
                answered.addAndGet(failure == null ? 1 : 0);
                permits.release();
            });
        }
        permits.acquireUninterruptibly(IN_FLIGHT);
        if (answered.get() < calls) {
            findings.fault(namespace + ": " + (calls - answered.get()) + " asynchronous calls have failed");
        }
        return answered.get() * 1e9 / (System.nanoTime() - startNanos);
    }
}
