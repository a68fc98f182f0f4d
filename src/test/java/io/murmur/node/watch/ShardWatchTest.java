package io.murmur.node.watch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests [ShardWatch] on a real thread.
final class ShardWatchTest implements ShardWatch.Bypass {

    private final ExecutorService loop = Executors.newSingleThreadExecutor();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile boolean isBypassed;
    private volatile boolean hasAnnounced;

    @AfterEach
    void end() {
        released.complete(true);
        loop.close();
    }

    private static void await(BooleanSupplier condition) {
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < until);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void bypassesBusyThread() {
        try (ShardWatch watch = new ShardWatch(loop, () -> false, 3_600_000, this)) {
            loop.execute(() -> {
                while (!released.isDone()) {
                    Thread.onSpinWait();
                }
            });
            await(() -> hasAnnounced && isBypassed);
            assertNull(watch.stuckReason());
            released.complete(true);
            await(() -> !isBypassed);
        }
    }

    @Test
    void reportsHungThreadUntilItResumes() {
        try (ShardWatch watch = new ShardWatch(loop, () -> false, 300, this)) {
            loop.execute(released::join);
            await(() -> watch.stuckReason() != null);
            assertFalse(isBypassed);
            released.complete(true);
            await(() -> watch.stuckReason() == null);
        }
    }

    @Override
    public void setOccupied(boolean isOccupied) {
        isBypassed = isOccupied;
    }

    @Override
    public void announceOccupied() {
        hasAnnounced = true;
    }
}
