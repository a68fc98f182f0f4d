package io.murmur.shard.context;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The event loop and the monotonic clock of a shard. The simulator has its own implementation.
public interface ShardLoop extends Executor {

    /// Runs a task on the shard's thread after a delay. An event loop reads its sockets before it runs the task, even
    /// if the delay is 0.
    void schedule(Runnable task, long millis);

    /// Runs a task after those that are queued, and after their frames and replies have left.
    default void executeAfterSending(Runnable task) {
        execute(task);
    }

    /// Returns the monotonic time. May be called from any thread.
    long nanos();

    /// Returns a loop that runs on a real thread and uses the system clock.
    ///
    /// @param defersWrites whether bytes leave only at the end of the loop's turn
    static ShardLoop of(ScheduledExecutorService thread, boolean defersWrites) {
        return new ShardLoop() {
            @Override
            public void executeAfterSending(Runnable task) {
                if (defersWrites) {
                    schedule(task, 0);
                } else {
                    execute(task);
                }
            }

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
