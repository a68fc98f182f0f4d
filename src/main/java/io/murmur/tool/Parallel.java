package io.murmur.tool;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Runs tasks that block, each on a virtual thread.
public final class Parallel {

    /// A task for each element of a list.
    @FunctionalInterface
    public interface Task<T, R> {
        R run(T element) throws IOException, InterruptedException;
    }

    private Parallel() {}

    /// Returns the results in the order of the elements. If this thread is interrupted, so are the tasks.
    public static <T, R> List<R> map(List<T> elements, Task<T, R> task) throws IOException, InterruptedException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<R>> running = elements.stream()
                    .map(element -> threads.submit(() -> task.run(element)))
                    .toList();
            List<R> results = new ArrayList<>();
            for (Future<R> one : running) {
                results.add(resultOf(one));
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    /// Runs a task for each number from 0 to `count` - 1.
    public static <R> List<R> times(int count, Task<Integer, R> task) throws IOException, InterruptedException {
        return map(IntStream.range(0, count).boxed().toList(), task);
    }

    /// Waits for a task, and throws what it has thrown.
    public static <R> R resultOf(Future<R> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw new IOException(cause.getMessage(), failed);
            }
            throw new IllegalStateException("a task has failed", failed);
        }
    }
}
