package io.murmur.watch;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Monitors the shard's thread. While a long command occupies that thread, this class keeps the node reachable for
/// the other nodes. It also reports when the thread is stuck. The monitoring runs on a separate thread, so it adds no
/// cost to commands. Thread-safe.
public final class ShardWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShardWatch.class);
    private static final long CHECK_INTERVAL_MILLIS = 100;

    /// The actions that the node takes while the shard's thread is occupied. They are called on the monitoring
    /// thread.
    public interface Bypass {

        /// Sets whether frames to other nodes must bypass the shard's thread.
        void setOccupied(boolean isOccupied);

        /// Notifies the other nodes that this node's shard is occupied.
        void announceOccupied();
    }

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("murmur-shard-watch").daemon(true).factory());
    private final ThreadMXBean threadBean = ManagementFactory.getThreadMXBean();
    private final ThreadWatch threadWatch;
    private final Bypass bypass;
    private final String stuckMessage;
    private volatile @Nullable Thread shardThread;
    private volatile boolean isStuck;

    /// The elapsed time, computed from the number of checks. A pause of the whole process therefore adds nothing.
    private long elapsedNanos;

    /// Starts the monitoring.
    ///
    /// @param isWaitingForDisk whether the shard is waiting for its disk. Called on the shard's thread.
    /// @param stuckMillis how long the shard may make no progress before it counts as stuck
    public ShardWatch(Executor loop, BooleanSupplier isWaitingForDisk, long stuckMillis, Bypass bypass) {
        this.bypass = bypass;
        this.threadWatch =
                new ThreadWatch(loop, this::cpuNanos, isWaitingForDisk, TimeUnit.MILLISECONDS.toNanos(stuckMillis));
        this.stuckMessage = "the thread of links, raft and paxos has made no progress for " + stuckMillis + " ms";
        // An executor does not expose its thread, so a task records it.
        loop.execute(() -> shardThread = Thread.currentThread());
        var _ = scheduler.scheduleWithFixedDelay(
                this::check, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private long cpuNanos() {
        Thread watched = shardThread;
        return watched == null ? 0 : threadBean.getThreadCpuTime(watched.threadId());
    }

    private void check() {
        elapsedNanos += TimeUnit.MILLISECONDS.toNanos(CHECK_INTERVAL_MILLIS);
        ThreadWatch.State state = threadWatch.check(elapsedNanos);
        bypass.setOccupied(state == ThreadWatch.State.OCCUPIED);
        if (state == ThreadWatch.State.OCCUPIED) {
            bypass.announceOccupied();
        }
        if (state == ThreadWatch.State.STUCK && !isStuck) {
            LOG.error("This node is stuck and fails /health/live: {}", stuckMessage, stackTraceOfShard());
        } else if (state != ThreadWatch.State.STUCK && isStuck) {
            LOG.info("This node is no longer stuck");
        }
        isStuck = state == ThreadWatch.State.STUCK;
    }

    private Throwable stackTraceOfShard() {
        Throwable trace = new IllegalStateException("the stack trace of the stuck thread");
        Thread watched = shardThread;
        trace.setStackTrace(watched == null ? new StackTraceElement[0] : watched.getStackTrace());
        return trace;
    }

    /// Returns why the node needs a restart, or null while the shard works.
    public @Nullable String stuckReason() {
        return isStuck ? stuckMessage : null;
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
