package io.murmur.shard.hosting;

import io.murmur.machine.Now;
import io.murmur.shard.context.ShardLoop;

/// Runs tasks on the shard's thread. It reads the clock before each task, and opens a batch after it. It also reports
/// failures, and runs no more tasks after a fatal one.
public final class ShardThread {

    /// The callbacks to the rest of the shard.
    public interface Listener {

        /// Reports the time that was read before a task.
        void onTimeRead(Now now);

        /// Reports that a task has run. The task may have queued messages or log records.
        void onTaskDone();

        /// Reports that a task has failed, so that the state of the replicas in memory is unknown.
        void interrupted(String message, Exception cause);
    }

    private final ShardDependencies dependencies;
    private final ShardLoop loop;
    private final Listener listener;
    private Now now;
    private boolean isClosed;

    public ShardThread(ShardDependencies dependencies, Listener listener) {
        this.dependencies = dependencies;
        this.loop = dependencies.loop();
        this.listener = listener;
        this.now = currentTime();
    }

    /// Returns the time at which the current task began.
    public Now now() {
        return now;
    }

    public Now currentTime() {
        return new Now(loop.nanos(), dependencies.wallMillis().getAsLong());
    }

    /// Returns the current monotonic time. Unlike [#now], it advances during a long command.
    public long nanos() {
        return loop.nanos();
    }

    public void refreshTime() {
        now = currentTime();
        listener.onTimeRead(now);
    }

    /// Runs a task immediately, as part of the open batch or of a new batch. Must be called on the shard's thread.
    public void run(Runnable work) {
        if (!isClosed) {
            refreshTime();
            guard(work);
            listener.onTaskDone();
        }
    }

    /// Queues a task for [#run]. May be called from any thread.
    public void runLater(Runnable work) {
        loop.execute(() -> run(work));
    }

    void runAfter(long millis, Runnable work) {
        loop.schedule(() -> run(work), millis);
    }

    /// Runs a task repeatedly at the given interval, until the shard is closed.
    public void runEvery(int millis, Runnable work) {
        runAfter(millis, () -> {
            runEvery(millis, work);
            work.run();
        });
    }

    /// Runs a task, and reports any unexpected exception.
    public void guard(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException failure) {
            interrupted("the Raft and Paxos replicas failed: " + failure, failure);
        } catch (Error failure) {
            // The event loop would only log the error. The node would then look healthy, although its batch never
            // ends.
            fail("the Raft and Paxos replicas failed: " + failure);
        }
    }

    /// Reports a failure. See [Listener#interrupted].
    void interrupted(String message, Exception cause) {
        listener.interrupted(message, cause);
    }

    /// Stops the node. No more tasks run, because a later sync would confirm records that were never written.
    public void fail(String message) {
        isClosed = true;
        dependencies.fatal().accept(message);
    }

    /// Stops the node like [#fail], and makes the next start reject the data directory.
    void stopRolledBack(String message) {
        if (!isClosed) {
            isClosed = true;
            dependencies.rolledBack().accept(message);
        }
    }

    public void close() {
        isClosed = true;
    }

    public boolean isClosed() {
        return isClosed;
    }
}
