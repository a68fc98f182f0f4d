package io.murmur.load.target;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Several stores that start and stop concurrently.
public final class Targets implements AutoCloseable {

    private final List<Target> started = new ArrayList<>();

    /// Starts all stores. If one fails, the others are stopped.
    public Targets(List<Callable<Target>> starts) throws IOException, InterruptedException {
        List<Throwable> failures = new ArrayList<>();
        for (Future<Target> start : concurrently(starts)) {
            if (start.state() == Future.State.SUCCESS) {
                started.add(start.resultNow());
            } else {
                failures.add(start.exceptionNow());
            }
        }
        if (!failures.isEmpty()) {
            close();
            throw new IOException(
                    "a store did not start: " + failures.getFirst().getMessage(), failures.getFirst());
        }
    }

    /// Returns the stores, in the order in which they were given.
    public List<Target> all() {
        return List.copyOf(started);
    }

    private static List<Future<Target>> concurrently(List<Callable<Target>> tasks) throws InterruptedException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            return threads.invokeAll(tasks);
        }
    }

    @Override
    public void close() {
        started.parallelStream().forEach(Targets::stop);
    }

    private static void stop(Target target) {
        try {
            target.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
