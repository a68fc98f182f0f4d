package io.murmur.load.generator;

import io.murmur.load.codec.Codec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Runs rounds of load: opens the connections, starts the threads, and adds up their results.
public final class Generator {

    private static final long SEED = 20_250_101;

    private final long seed;

    /// The result of one round.
    ///
    /// @param nanos the recorded time
    public record Outcome(Tally tally, long nanos) {

        public double perSecond() {
            return tally.done() * 1e9 / nanos;
        }
    }

    /// Creates a generator that uses the same keys in every run.
    public Generator() {
        this(SEED);
    }

    /// Creates a generator whose keys depend on `seed`, so that successive rounds can use different keys.
    public Generator(long seed) {
        this.seed = seed;
    }

    /// Runs one round.
    ///
    /// @param watch called when recording starts and when it ends
    /// @throws IOException if a server cannot be reached or a connection breaks
    public Outcome run(Round round, RoundListener watch) throws IOException, InterruptedException {
        List<Loop> loops = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(round.threads())) {
            connect(round, loops);
            return run(round, loops, threads, watch);
        } finally {
            for (Loop loop : loops) {
                loop.close();
            }
        }
    }

    private void connect(Round round, List<Loop> loops) throws IOException {
        AtomicLong upcoming = new AtomicLong();
        for (int index = 0; index < round.threads(); index++) {
            SplittableRandom random = new SplittableRandom(seed + index);
            long keys = round.space().keys();
            Keys chosen = round.purpose() == Round.Purpose.FILL
                    ? new Keys.Each(upcoming, keys)
                    : new Keys.Uniform(random.split(), keys);
            loops.add(new Loop(chosen, round.readPercent(), random));
        }
        for (int index = 0; index < round.connections(); index++) {
            InetSocketAddress address =
                    round.addresses().get(index % round.addresses().size());
            List<Codec> codecs = Stream.generate(() -> round.codecs().apply(address))
                    .limit(round.depth())
                    .toList();
            loops.get(index % loops.size()).connect(address, codecs, round.bufferBytes());
        }
    }

    private static Outcome run(Round round, List<Loop> loops, ExecutorService threads, RoundListener watch)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        long fromNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(round.leadMillis());
        long untilNanos = fromNanos + TimeUnit.MILLISECONDS.toNanos(round.millis());
        List<Future<Tally>> running = new ArrayList<>();
        for (Loop loop : loops) {
            loop.schedule(pace(round, startNanos), fromNanos, untilNanos);
            running.add(threads.submit(loop));
        }
        awaitTime(fromNanos, running);
        watch.started();
        awaitTime(untilNanos, running);
        long endNanos = Math.min(System.nanoTime(), untilNanos);
        watch.ended();
        Tally total = new Tally();
        for (Future<Tally> tally : running) {
            total.add(result(tally));
        }
        return new Outcome(total, endNanos - fromNanos);
    }

    private static Pace pace(Round round, long startNanos) {
        if (round.perSecond() == 0) {
            return new Pace.Closed();
        }
        Pace.Open open = new Pace.Open(startNanos, round.perSecond() / round.threads());
        return round.purpose() == Round.Purpose.FLOOD ? new Pace.Flood(open) : open;
    }

    /// Waits until `nanos`, or until all threads have ended.
    private static void awaitTime(long nanos, List<Future<Tally>> running) {
        while (System.nanoTime() < nanos && !running.stream().allMatch(Future::isDone)) {
            LockSupport.parkNanos(Math.clamp(nanos - System.nanoTime(), 1, 10_000_000));
        }
    }

    private static Tally result(Future<Tally> running) throws IOException, InterruptedException {
        try {
            return running.get();
        } catch (ExecutionException e) {
            throw new IOException("the round failed: " + e.getCause(), e);
        }
    }
}
