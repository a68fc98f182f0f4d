package io.murmur.load.faults;

import io.murmur.load.sides.Written;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Measures how soon after a network partition each node returns the writes that other nodes accepted before the
/// partition healed.
final class Arrivals {

    /// Two points in time, by this process's `System.nanoTime()`. Each is empty after a timeout.
    ///
    /// @param first when each node had returned a write from another side of the network partition
    /// @param all when every node returned every write
    record Moments(OptionalLong first, OptionalLong all) {}

    /// When the node `reader` first returned a write that was made through the node `writer`, and when it returned
    /// all of them.
    private record Seen(int reader, int writer, long firstNanos, long allNanos) {}

    private static final long NEVER = Long.MAX_VALUE;
    private static final long POLL_MILLIS = 20;
    private static final int TIMEOUT_MILLIS = 1_000;
    /// How many of each client's most recently written keys are checked.
    private static final int KEYS = 20;

    private final Fleet fleet;
    private final List<List<Written>> before;
    private final long limitNanos;

    /// @param before the writes made through each node before the network partition healed
    Arrivals(Fleet fleet, List<List<Written>> before, long limitMillis) {
        this.fleet = fleet;
        this.before = before.stream().map(Arrivals::last).toList();
        this.limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
    }

    private static List<Written> last(List<Written> written) {
        List<Written> kept = written.stream().filter(Written::isAcknowledged).toList();
        return kept.subList(Math.max(0, kept.size() - KEYS), kept.size());
    }

    /// Reads from every node until it returns all writes.
    Moments await(Outage outage) {
        int nodes = fleet.size();
        List<Future<Seen>> watching = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int pair = 0; pair < nodes * nodes; pair++) {
                int reader = pair / nodes;
                int writer = pair % nodes;
                watching.add(threads.submit(() -> watch(reader, writer)));
            }
        }
        List<Seen> seen = watching.stream()
                .map(Future::resultNow)
                .filter(pair -> !before.get(pair.writer()).isEmpty())
                .toList();
        return new Moments(
                moment(seen.stream()
                        .filter(pair -> outage.separates(pair.reader(), pair.writer()))
                        .mapToLong(Seen::firstNanos)
                        .max()),
                moment(seen.stream().mapToLong(Seen::allNanos).max()));
    }

    private static OptionalLong moment(OptionalLong nanos) {
        return nanos.isPresent() && nanos.getAsLong() == NEVER ? OptionalLong.empty() : nanos;
    }

    private Seen watch(int reader, int writer) {
        long first = NEVER;
        long last = Long.MIN_VALUE;
        try (Caller caller = new Caller(fleet.address(reader), TIMEOUT_MILLIS)) {
            for (Written write : before.get(writer)) {
                last = awaitShown(caller, write.key());
                first = Math.min(first, last);
            }
        }
        return new Seen(reader, writer, first, last);
    }

    private long awaitShown(Caller caller, String key) {
        while (System.nanoTime() < limitNanos) {
            if (isShown(caller, key)) {
                return System.nanoTime();
            }
            Pause.millis(POLL_MILLIS);
        }
        return NEVER;
    }

    private static boolean isShown(Caller caller, String key) {
        try {
            return caller.connect() && caller.call("GET", key) != null;
        } catch (IOException e) {
            return false;
        }
    }
}
