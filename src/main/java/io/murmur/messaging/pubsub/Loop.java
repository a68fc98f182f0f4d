package io.murmur.messaging.pubsub;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// An event loop. It runs one task at a time, and drops tasks once it has stopped.
@FunctionalInterface
public interface Loop {

    /// Runs `task` later. Even with no delay, the loop serves its sockets first.
    void schedule(Runnable task, long delayMillis);

    /// Wraps a Netty event loop. Two wrappers of the same executor are equal.
    static Loop of(ScheduledExecutorService executor) {
        record OfExecutor(ScheduledExecutorService executor) implements Loop {
            @Override
            public void schedule(Runnable task, long delayMillis) {
                try {
                    // Pass the task to `execute`, whose exceptions the loop logs. The exception of a scheduled task
                    // would be hidden in its future.
                    var _ = executor.schedule(() -> executor.execute(task), delayMillis, TimeUnit.MILLISECONDS);
                } catch (RejectedExecutionException _) {
                    // The node is stopping, and the connections of this loop are closed.
                }
            }
        }
        return new OfExecutor(executor);
    }
}
