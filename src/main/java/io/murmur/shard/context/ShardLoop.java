package io.murmur.shard.context;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The event loop and the monotonic clock of a shard. The simulator has its own implementation.
public interface ShardLoop extends Executor {

    /// Runs a task on the shard's thread after a delay. An event loop reads its sockets before it runs the task, even
    /// if the delay is 0.
    void schedule(Runnable task, long millis);

    /// Returns the monotonic time. May be called from any thread.
    long nanos();

    /// Returns a loop that runs on a real thread and uses the system clock.
    static ShardLoop of(ScheduledExecutorService thread) {
        return new ShardLoop() {
            @Override
            public void execute(Runnable task) {
                thread.execute(task);
            }

            @Override
            public void schedule(Runnable task, long millis) {
                var _ = thread.schedule(task, millis, TimeUnit.MILLISECONDS);
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }
        };
    }
}
