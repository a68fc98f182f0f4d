package io.murmur.sim.raft;

import io.murmur.shard.context.ShardLoop;
import io.murmur.sim.World;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The threads of one simulated process in virtual time. As a [ShardLoop] it is the thread of the shard.
final class SimProcess implements ShardLoop {

    private static final long WAKE_NANOS_MAX = 100_000;
    private static final int CLOCK_READS_PER_STALL = 100;
    private static final long STALL_NANOS_MAX = 12 * World.MILLI;

    private final World world;
    private final SplittableRandom random;
    private final Consumer<RuntimeException> failed;
    private final ArrayDeque<Runnable> ready = new ArrayDeque<>();
    private boolean isAwake;
    private boolean hasEnded;
    private long blockedUntil;
    private long pausedUntil;

    /// The time that the clock shows. It is ahead of the world while a task stalls, and the next task waits for it.
    private long stalledUntil;

    /// @param failed receives any exception that a task throws
    SimProcess(World world, SplittableRandom random, Consumer<RuntimeException> failed) {
        this.world = world;
        this.random = random;
        this.failed = failed;
    }

    /// Ends the process. No further task runs.
    void end() {
        hasEnded = true;
    }

    /// Stops all threads for a while.
    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, world.nanos() + nanos);
    }

    boolean isPaused() {
        return world.nanos() < pausedUntil;
    }

    /// Makes the shard's current task take `nanos`.
    void block(long nanos) {
        blockedUntil = world.nanos() + nanos;
    }

    @Override
    public long nanos() {
        stalledUntil = Math.max(stalledUntil, world.nanos());
        if (world.stallsTasks() && random.nextInt(CLOCK_READS_PER_STALL) == 0) {
            stalledUntil += random.nextLong(STALL_NANOS_MAX);
        }
        return stalledUntil;
    }

    @Override
    public void schedule(Runnable task, long millis) {
        world.after(millis * World.MILLI + random.nextLong(WAKE_NANOS_MAX), () -> execute(task));
    }

    @Override
    public void execute(Runnable task) {
        ready.add(task);
        if (!isAwake) {
            isAwake = true;
            world.after(random.nextLong(WAKE_NANOS_MAX), this::work);
        }
    }

    private void work() {
        while (!hasEnded && !ready.isEmpty()) {
            long waits = Math.max(Math.max(blockedUntil, stalledUntil), pausedUntil) - world.nanos();
            if (waits > 0) {
                world.after(waits, this::work);
                return;
            }
            run(ready.remove());
        }
        isAwake = hasEnded;
    }

    /// Returns another simulated thread, which runs its tasks in order. Each task takes a random time.
    Executor thread(long nanosMax) {
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        return task -> {
            tasks.add(task);
            world.after(random.nextLong(nanosMax), () -> runFirstOf(tasks));
        };
    }

    /// Runs a task on another thread after `nanos`, unless the process ends before.
    void runAfter(long nanos, Runnable task) {
        world.after(nanos, () -> runFirstOf(new ArrayDeque<>(List.of(task))));
    }

    private void runFirstOf(ArrayDeque<Runnable> tasks) {
        if (isPaused()) {
            world.after(pausedUntil - world.nanos(), () -> runFirstOf(tasks));
        } else if (!hasEnded) {
            run(tasks.remove());
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException thrown) {
            failed.accept(thrown);
        }
    }
}
