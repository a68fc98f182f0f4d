package io.murmur.sim;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;

/// Runs parallel streams of seeds in a pool of their own.
///
/// A parallel stream uses the pool of the calling thread. In JUnit's pool it can deadlock: a thread that waits for a
/// test takes over a part of the stream, and then waits again with the rest of that part in its queue. The pool's size
/// is fixed, so no other thread is started for it.
public final class SeedPool {

    private static final ForkJoinPool POOL = new ForkJoinPool();

    private SeedPool() {}

    /// Evaluates a parallel stream and returns its result. A failed assertion is thrown unchanged.
    public static <T> T get(Callable<T> stream) {
        FutureTask<T> task = new FutureTask<>(stream);
        POOL.execute(task);
        try {
            return task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof AssertionError assertion) {
                throw assertion;
            }
            throw new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /// Like [#get], for a stream without a result.
    public static void run(Runnable stream) {
        get(Executors.callable(stream));
    }
}
