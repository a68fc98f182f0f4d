package io.murmur.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Waits for a condition by polling it on the caller's thread. An exception of the condition fails the test at once.
///
/// The pauses grow from 1 ms to 50 ms, so a short wait ends early and a long one leaves the cores to other tests.
public final class Await {

    /// The default limit. It only ends a test that would hang, so it is far above what a busy machine needs.
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final long PAUSE_NANOS_MIN = 1_000_000;
    private static final long PAUSE_NANOS_MAX = 50_000_000;

    private Await() {}

    /// Waits until `condition` holds. `what` describes it in the failure.
    public static void await(String what, Callable<Boolean> condition) {
        await(() -> what, LIMIT, condition);
    }

    public static void await(String what, Duration limit, Callable<Boolean> condition) {
        await(() -> what, limit, condition);
    }

    /// Waits until `condition` holds. `what` is called after a failure, so it can include a log.
    public static void await(Supplier<String> what, Callable<Boolean> condition) {
        await(what, LIMIT, condition);
    }

    public static void await(Supplier<String> what, Duration limit, Callable<Boolean> condition) {
        if (!isReached(limit, condition)) {
            throw new AssertionError("not within " + limit.toSeconds() + " s: " + what.get());
        }
    }

    /// Returns the first value of `source` that is expected. The failure shows the last value.
    public static <T> T awaitValue(String what, Callable<T> source, Predicate<? super T> isExpected) {
        AtomicReference<T> last = new AtomicReference<>();
        await(() -> what + "; the last value was " + last.get(), () -> {
            last.set(source.call());
            return isExpected.test(last.get());
        });
        return last.get();
    }

    /// Returns whether `condition` came to hold within `limit`.
    public static boolean isReached(Duration limit, Callable<Boolean> condition) {
        long start = System.nanoTime();
        for (long pause = PAUSE_NANOS_MIN; !holds(condition); pause = Math.min(pause * 3 / 2, PAUSE_NANOS_MAX)) {
            if (System.nanoTime() - start >= limit.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(pause);
            // An interrupted thread does not park, and would spin.
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting");
            }
        }
        return true;
    }

    private static boolean holds(Callable<Boolean> condition) {
        try {
            return condition.call();
        } catch (Exception e) {
            throw new AssertionError("the awaited condition failed: " + e, e);
        }
    }
}
