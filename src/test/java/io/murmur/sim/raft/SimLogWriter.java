package io.murmur.sim.raft;

import io.murmur.shard.context.LogWriter;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Runs the writes of a simulated shard's log. Some block the shard's thread, and the others end later on another
/// thread, so that batches, crashes and power cuts come in between.
final class SimLogWriter implements LogWriter {

    /// The choice of thread is drawn again once in this many writes.
    private static final int SWITCH_EVERY = 20;

    private final ShardSimulation simulation;
    private final SimProcess process;
    private final SplittableRandom random;
    private boolean isInline;

    /// The write that the other thread has not run yet.
    private @Nullable Runnable pending;

    private long endNanos;

    SimLogWriter(ShardSimulation simulation, SimProcess process, SplittableRandom random) {
        this.simulation = simulation;
        this.process = process;
        this.random = random;
    }

    @Override
    public boolean start(Runnable write, Runnable onEnded) {
        if (random.nextInt(SWITCH_EVERY) == 0) {
            isInline = random.nextInt(3) == 0;
        }
        long nanos = simulation.options.syncNanos(random);
        if (isInline) {
            write.run();
            process.block(nanos);
            return true;
        }
        simulation.verdicts.add(ShardSimulation.BACKGROUND_SYNCS, 1);
        pending = write;
        endNanos = process.nanos() + nanos;
        // The record may be on disk some time before the shard learns of it.
        long durableNanos = random.nextBoolean() ? nanos : random.nextLong(nanos + 1);
        process.runAfter(durableNanos, () -> {
            if (write.equals(pending)) {
                runPending();
            }
            process.runAfter(nanos - durableNanos, onEnded);
        });
        return false;
    }

    @Override
    public void await() {
        simulation.verdicts.add(ShardSimulation.AWAITED_SYNCS, 1);
        runPending();
        process.block(endNanos - process.nanos());
    }

    private void runPending() {
        Runnable write = pending;
        pending = null;
        if (write != null) {
            write.run();
        }
    }
}
