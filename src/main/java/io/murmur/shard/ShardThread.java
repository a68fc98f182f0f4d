package io.murmur.shard;

import io.murmur.machine.Now;

/// Runs work on the thread of a shard, keeps its time, and stops it after a failure.
final class ShardThread {

    /// The rest of the shard.
    interface Listener {

        void timeRead(Now now);

        /// Work has run, which may have left something to send or to write.
        void worked();

        /// Work has failed, so the state of the replicas in memory is unknown.
        void interrupted(String message, Exception cause);
    }

    private final ShardSupplies supplies;
    private final ShardLoop loop;
    private final Listener listener;
    private Now now;
    private boolean isClosed;

    ShardThread(ShardSupplies supplies, Listener listener) {
        this.supplies = supplies;
        this.loop = supplies.loop();
        this.listener = listener;
        this.now = currentTime();
    }

    /// The time at which the current work began.
    Now now() {
        return now;
    }

    Now currentTime() {
        return new Now(loop.nanos(), supplies.wallMillis().getAsLong());
    }

    /// The monotonic time, which goes on during a long command.
    long nanos() {
        return loop.nanos();
    }

    void readTime() {
        now = currentTime();
        listener.timeRead(now);
    }

    /// Runs work at once, as a part of the open batch or a new one.
    void run(Runnable work) {
        if (!isClosed) {
            readTime();
            guard(work);
            listener.worked();
        }
    }

    /// The same from any thread.
    void runLater(Runnable work) {
        loop.execute(() -> run(work));
    }

    void runAfter(long millis, Runnable work) {
        loop.schedule(() -> run(work), millis);
    }

    /// Runs work again and again with a pause between, until the shard is closed.
    void every(int millis, Runnable work) {
        runAfter(millis, () -> {
            every(millis, work);
            work.run();
        });
    }

    /// Runs work, and reports an unexpected exception.
    void guard(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException failed) {
            interrupted("partitions stopped: " + failed, failed);
        } catch (Error failed) {
            // The event loop would only log it, and the node would look healthy while its batch never ends.
            fail("partitions stopped: " + failed);
        }
    }

    /// See [Listener#interrupted].
    void interrupted(String message, Exception cause) {
        listener.interrupted(message, cause);
    }

    /// Stops the node. No more work runs: a later sync would confirm records that were never written.
    void fail(String message) {
        isClosed = true;
        supplies.fatal().accept(message);
    }

    /// The same, and the next start refuses the data directory.
    void stopRolledBack(String message) {
        if (!isClosed) {
            isClosed = true;
            supplies.rolledBack().accept(message);
        }
    }

    void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }
}
