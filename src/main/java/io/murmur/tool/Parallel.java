package io.murmur.tool;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Runs blocking tasks in parallel, each on its own virtual thread.
public final class Parallel {

    /// A task that is run once for each element of a list.
    @FunctionalInterface
    public interface Task<T, R> {
        R run(T element) throws IOException, InterruptedException;
    }

    private Parallel() {}

    /// Runs the task for all elements in parallel, and returns the results in the order of the elements.
    /// Interrupting the calling thread also interrupts the tasks.
    public static <T, R> List<R> map(List<T> elements, Task<T, R> task) throws IOException, InterruptedException {
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<R>> futures = elements.stream()
                    .map(element -> executor.submit(() -> task.run(element)))
                    .toList();
            List<R> results = new ArrayList<>();
            for (Future<R> future : futures) {
                results.add(resultOf(future));
            }
            return results;
        } finally {
            executor.shutdownNow();
        }
    }

    /// Runs a task for each number from 0 to `count` - 1.
    public static <R> List<R> times(int count, Task<Integer, R> task) throws IOException, InterruptedException {
        return map(IntStream.range(0, count).boxed().toList(), task);
    }

    /// Waits for a task and returns its result. If the task failed, throws an exception that wraps the failure.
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
