package io.murmur.client.internal.routing;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// The virtual clock and the source of randomness of one simulation.
final class Timeline {

    /// The start time. It is chosen so that the clock overflows during each run, as `System.nanoTime` may.
    private static final long START_NANOS = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(5);

    private record Event(long millis, long order, Runnable action) {}

    final RandomGenerator random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
    private long millis;
    private long order;

    Timeline(long seed) {
        random = new SplittableRandom(seed);
    }

    long millis() {
        return millis;
    }

    long nanos() {
        return START_NANOS + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /// Returns the next sequence number. It orders events within the same millisecond.
    long nextOrder() {
        return order++;
    }

    void after(long delayMillis, Runnable action) {
        events.add(new Event(millis + delayMillis, nextOrder(), action));
    }

    void within(int delayMillisMax, Runnable action) {
        after(1 + random.nextInt(delayMillisMax), action);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void runFor(long durationMillis) {
        long end = millis + durationMillis;
        while (!events.isEmpty() && events.element().millis() <= end) {
            Event next = events.remove();
            millis = next.millis();
            next.action().run();
        }
        millis = end;
    }
}
