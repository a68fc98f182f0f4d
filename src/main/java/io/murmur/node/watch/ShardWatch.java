package io.murmur.node.watch;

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

/// Keeps a node alive for the others while a long command occupies the thread of its shard, and says when that thread
/// is stuck. It has a thread of its own, so commands pay nothing for it. Thread-safe.
public final class ShardWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShardWatch.class);
    private static final long LOOK_MILLIS = 100;

    /// What the node does while the thread is occupied. Called on the thread of the watch.
    public interface Bypass {

        /// Whether frames to other nodes have to go around the thread.
        void set(boolean isOccupied);

        /// Tells the other nodes that this one is occupied.
        void announce();
    }

    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("murmur-shard-watch").daemon(true).factory());
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final ThreadWatch watch;
    private final Bypass bypass;
    private final String sentence;
    private volatile @Nullable Thread thread;
    private volatile boolean isStuck;

    /// Counts the looks, so a pause of the whole process adds nothing.
    private long nanos;

    /// Begins to watch.
    ///
    /// @param isWaiting asked on the loop: whether the shard waits for its disk
    /// @param stuckMillis after so long without progress the shard counts as stuck
    public ShardWatch(Executor loop, BooleanSupplier isWaiting, long stuckMillis, Bypass bypass) {
        this.bypass = bypass;
        this.watch = new ThreadWatch(loop, this::cpuNanos, isWaiting, TimeUnit.MILLISECONDS.toNanos(stuckMillis));
        this.sentence = "the thread of raft and paxos namespaces has made no progress for " + stuckMillis + " ms";
        loop.execute(() -> thread = Thread.currentThread());
        var _ = looks.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private long cpuNanos() {
        Thread watched = thread;
        return watched == null ? 0 : threads.getThreadCpuTime(watched.threadId());
    }

    private void look() {
        nanos += TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
        ThreadWatch.State state = watch.look(nanos);
        bypass.set(state == ThreadWatch.State.OCCUPIED);
        if (state == ThreadWatch.State.OCCUPIED) {
            bypass.announce();
        }
        if (state == ThreadWatch.State.STUCK && !isStuck) {
            LOG.error("This node is stuck and fails /health/live: {}", sentence, whereItStands());
        } else if (state != ThreadWatch.State.STUCK && isStuck) {
            LOG.info("This node is no longer stuck");
        }
        isStuck = state == ThreadWatch.State.STUCK;
    }

    private Throwable whereItStands() {
        Throwable place = new IllegalStateException("the thread stands here");
        Thread watched = thread;
        place.setStackTrace(watched == null ? new StackTraceElement[0] : watched.getStackTrace());
        return place;
    }

    /// Why the node needs a restart; null while the shard works.
    public @Nullable String stuck() {
        return isStuck ? sentence : null;
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
