package io.murmur.pubsub;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// An event loop. It runs one task at a time, and drops tasks once it has stopped.
@FunctionalInterface
public interface Loop {

    /// Runs `task` later. Even without a delay the sockets of the loop have their turn first.
    void schedule(Runnable task, long delayMillis);

    /// The loop of Netty behind `executor`. Two of the same executor are equal.
    static Loop of(ScheduledExecutorService executor) {
        record OfExecutor(ScheduledExecutorService executor) implements Loop {
            @Override
            public void schedule(Runnable task, long delayMillis) {
                try {
                    // The loop logs the exception of an executed task. That of a scheduled one would vanish in its
                    // future.
                    var _ = executor.schedule(() -> executor.execute(task), delayMillis, TimeUnit.MILLISECONDS);
                } catch (RejectedExecutionException _) {
                    // The node stops, and the connections of this loop are closed.
                }
            }
        }
        return new OfExecutor(executor);
    }
}
