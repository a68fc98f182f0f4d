package io.murmur.watch;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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

    @Test
    void bypassesBusyThread() {
        try (ShardWatch watch = new ShardWatch(loop, () -> false, 3_600_000, this)) {
            loop.execute(() -> {
                // The thread must use CPU time to count as busy.
                while (!released.isDone()) {
                    Thread.onSpinWait();
                }
            });
            await("the thread is bypassed", () -> hasAnnounced && isBypassed);
            assertNull(watch.stuckReason());
            released.complete(true);
            await("the bypass ends", () -> !isBypassed);
        }
    }

    @Test
    void reportsHungThreadUntilItResumes() {
        try (ShardWatch watch = new ShardWatch(loop, () -> false, 300, this)) {
            loop.execute(released::join);
            await("the thread is reported", () -> watch.stuckReason() != null);
            assertFalse(isBypassed);
            released.complete(true);
            await("the report ends", () -> watch.stuckReason() == null);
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
