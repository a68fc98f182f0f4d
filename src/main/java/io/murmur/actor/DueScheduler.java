package io.murmur.actor;

import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/// A scheduler for Pekko whose thread sleeps until a timer is due. Pekko's own scheduler wakes up a hundred times a
/// second, which caused most of the CPU load of an idle node.
///
/// Timers of a second or more are rounded up to the next quarter of a second, so that periodic tasks run together:
/// waking a thread costs more than most of these tasks.
///
/// Configured in `pekko.conf`. Pekko creates the scheduler, and closes it with the actor system because it is
/// [Closeable]. Thread-safe.
public final class DueScheduler extends AbstractScheduler implements Closeable {

    private static final double TIMERS_PER_SECOND_MAX = 1_000;
    private static final long ROUNDED_DELAY_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long ROUNDING_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /// Tolerance for rounding. Without it, a timer that is set again whenever it fires would be a quarter of a second
    /// later each time.
    private static final long EARLY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private final ScheduledThreadPoolExecutor timers;
    /// Tasks that must run when the scheduler closes, if they were not due before: dispatchers use them to end their
    /// threads.
    private final Set<Runnable> tasksOnClose = ConcurrentHashMap.newKeySet();

    /// Called by Pekko, which passes these parameters to any scheduler.
    public DueScheduler(Config config, LoggingAdapter log, ThreadFactory threadFactory) {
        timers = new ScheduledThreadPoolExecutor(1, threadFactory, (_, _) -> throwClosed());
        timers.setRemoveOnCancelPolicy(true);
    }

    /// Throws the exception that Pekko expects from a scheduler that was closed.
    private static void throwClosed() {
        String message = "the timers have stopped because their actor system has terminated";
        throw new IllegalStateException(message, new SchedulerException(message));
    }

    /// Required by the interface, although deprecated. Pekko itself uses `scheduleOnce`.
    @Override
    @SuppressWarnings("deprecation")
    public Cancellable schedule(
            FiniteDuration initialDelay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        return new Timer(timers.scheduleAtFixedRate(
                () -> executor.execute(task), initialDelay.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS));
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        long delayNanos = roundedDelayNanos(delay.toNanos(), System.nanoTime());
        if (!(task instanceof Scheduler.TaskRunOnClose)) {
            return new Timer(timers.schedule(() -> executor.execute(task), delayNanos, TimeUnit.NANOSECONDS));
        }
        Timer timer = new Timer(timers.schedule(
                () -> {
                    tasksOnClose.remove(task);
                    executor.execute(task);
                },
                delayNanos,
                TimeUnit.NANOSECONDS));
        tasksOnClose.add(task);
        return timer;
    }

    static long roundedDelayNanos(long delayNanos, long nowNanos) {
        if (delayNanos < ROUNDED_DELAY_NANOS_MIN) {
            return delayNanos;
        }
        long earliestNanos = nowNanos + delayNanos - EARLY_NANOS_MAX;
        // Round the due time up to a multiple of the step, and convert it back to a delay.
        return earliestNanos + Math.floorMod(-earliestNanos, ROUNDING_STEP_NANOS) - nowNanos;
    }

    @Override
    public double maxFrequency() {
        return TIMERS_PER_SECOND_MAX;
    }

    @Override
    public void close() {
        timers.shutdownNow();
        tasksOnClose.forEach(Runnable::run);
    }

    private record Timer(Future<?> task) implements Cancellable {

        @Override
        public boolean cancel() {
            return task.cancel(false);
        }

        @Override
        public boolean isCancelled() {
            return task.isCancelled();
        }
    }
}
