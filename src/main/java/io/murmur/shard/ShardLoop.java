package io.murmur.shard;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The thread of a shard and its monotonic clock. The simulator has its own.
public interface ShardLoop extends Executor {

    /// Runs a task on the thread after some time. An event loop reads its sockets before that, even if the time is 0.
    void schedule(Runnable task, long millis);

    /// The monotonic time. On any thread.
    long nanos();

    /// A real thread.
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
