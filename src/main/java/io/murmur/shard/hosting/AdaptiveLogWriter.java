package io.murmur.shard.hosting;

import io.murmur.shard.context.LogWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// The [LogWriter] of a node. While most writes are slow, it runs them on another thread, so that the shard can serve
/// reads meanwhile. While most are fast, it runs them on the shard's thread, which saves two thread switches each.
///
/// It counts slow and fast writes instead of averaging their times. On a busy machine a few writes take long only
/// because their thread has to wait for a core, and those must not make the disk look slow.
public final class AdaptiveLogWriter implements LogWriter {

    /// The longest write that counts as fast. A read through a follower can meet one sync on each of two nodes, and
    /// should still take less than a millisecond.
    private static final long FAST_NANOS_MAX = 400_000;

    /// A single write of this length switches to the other thread.
    private static final long STALL_NANOS = 20_000_000;

    private static final int SLOWNESS_MAX = 8;

    private final Executor thread;
    private final LongSupplier nanoClock;
    private CompletableFuture<Boolean> lastWrite = CompletableFuture.completedFuture(true);

    /// Rises with each slow write and falls with each fast one, between 0 and [#SLOWNESS_MAX]. The initial value makes
    /// the disk count as slow.
    private volatile int slowness = SLOWNESS_MAX;

    /// @param thread runs the writes of a slow disk. It must accept tasks until the shard is closed
    public AdaptiveLogWriter(Executor thread, LongSupplier nanoClock) {
        this.thread = thread;
        this.nanoClock = nanoClock;
    }

    @Override
    public boolean start(Runnable write, Runnable onEnded) {
        if (slowness < SLOWNESS_MAX / 2) {
            measure(write);
            return true;
        }
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                measure(write);
            } finally {
                ended.complete(true);
                onEnded.run();
            }
        });
        lastWrite = ended;
        return false;
    }

    private void measure(Runnable write) {
        long startNanos = nanoClock.getAsLong();
        write.run();
        long nanos = nanoClock.getAsLong() - startNanos;
        int change = nanos >= STALL_NANOS ? SLOWNESS_MAX : nanos > FAST_NANOS_MAX ? 1 : -1;
        slowness = Math.clamp((long) slowness + change, 0, SLOWNESS_MAX);
    }

    @Override
    public void await() {
        lastWrite.join();
    }
}
